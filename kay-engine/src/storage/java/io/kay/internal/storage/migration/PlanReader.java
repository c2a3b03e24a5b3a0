package io.kay.internal.storage.migration;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

import io.kay.SnapshotException;
import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.schema.Schema;
import io.kay.message.Block;

/**
 * Rewrites the bytes of one value as a {@link Plan} says. It throws what the plan throws, a
 * {@link MalformedMessageException} for bytes that do not match their schema, and a {@link SnapshotException} for a
 * result that is too large. Used once.
 */
final class PlanReader {

    /** A first depth that lifts the limit of nesting, as earlier releases have stored deeper values. */
    private static final int UNLIMITED = Integer.MIN_VALUE;
    private static final String WHAT = "a value";

    private final Resolver resolver;
    private final Block source;
    private final int limit;
    private final FieldChanges counted;
    private MemorySegment target = MemorySegment.ofArray(new byte[64]);
    private int read;
    private long written;

    PlanReader(Resolver resolver, MemorySegment source, int limit, FieldChanges counted) {
        this.resolver = resolver;
        this.source = new Block(source);
        this.limit = limit;
        this.counted = counted;
    }

    SchemaMigration.Converted convert(Plan plan) {
        follow(plan);
        return new SchemaMigration.Converted(since(0), read);
    }

    /** Returns the converted value, followed by the bytes of the source from an offset on. */
    MemorySegment convert(Plan plan, int rest) {
        follow(plan);
        write(source.bytes().asSlice(rest));
        return since(0);
    }

    /** Checks a value that another process has sent, also its depth, and returns its length. */
    int check(Schema schema) {
        return end(schema, 0, 0);
    }

    private void follow(Plan plan) {
        switch (plan) {
            case Plan.Copy copy -> write(next(copy.type()));
            case Plan.Widen(Schema.Fixed from, Schema.Fixed to) -> {
                long at = append(to.bytes());
                Conversions.widen(next(from), 0, from.kind(), target, at, to.kind());
            }
            case Plan.Rewrite(Schema from, Schema to, Plan.Rule rule) ->
                write(MemorySegment.ofArray(Scalars.encode(to, rule.apply(Scalars.read(from, new Block(next(from)))))));
            case Plan.Fill fill -> write(MemorySegment.ofArray(fill.bytes()));
            case Plan.Refuse refuse -> throw refuse.failure().exception();
            case Plan.IfPresent(Plan present, Plan absent) -> {
                read = BlockCheck.bytes(read, source.capacity(), 1, WHAT);
                follow(source.getBoolean(read - 1) ? present : absent);
            }
            case Plan.Present present -> {
                long at = append(1);
                target.set(JAVA_BYTE, at, (byte) 1);
                follow(present.value());
            }
            case Plan.Wrap wrap -> wrap(wrap);
            case Plan.Unwrap(Plan none, Plan only, Plan several) -> {
                int size = nextSize();
                follow(size == 0 ? none : size == 1 ? only : several);
            }
            case Plan.Elements elements -> elements(elements);
            case Plan.Entries entries -> entries(entries);
            case Plan.Components components -> components(components);
            case Plan.Checked(Plan value, Plan.Check check) -> {
                long start = written;
                follow(value);
                check.require(since(start));
            }
        }
    }

    private void wrap(Plan.Wrap plan) {
        int start = read;
        if (plan.noneIfEmpty() && skipsBlank(plan.from())) {
            writeSize(0);
        } else {
            read = start;
            writeSize(1);
            follow(plan.element());
            append(padding(plan.to()));
        }
    }

    /** The order may have changed, so all old components are located first. */
    private void components(Plan.Components plan) {
        int[] starts = new int[plan.from().size()];
        for (int i = 0; i < starts.length; i++) {
            starts[i] = read;
            Schema schema = plan.from().get(i).schema();
            Plan.Drop drop = plan.dropped().get(i);
            if (drop == null) {
                read = end(schema, read, UNLIMITED);
            } else {
                counted.drop(drop.path(), skipsBlank(schema));
                drop.check().require(source.bytes().asSlice(starts[i], read - starts[i]));
            }
        }
        int end = read;
        for (Plan.Part part : plan.parts()) {
            read = part.source() == Plan.Part.NEW ? end : starts[part.source()];
            follow(part.plan());
        }
        read = end;
    }

    private void elements(Plan.Elements plan) {
        Plan.Distinct set = plan.distinct();
        int size = nextSize();
        int oldPadding = padding(plan.from());
        int padding = padding(plan.to());
        long[] starts = new long[set == null ? 0 : size + 1];
        writeSize(size);
        for (int i = 0; i < size; i++) {
            if (set != null) {
                starts[i] = written;
            }
            follow(plan.element());
            read = BlockCheck.bytes(read, source.capacity(), oldPadding, WHAT);
            append(padding);
        }
        if (set != null) {
            starts[size] = written;
            dropDuplicates(set, plan.to(), starts);
        }
    }

    /** An element without bytes takes one all the same. */
    private static int padding(Schema element) {
        return element.isEmpty() ? 1 : 0;
    }

    /** Closes the gaps in the set that was written last. {@code starts} ends with the end of its last element. */
    private void dropDuplicates(Plan.Distinct set, Schema element, long[] starts) {
        int size = starts.length - 1;
        BitSet duplicates =
                Duplicates.among(size, set.element(), i -> StoredTrees.of(element, new Block(since(starts[i]))));
        written = starts[0];
        for (int i = duplicates.nextClearBit(0); i < size; i = duplicates.nextClearBit(i + 1)) {
            MemorySegment.copy(target, starts[i], target, written, starts[i + 1] - starts[i]);
            written += starts[i + 1] - starts[i];
        }
        target.asSlice(written, starts[size] - written).fill((byte) 0);
        target.set(JAVA_INT_UNALIGNED, starts[0] - Integer.BYTES, size - duplicates.cardinality());
        counted.duplicates(set.path(), duplicates.cardinality());
    }

    private void entries(Plan.Entries plan) {
        boolean stayDistinct = plan.key() instanceof Plan.Copy || plan.key() instanceof Plan.Widen;
        Set<ByteBuffer> keys = new HashSet<>();
        int size = nextSize();
        writeSize(size);
        for (int i = 0; i < size; i++) {
            long start = written;
            follow(plan.key());
            if (!stayDistinct && !keys.add(ByteBuffer.wrap(since(start).toArray(JAVA_BYTE)))) {
                plan.sameKey().require(since(start));
            }
            follow(plan.value());
        }
    }

    // The source

    /** Skips a value, and returns whether it is zero or empty. The first constant of an enum is neither. */
    private boolean skipsBlank(Schema schema) {
        if (resolver.resolved(schema) instanceof Schema.Composite composite) {
            boolean blank = true;
            for (Schema.Component component : composite.components()) {
                blank &= skipsBlank(component.schema());
            }
            return blank;
        }
        MemorySegment value = next(schema);
        return !(schema instanceof Schema.Enumeration) && FieldChanges.isZero(value,
                schema instanceof Schema.Decimal ? Short.BYTES + Integer.BYTES : 0, value.byteSize());
    }

    private MemorySegment next(Schema schema) {
        int start = read;
        read = end(schema, start, UNLIMITED);
        return source.bytes().asSlice(start, read - start);
    }

    private int nextSize() {
        int size = BlockCheck.count(source, read, source.capacity(), 1, "a collection");
        read += Integer.BYTES;
        return size;
    }

    /** The offset after the value that begins at another. */
    private int end(Schema schema, int at, int depth) {
        int last = source.capacity();
        return switch (schema) {
            case Schema.Fixed fixed -> BlockCheck.bytes(at, last, fixed.bytes(), WHAT);
            case Schema.Enumeration all -> {
                int after = BlockCheck.bytes(at, last, Short.BYTES, WHAT);
                BlockCheck.constant(source, at, all.constants().size(), WHAT);
                yield after;
            }
            case Schema.Text _ -> BlockCheck.text(source, at, last, WHAT);
            case Schema.Decimal _ -> BlockCheck.elements(source, at + Short.BYTES, last, 1, WHAT);
            case Schema.Sequence(Schema.Fixed element) -> BlockCheck.elements(source, at, last, element.bytes(), WHAT);
            case Schema.Sequence(Schema element) when element.isEmpty() ->
                BlockCheck.elements(source, at, last, 1, WHAT);
            case Schema.Sequence(Schema element) -> endOfEach(at, depth, element);
            case Schema.Mapping map -> endOfEach(at, depth, map.key(), map.value());
            case Schema.Option option -> {
                int after = BlockCheck.bytes(at, last, 1, WHAT);
                yield source.getBoolean(at) ? end(option.element(), after, depth) : after;
            }
            case Schema.Named named -> end(named.stored(), at, depth);
            case Schema.Composite whole -> {
                int next = at;
                for (Schema.Component part : whole.components()) {
                    next = end(part.schema(), next, depth);
                }
                yield next;
            }
            case Schema.Recursion _ -> {
                BlockCheck.depth(depth + 1, WHAT);
                yield end(resolver.resolved(schema), at, depth + 1);
            }
        };
    }

    private int endOfEach(int at, int depth, Schema... parts) {
        int next = at + Integer.BYTES;
        for (int left = BlockCheck.count(source, at, source.capacity(), 1, "a collection"); left > 0; left--) {
            for (Schema part : parts) {
                next = end(part, next, depth);
            }
        }
        return next;
    }

    // The result

    private MemorySegment since(long start) {
        return target.asSlice(start, written - start);
    }

    private void writeSize(int size) {
        long at = append(Integer.BYTES);
        target.set(JAVA_INT_UNALIGNED, at, size);
    }

    private void write(MemorySegment bytes) {
        long at = append(bytes.byteSize());
        MemorySegment.copy(bytes, 0, target, at, bytes.byteSize());
    }

    /** Appends zeros, and returns their offset. May replace {@link #target}. */
    private long append(long bytes) {
        written += bytes;
        if (written > limit) {
            throw new SnapshotException("it would grow beyond " + limit + " bytes");
        }
        if (written > target.byteSize()) {
            target = MemorySegment.ofArray(new byte[(int) Math.min(limit, 2 * written)]).copyFrom(target);
        }
        return written - bytes;
    }
}
