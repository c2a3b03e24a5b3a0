package io.kay.internal.timer;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.TreeMap;

import io.kay.NamedTimer;

/** The timers of a domain at one time. Generated names are made on demand, as there may be millions. Immutable. */
final class TimerList extends AbstractList<NamedTimer> implements RandomAccess {

    private final TimerSetter setter;
    private final List<String> names = new ArrayList<>();
    /** By the index of their first timer among the unnamed ones. */
    private final TreeMap<Integer, Numbers> unnamed = new TreeMap<>();
    private int unnamedCount;

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Numbers(PartitionTimers home, long[] numbers) {}

    TimerList(TimerSetter setter) {
        this.setter = setter;
        for (PartitionTimers partition : setter.homes.partitions) {
            names.addAll(partition.names());
            for (int table = 0; table < PartitionTimers.NAMED; table++) {
                long[] numbers = partition.numbers(table);
                unnamed.put(unnamedCount, new Numbers(partition, numbers));
                unnamedCount = Math.addExact(unnamedCount, numbers.length);
            }
        }
        names.sort(null);
    }

    @Override
    public NamedTimer get(int index) {
        int at = Objects.checkIndex(index, size()) - names.size();
        if (at < 0) {
            return new TimerByName(setter, names.get(index));
        }
        Map.Entry<Integer, Numbers> table = unnamed.floorEntry(at);
        return new TimerByName(setter, table.getValue().home.name(table.getValue().numbers[at - table.getKey()]));
    }

    @Override
    public int size() {
        return names.size() + unnamedCount;
    }
}
