package io.kay.internal.route;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Id;

/**
 * The numbers of actor types and traits in ids: those from the restored snapshot, else the lowest number never used.
 * Partition counts also come from the snapshot, as ids depend on them too.
 */
public final class TypeNumbers {

    /** The number of the built-in type whose ids and messages never leave their domain. No cluster has to agree on it. */
    public static final int LOCAL = Id.MAX_TYPE;

    private static final Logger LOG = LoggerFactory.getLogger(TypeNumbers.class);

    private final Map<String, Integer> types = new HashMap<>();
    private final Map<String, Integer> traits = new HashMap<>();
    private final Map<String, Integer> sinceSnapshot = new HashMap<>();
    private final Map<String, Integer> partitions = new HashMap<>();
    private final List<Retired> retired = new ArrayList<>();
    private final Set<Integer> taken = new HashSet<>();
    private int next = 1;
    private @Nullable String local;

    /**
     * An actor type or trait that is no longer in the system. Its number must never be given to another one.
     *
     * @param name its name when it was in the system
     */
    public record Retired(int number, String name) {}

    /** Numbers start at 1 until some are known from before. */
    public TypeNumbers() {}

    /** An actor type of the snapshot. */
    public void type(String name, int number, int partitionCount) {
        types.put(name, number);
        partitions.put(name, partitionCount);
        taken.add(number);
    }

    /** A trait of the snapshot. */
    public void trait(String name, int number) {
        traits.put(name, number);
        taken.add(number);
    }

    /** A type or trait that was gone when the snapshot was taken. */
    public void retired(String name, int number) {
        retired.add(new Retired(number, name));
        taken.add(number);
    }

    /** Adds numbers from a journal. The journal has more than the snapshot if the system was upgraded since. */
    public void journaled(Map<String, Integer> others) {
        others.forEach((name, number) -> {
            if (taken.add(number)) {
                sinceSnapshot.put(name, number);
            }
        });
    }

    /**
     * Adds the numbers of a cluster. They hold even for what this domain has retired: a machine with an older version
     * retires all that only a newer one has, and the other domains go on using that number.
     */
    public void also(Map<String, Integer> agreed) {
        agreed.forEach((name, number) -> {
            if (retired.removeIf(new Retired(number, name)::equals) || taken.add(number)) {
                sinceSnapshot.put(name, number);
            }
        });
    }

    /**
     * Names the type that has the number {@link #LOCAL}. It is not retired while the system lacks it, as it may return.
     *
     * @param present whether the system has it
     */
    public void local(String name, boolean present) {
        boolean inSnapshot = types.remove(name, LOCAL);
        boolean inCluster = sinceSnapshot.remove(name, LOCAL);
        if (present && !taken.add(LOCAL) && !inSnapshot && !inCluster) {
            throw new IllegalArgumentException("Too many actor types and traits; " + name + " needs the last of "
                    + Id.MAX_TYPE + " numbers, which count removed ones too");
        }
        if (present) {
            local = name;
            types.put(name, LOCAL);
        }
    }

    boolean isLocal(String type) {
        return type.equals(local);
    }

    int ofType(String name) {
        return known(types.remove(name), name);
    }

    int ofTrait(String name) {
        return known(traits.remove(name), name);
    }

    private int known(@Nullable Integer inSnapshot, String name) {
        Integer known = inSnapshot == null ? sinceSnapshot.remove(name) : inSnapshot;
        return known == null ? free() : known;
    }

    private int free() {
        while (taken.contains(next)) {
            next++;
        }
        if (next > Id.MAX_TYPE) {
            throw new IllegalArgumentException("Too many actor types and traits; at most " + Id.MAX_TYPE
                    + " are possible in one system, including removed ones");
        }
        taken.add(next);
        return next;
    }

    /** The partition count of a type: that of the snapshot, else the wanted one. */
    int partitions(String type, int wanted) {
        int count = partitions.getOrDefault(type, wanted);
        if (count != wanted) {
            LOG.info("{} keeps the {} partitions of the snapshot instead of the configured {}", type, count, wanted);
        }
        return count;
    }

    /** Retired types and traits: known from before, but no longer in the system. */
    public List<Retired> retired() {
        List<Retired> all = new ArrayList<>(retired);
        types.forEach((name, number) -> all.add(new Retired(number, name)));
        traits.forEach((name, number) -> all.add(new Retired(number, name)));
        sinceSnapshot.forEach((name, number) -> all.add(new Retired(number, name)));
        return all;
    }
}
