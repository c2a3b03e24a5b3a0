package io.kay.internal.storage.parking;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.kay.internal.guard.Text;
import io.kay.internal.guard.Thrown;
import io.kay.internal.row.KeyFormat;

/**
 * The stack traces of parked messages, by their digests. Of all instances with one trace, only one stores it. A trace has
 * no texts of exceptions: they differ from message to message, and must be erased with theirs. Any thread.
 */
final class StackTraces {

    static final byte[] NONE = {};

    private static final int CAUSES = 3;
    private static final int FRAMES = 24;
    private static final int RECENT = 256;

    /** The digests whose trace is in a row. Only the owner of the rows changes it. */
    private final Set<Long> stored = ConcurrentHashMap.newKeySet();
    /** For a birth that left its trace out, if the last instance with that trace has died meanwhile. */
    private final Map<Long, byte[]> recent = new ConcurrentHashMap<>();

    /** Notes the trace of an exception, and returns its digest. */
    long add(Throwable thrown) {
        List<Object> lines = lines(thrown);
        long digest = 0;
        for (Object line : lines) {
            digest = KeyFormat.mixed(digest + line.hashCode());
        }
        if (!recent.containsKey(digest)) {
            if (recent.size() >= RECENT) {
                recent.clear();
            }
            recent.put(digest, lines.stream()
                    .map(line -> line instanceof StackTraceElement ? "\tat " + line : line.toString())
                    .collect(Collectors.joining("\n"))
                    .getBytes(StandardCharsets.UTF_8));
        }
        return digest;
    }

    private static List<Object> lines(Throwable thrown) {
        List<Object> lines = new ArrayList<>();
        addLines("", thrown, lines);
        causesOf(thrown).forEach(cause -> addLines("Caused by: ", cause, lines));
        return lines;
    }

    private static void addLines(String prefix, Throwable thrown, List<Object> lines) {
        lines.add(prefix + Thrown.classOf(thrown));
        Arrays.stream(Text.stackTrace(thrown)).limit(FRAMES).forEach(lines::add);
    }

    /** The causes that a trace has. */
    static List<Throwable> causesOf(Throwable thrown) {
        return Thrown.causesOf(thrown).stream().limit(CAUSES).toList();
    }

    /** The trace with a digest, unless a row has it. */
    byte[] unlessStored(long digest) {
        return stored.contains(digest) ? NONE : recent.getOrDefault(digest, NONE);
    }

    void stored(long digest) {
        stored.add(digest);
    }

    void removed(long digest) {
        stored.remove(digest);
    }
}
