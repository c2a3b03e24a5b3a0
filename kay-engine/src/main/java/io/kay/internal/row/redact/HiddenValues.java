package io.kay.internal.row.redact;

import java.lang.reflect.Array;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

import org.jspecify.annotations.Nullable;

import io.kay.Excerpt;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.internal.guard.BlankedMessages;
import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.guard.ReachedTypes;
import io.kay.internal.guard.Text;

/**
 * The hidden values of one call, to blank them in the text of its exception. They are found as they print. One that was
 * cut, encoded or otherwise changed is not. One thread.
 */
public final class HiddenValues {

    /** A shorter value is in many texts by chance, and the place of its mask would give it away. */
    private static final int MIN_LENGTH = 4;
    /** Of a longer text nothing is shown anyway. */
    private static final int SEARCHED = 2 * Text.MAX_LENGTH;

    private final Set<Quote> quotes = new HashSet<>();
    private final IdentityHashMap<Object, Boolean> visited = new IdentityHashMap<>();
    private boolean unknown;

    /**
     * A text to look for.
     *
     * @param kept how many of its first characters stay
     * @param open whether it is only the beginning of a value, so that all after it is blanked too
     */
    private record Quote(String text, int kept, boolean open) {}

    /** The text of a refusal without the hidden components of its record. */
    public static String textOf(RefusedException refusal) {
        HiddenValues values = new HiddenValues();
        Record reason = refusal.reason();
        String text = String.valueOf(refusal.getMessage());
        if (reason != null && text.startsWith(reason.getClass().getSimpleName() + "[") && text.endsWith("]")) {
            return titleOf(reason); // the record has no text of its own
        }
        values.addRecord(reason);
        return values.blank(text);
    }

    /** The name of a record's class as words, such as {@code Not your vip order}. */
    public static String titleOf(Record reason) {
        return titleOf(reason.getClass());
    }

    /** As {@link #titleOf(Record)}, from the class. */
    public static String titleOf(Class<?> reason) {
        String words = reason.getSimpleName()
                .replaceAll("(?<=[\\p{Ll}\\d])(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll})", " ");
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1).toLowerCase(Locale.ROOT);
    }

    /** An exception for a log or a trace: itself, or a stand-in if it or one of its causes quotes a hidden value. */
    public static Throwable loggable(Throwable thrown) {
        new HiddenValues().blankIn(thrown);
        return BlankedMessages.applied(thrown);
    }

    /** Adds the hidden parts of a record, a class or a collection of these, at any depth. */
    public void addRecord(@Nullable Object record) {
        try {
            if (record != null && (!(record instanceof Record) || HiddenComponents.mayHide(record.getClass()))) {
                add("", record, false, ReachedTypes.of(record.getClass()));
            }
        } catch (RuntimeException | StackOverflowError _) {
            addUnknown();
        }
    }

    /** Adds the hidden fields of an instance. */
    public void addState(HiddenFields hidden, Map<String, Object> state) {
        hidden.collect("", state, this);
    }

    void addOfState(String name, Object value) {
        add(name, value, true, null);
    }

    /** Notes that there are hidden values which cannot be read, so that a text is blanked whole. */
    public void addUnknown() {
        unknown = true;
    }

    /** Whether there is nothing to blank. */
    public boolean isEmpty() {
        return !unknown && quotes.isEmpty();
    }

    /** {@code within} describes the record that has the value. It is null for state. */
    private void add(String name, @Nullable Object value, boolean marked, @Nullable ReachedTypes within) {
        boolean hidden = marked || (within != null && within.hidesWhole(value));
        switch (value) {
            case null -> { /* nothing to quote */ }
            case byte[] _ -> { /* nor do bytes print */ }
            case Excerpt(String first, int _, long _) -> quotes.add(new Quote(first, 0, true));
            case Excerpt excerpt -> add(name, excerpt.first(), hidden, within);
            case Optional<?> optional -> add(name, optional.orElse(null), hidden, within);
            case Collection<?> elements -> elements.forEach(element -> add(name, element, hidden, within));
            case Map<?, ?> entries -> entries.forEach((key, each) -> {
                // In state a record is a map too, but not a sorted one. The names of its components are no secret.
                if (within != null || !(key instanceof String) || entries instanceof SortedMap) {
                    add(name, key, hidden, within);
                }
                add(String.valueOf(key), each, hidden, within);
            });
            case KeyAddress<?> address -> add("key", address.key(), hidden, within);
            case Object whole when within != null && HiddenComponents.hasParts(whole.getClass()) ->
                addParts(name, whole, hidden, within);
            case char[] chars -> add(name, new String(chars), hidden, within);
            case Object array when array.getClass().isArray() -> {
                for (int i = 0; i < Array.getLength(array) && (hidden || array instanceof Object[]); i++) {
                    add(name, Array.get(array, i), hidden, within);
                }
            }
            default -> {
                if (hidden) {
                    addText(name, value instanceof Enum<?> constant ? constant.name() : value.toString());
                }
            }
        }
    }

    private void addParts(String name, Object whole, boolean hidden, ReachedTypes within) {
        boolean converted = within.isConverted(whole);
        // Objects can refer to each other. Each is read once as shown and once as hidden at most.
        if ((converted && !hidden && !HiddenComponents.mayHide(whole.getClass()))
                || (visited.containsKey(whole) && (visited.get(whole) || !hidden))) {
            return;
        }
        visited.put(whole, hidden);
        if (hidden && converted) {
            addText(name, whole.toString());
        }
        for (HiddenComponents.Part part : HiddenComponents.partsOf(whole.getClass())) {
            add(part.name(), part.of(whole), hidden || part.isHidden(), within);
        }
    }

    private void addText(String name, String text) {
        if (text.length() >= MIN_LENGTH) {
            quotes.add(new Quote(text, 0, false));
        } else if (!text.isEmpty()) { // as a record prints it
            quotes.add(new Quote(name + "=" + text, name.length() + 1, false));
        }
    }

    /** Has {@link Text} leave these values out of an exception's messages, and those of any refusal in it. */
    public void blankIn(Throwable thrown) {
        for (Throwable each : BlankedMessages.withRelated(thrown)) {
            if (each instanceof RefusedException refusal) {
                addRecord(refusal.reason());
            }
        }
        if (!isEmpty()) {
            BlankedMessages.blank(thrown, this::blank);
        }
    }

    /** A text without these values. If it has any, only its beginning is left. */
    public String blank(String text) {
        if (unknown) {
            return HiddenComponents.MASK;
        }
        int end = Math.min(text.length(), SEARCHED);
        BitSet hidden = new BitSet();
        for (Quote quote : quotes) {
            int limit = (int) Math.min(text.length(), (long) end + quote.text.length());
            for (int at = text.indexOf(quote.text, 0, limit); at >= 0; at = text.indexOf(quote.text, at + 1, limit)) {
                hidden.set(at + quote.kept, Math.max(at + quote.kept, quote.open ? end : at + quote.text.length()));
            }
        }
        if (hidden.isEmpty()) {
            return text;
        }
        StringBuilder blanked = new StringBuilder();
        for (int at = 0; at < end; at = hidden.get(at) ? hidden.nextClearBit(at) : at + 1) {
            blanked.append(hidden.get(at) ? HiddenComponents.MASK : text.charAt(at));
        }
        return hidden.length() < text.length() && end < text.length() ? blanked + "…" : blanked.toString();
    }
}
