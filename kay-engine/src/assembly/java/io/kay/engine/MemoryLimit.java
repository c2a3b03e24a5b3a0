package io.kay.engine;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.memory.ChunkStorage;

/**
 * The off-heap memory that the process may have, as far as it can tell. This is the memory of the machine or container,
 * or the address space limit if that is lower, minus the heap and what the JVM itself needs. {@code MaxDirectMemorySize}
 * is no limit, as kay maps its memory.
 */
final class MemoryLimit {

    private static final Logger LOG = LoggerFactory.getLogger(MemoryLimit.class);

    /** The limit is at least 1/8 of all memory, even if the heap may take everything. The start then warns. */
    private static final int LEAST_SHARE = 8;
    /** The JVM's own default gives the heap 1/4 of all memory. A larger one should leave kay as much. */
    private static final int FAIR_SHARE = 4;
    private static final int MEGABYTE = 1 << 20;
    /** No smaller heap is proposed. */
    private static final int LEAST_HEAP_MEGABYTES = 48;
    /** Each domain of a pod is a system, and all have the same heap. */
    private static final AtomicBoolean WARNED = new AtomicBoolean();
    /** What the JVM takes besides heap, classes and compiled code: its compilers, threads and buffers. Measured. */
    private static final long JVM_BYTES = 112 << 20;
    /** Means that no limit is set for a system: it is then {@link #ofProcess}. */
    static final long OF_PROCESS = 0;
    /** Means that no total is set for the inboxes: it is then 1/4 of this limit. */
    static final long NO_TOTAL = 0;
    private static final int DEFAULT_PART = 4;
    private static final Path LIMITS = Path.of("/proc/self/limits");
    private static final String ADDRESS_SPACE = "Max address space";
    private static final boolean HAS_MANAGEMENT = ModuleLayer.boot().findModule("jdk.management").isPresent();
    /** Assumed for classes and compiled code where the JVM does not tell. */
    private static final long CODE_BYTES = 96 << 20;

    private MemoryLimit() {}

    /** What the JVM tells. A class of its own, as it cannot be loaded without the management modules. */
    private static final class Management {

        /** Kept, as finding it takes longer than asking it. */
        private static final MemoryMXBean MEMORY = ManagementFactory.getMemoryMXBean();

        private Management() {}

        static long classesAndCode() {
            return MEMORY.getNonHeapMemoryUsage().getCommitted();
        }

        static long machine() {
            return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean os
                    ? os.getTotalMemorySize()
                    : Long.MAX_VALUE;
        }
    }

    /** Read once, as a process may build thousands of systems in tests. */
    private static final class OfMachine {

        private static final long BYTES = Math.min(machine(), addressSpace(lines(LIMITS)).orElse(Long.MAX_VALUE));

        private OfMachine() {}
    }

    /**
     * The bytes that all inboxes together may hold.
     *
     * @param limit that of the system
     * @throws MemoryLimitException if it may not take that many
     */
    static long inboxTotal(long wanted, long limit) {
        long available = of(limit);
        if (wanted > available) {
            throw new MemoryLimitException("inboxTotal", wanted, available);
        }
        return wanted == NO_TOTAL ? available / DEFAULT_PART : wanted;
    }

    /** Refuses a limit under which no message can be sent, and warns if the heap leaves too little room. */
    static void requireUsable(long limit) {
        if (limit != OF_PROCESS && limit < ChunkStorage.MIN_LIMIT) {
            throw new IllegalArgumentException("kay.memory-limit (builder: memoryLimit) is " + limit + " bytes, but the"
                    + " first message needs " + ChunkStorage.MIN_LIMIT + "; set more, such as 64MB");
        }
        shortage(limit, OfMachine.BYTES, Runtime.getRuntime().maxMemory(), ofJvm())
                .filter(_ -> limit != OF_PROCESS || !WARNED.getAndSet(true))
                .ifPresent(LOG::warn);
    }

    /**
     * What to tell the operator if heap and limit do not fit into all memory, or if the heap starves the state.
     *
     * @param jvm what the JVM takes besides the heap
     */
    static Optional<String> shortage(long limit, long all, long heap, long jvm) {
        if (all == Long.MAX_VALUE) {
            return limit != OF_PROCESS ? Optional.empty()
                    : Optional.of("The memory of this machine is unknown, so kay takes any amount. Set"
                            + " kay.memory-limit, or add the module jdk.management to the runtime");
        }
        long room = all - heap - jvm;
        long planned = limit == OF_PROCESS ? Math.max(all / LEAST_SHARE, room) : limit;
        // Half of the rest is the most, as the JVM's share grows while the program loads classes.
        long spare = all - jvm - (limit == OF_PROCESS ? 0 : limit);
        long better = Math.min(all / FAIR_SHARE, spare / 2) / MEGABYTE;
        boolean starved = limit == OF_PROCESS && room < all / FAIR_SHARE && heap > all / 2;
        if (planned <= room && !starved) {
            return Optional.empty();
        }
        String text = "kay keeps its state outside the heap, and may take " + planned / MEGABYTE + " MB. Of the "
                + all / MEGABYTE + " MB of this machine or container, the heap may take " + heap / MEGABYTE
                + " MB, and the JVM needs about " + jvm / MEGABYTE + " MB. "
                + (planned > room ? "That is too much, so the process may be killed. " : "");
        return Optional.of(text + (better >= LEAST_HEAP_MEGABYTES ? "Start with -Xmx" + better + "m" : "Add memory")
                + ", or set a kay.memory-limit that fits");
    }

    /** The bytes that a system may take now. */
    static long of(long limit) {
        return limit == OF_PROCESS ? ofProcess() : limit;
    }

    /** A number of bytes that a setting may have. */
    static long checked(String setting, long bytes) {
        if (bytes < 1024) {
            throw new IllegalArgumentException(setting + " is " + bytes + " bytes; use 1024 or more");
        }
        return bytes;
    }

    /** Off-heap bytes that are left for a system now. Shrinks as the program loads classes. */
    static long ofProcess() {
        long all = OfMachine.BYTES;
        return Math.max(all / LEAST_SHARE, all - Runtime.getRuntime().maxMemory() - ofJvm());
    }

    private static long ofJvm() {
        return (HAS_MANAGEMENT ? Management.classesAndCode() : CODE_BYTES) + JVM_BYTES;
    }

    /** Memory of the machine, or of the container if the process runs in one with a limit. */
    private static long machine() {
        return HAS_MANAGEMENT ? Management.machine() : ofLinux(Path.of("/"));
    }

    /** As {@link #machine}, from the files of Linux and of both versions of cgroups; the largest long without them. */
    static long ofLinux(Path root) {
        LongStream physical = numbers(lines(root.resolve("proc/meminfo")), "MemTotal:").map(kib -> kib << 10);
        LongStream container = Stream.of("sys/fs/cgroup/memory.max", "sys/fs/cgroup/memory/memory.limit_in_bytes")
                .flatMapToLong(file -> numbers(lines(root.resolve(file)), ""));
        return LongStream.concat(physical, container).min().orElse(Long.MAX_VALUE);
    }

    private static List<String> lines(Path file) {
        try {
            return Files.isReadable(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) { // not Linux, or an unusual one
            return List.of();
        }
    }

    /** The limit of the address space, empty if there is none. */
    static OptionalLong addressSpace(List<String> limits) {
        return numbers(limits, ADDRESS_SPACE).findFirst();
    }

    /** The numbers that follow a label. A word or a number of more than 18 digits means that there is no limit. */
    private static LongStream numbers(List<String> lines, String label) {
        return lines.stream()
                .filter(line -> line.startsWith(label))
                .map(line -> line.substring(label.length()).strip().split("\\s+", 2)[0])
                .filter(word -> word.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong);
    }
}
