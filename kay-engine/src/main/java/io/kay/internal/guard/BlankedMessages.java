package io.kay.internal.guard;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

/**
 * The messages that {@link Text} shows for exceptions that quote hidden values. The application gets its own exception
 * unchanged, so the blanked message is kept beside it, for as long as it lives. Any thread.
 */
public final class BlankedMessages {

    /** More than a log prints of one exception's causes and suppressed exceptions. */
    private static final int MAX_RELATED = 1000;

    private static final Map<Key, String> MESSAGES = new ConcurrentHashMap<>();
    private static final ReferenceQueue<Throwable> COLLECTED = new ReferenceQueue<>();

    private BlankedMessages() {}

    /** Compares by identity, as an exception's {@code equals} is user code. */
    private static final class Key extends WeakReference<Throwable> {
        private final int hash;

        Key(Throwable thrown, @Nullable ReferenceQueue<Throwable> queue) {
            super(thrown, queue);
            hash = System.identityHashCode(thrown);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            Throwable thrown = get();
            return other == this || (thrown != null && other instanceof Key key && key.refersTo(thrown));
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    /** Blanks the messages of an exception, its causes and those it has suppressed, beyond what is blanked already. */
    public static void blank(Throwable thrown, UnaryOperator<String> blanking) {
        for (Reference<?> gone = COLLECTED.poll(); gone != null; gone = COLLECTED.poll()) {
            MESSAGES.remove((Key) gone);
        }
        for (Throwable each : withRelated(thrown)) {
            String known = of(each);
            String message = known == null ? BoundedDescriptions.messageOf(each) : known;
            String blanked = message == null ? null : blanking.apply(message);
            if (blanked != null && !blanked.equals(message)) {
                MESSAGES.put(new Key(each, COLLECTED), blanked);
            }
        }
    }

    /** Null if nothing is blanked in the exception's own message. */
    public static @Nullable String of(Throwable thrown) {
        return MESSAGES.isEmpty() ? null : MESSAGES.get(new Key(thrown, null));
    }

    /** The exception itself, or a stand-in for it if something in it or its causes is blanked. */
    public static Throwable applied(Throwable thrown) {
        return MESSAGES.isEmpty() || withRelated(thrown).stream().allMatch(each -> of(each) == null) ? thrown
                : Text.loggable(thrown);
    }

    /** An exception with its causes and the suppressed ones, the nearest first. */
    @SuppressWarnings("ReferenceEquality") // an exception's equals would be user code
    public static List<Throwable> withRelated(Throwable thrown) {
        List<Throwable> all = new ArrayList<>(List.of(thrown));
        for (int i = 0; i < all.size() && all.size() < MAX_RELATED; i++) {
            List<Throwable> next = new ArrayList<>(Arrays.asList(all.get(i).getSuppressed()));
            Throwable cause = BoundedDescriptions.causeOf(all.get(i));
            if (cause != null) {
                next.addFirst(cause);
            }
            next.stream()
                    .limit(MAX_RELATED)
                    .filter(one -> all.stream().noneMatch(seen -> seen == one))
                    .forEachOrdered(all::add);
        }
        return all;
    }
}
