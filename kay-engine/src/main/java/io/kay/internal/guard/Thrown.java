package io.kay.internal.guard;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * An exception as an operator is told of it. For a {@link Substitute}, that is the exception which it stands for.
 *
 * @param className the binary name of its class
 * @param message its text on one line, without hidden values; null if it has none
 * @param frames the innermost first
 */
public record Thrown(String className, @Nullable String message, List<StackTraceElement> frames) {

    private static final int MAX_CAUSES = 10;
    /** A stored text may also name the substitutes that it has passed, before the real class. */
    private static final Pattern SUBSTITUTED = Pattern.compile(
            "(?:io\\.kay\\.(?:internal\\.)?(?:guard\\.PrintableException|panic\\.RestoredCause): )*([^\\s:;]+)(?:[:;]? (.*))?");

    /** Stands for an exception that is not at hand. Its message begins with the class name of that exception. */
    public interface Substitute {}

    /** Describes one exception, without its causes. */
    public static Thrown of(Throwable thrown) {
        String message = Text.message(thrown);
        List<StackTraceElement> frames = Stream.of(Text.stackTrace(thrown)).filter(Objects::nonNull).toList();
        if (thrown instanceof Substitute && message != null) {
            Matcher parts = SUBSTITUTED.matcher(message);
            if (parts.matches()) {
                return new Thrown(parts.group(1), parts.group(2), frames);
            }
        }
        return new Thrown(thrown.getClass().getName(), message, frames);
    }

    /** The same as {@code of(thrown).className()}. It calls no method of an application's exception. */
    public static String classOf(Throwable thrown) {
        return thrown instanceof Substitute ? of(thrown).className : thrown.getClass().getName();
    }

    /** Up to ten causes of an exception, the nearest first. A cycle is followed once. */
    @SuppressWarnings("ReferenceEquality") // an exception's equals would be user code
    public static List<Throwable> causesOf(Throwable thrown) {
        List<Throwable> chain = new ArrayList<>(List.of(thrown));
        while (chain.size() <= MAX_CAUSES) {
            Throwable next = BoundedDescriptions.causeOf(chain.getLast());
            if (next == null || chain.stream().anyMatch(seen -> seen == next)) {
                break;
            }
            chain.add(next);
        }
        return chain.subList(1, chain.size());
    }
}
