package io.kay.internal.timer;

import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.KeyFormat;

/** The names of timers: those that users choose, and those generated for unnamed timers. */
public final class TimerNames {

    static final int MAX_BYTES = 200;

    private static final Pattern GENERATED = Pattern.compile("#(\\d{1,5})-(\\d{1,4})-(\\d{1,5})-(\\d{1,17})");

    /** Of an unnamed timer that a front has placed in a domain. It travels and is kept like a named one. */
    private static final Pattern PLACED = Pattern.compile("#(\\d{1,4})-f[0-9a-f-]{36}");

    private TimerNames() {}

    static String placedIn(int domain) {
        return "#" + domain + "-f" + UUID.randomUUID();
    }

    /** The domain of a placed timer; -1 for any other name. */
    static int placeOf(String name) {
        Matcher parts = isGenerated(name) ? PLACED.matcher(name) : null;
        return parts != null && parts.matches() ? Integer.parseInt(parts.group(1)) : -1;
    }

    /** What a generated name says: the partition that has the timer, and its number there. */
    public record Generated(int domain, int type, int partition, long number) {

        /** Null if no timer can have this generated name. */
        static @Nullable Generated parse(String name) {
            Matcher parts = GENERATED.matcher(name);
            return !parts.matches() ? null
                    : new Generated(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)),
                            Integer.parseInt(parts.group(3)), Long.parseLong(parts.group(4)));
        }

        @Override
        public String toString() {
            return "#" + domain + "-" + type + "-" + partition + "-" + number;
        }
    }

    static boolean isGenerated(String name) {
        return name.startsWith("#");
    }

    /** Errors do not show the name, as it often contains a key. */
    static String checked(String name) {
        byte[] bytes = Objects.requireNonNull(name, "name").getBytes(StandardCharsets.UTF_8);
        if (bytes.length == 0 || bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "The name of a timer has " + bytes.length + " bytes in UTF-8; use 1 to " + MAX_BYTES);
        }
        if (!new String(bytes, StandardCharsets.UTF_8).equals(name)) {
            throw new IllegalArgumentException("The name of a timer has half a surrogate pair; use valid Unicode");
        }
        return name;
    }

    /** Decides the home of a name in a cluster, so it must never change. */
    static long hash(String name) {
        return KeyFormat.hash(name.getBytes(StandardCharsets.UTF_8));
    }
}
