package io.kay.storage.migration;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT_UNALIGNED;
import static java.lang.foreign.ValueLayout.JAVA_SHORT_UNALIGNED;

import java.lang.foreign.MemorySegment;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import io.kay.SnapshotException;
import io.kay.form.Form;
import io.kay.message.Block;
import io.kay.message.Decimals;
import io.kay.message.schema.Schema;
import io.kay.message.schema.Schema.Component;
import io.kay.message.schema.Schema.Composite;
import io.kay.message.schema.Schema.Decimal;
import io.kay.message.schema.Schema.Enumeration;
import io.kay.message.schema.Schema.Fixed;
import io.kay.message.schema.Schema.Mapping;
import io.kay.message.schema.Schema.Named;
import io.kay.message.schema.Schema.Option;
import io.kay.message.schema.Schema.Recursion;
import io.kay.message.schema.Schema.Sequence;
import io.kay.message.schema.Schema.Text;
import io.kay.state.StateReader;

/** Rewrites the bytes of one value as a {@link SchemaMigration} says. Used once. */
final class ValueConverter {

    private final SchemaMigration migration;
    private final MemorySegment source;
    private final int limit;
    private final FieldChanges counted;
    private MemorySegment target = MemorySegment.ofArray(new byte[64]);
    private long read;
    private long written;

    ValueConverter(SchemaMigration migration, MemorySegment source, int limit, FieldChanges counted) {
        this.migration = migration;
        this.source = source;
        this.limit = limit;
        this.counted = counted;
    }

    SchemaMigration.Converted convert(String name, Schema from, Schema to) {
        value(name, from, to);
        return new SchemaMigration.Converted(target.asSlice(0, written), (int) read);
    }

    private void value(String name, Schema from, Schema to) {
        boolean present = !(from instanceof Option) || nextBoolean();
        if (to instanceof Option) {
            long at = append(1);
            target.set(JAVA_BYTE, at, (byte) (present ? 1 : 0));
        } else if (!present) {
            write(migration.replacement(to));
        }
        if (present && Conversions.wraps(Conversions.present(from), Conversions.present(to))) {
            single(name, from, ((Sequence) Conversions.stored(Conversions.present(to))).element());
        } else if (present) {
            long start = written;
            Schema now = SchemaMigration.present(to);
            stored(name, Conversions.stored(SchemaMigration.present(from)), Conversions.stored(now));
            Form converter = migration.newConverter(now);
            if (converter != null) {
                ValueTrees.requireAccepted(name, converter, writtenSince(start, Conversions.stored(now)));
            }
        }
    }

    /** Writes one value as a list. */
    private void single(String name, Schema from, Schema element) {
        long size = append(Integer.BYTES);
        long start = read;
        if (!Conversions.isNoneIfEmpty(from) || !skipsBlank(from)) {
            read = start;
            target.set(JAVA_INT_UNALIGNED, size, 1);
            value(name, Conversions.present(from), element);
            append(element.isEmpty() ? 1 : 0);
        }
    }

    /** The simple value that was written last. */
    private Object writtenSince(long start, Schema schema) {
        MemorySegment bytes = target.asSlice(start, written - start);
        Block block = new Block(bytes);
        return switch (schema) {
            case Fixed fixed -> StateReader.fixed(fixed.kind(), bytes.toArray(JAVA_BYTE));
            case Text _ -> block.nextString();
            case Decimal _ -> Decimals.next(block);
            case Enumeration all -> all.constants().get(Short.toUnsignedInt(block.nextShort()));
            default -> block.nextBytes();
        };
    }

    private void stored(String name, Schema from, Schema current) {
        Schema to = migration.resolved(current);
        switch (migration.resolved(from)) {
            case Composite was -> components(was, (Composite) to);
            case Sequence was -> elements(name, was.element(), (Sequence) to);
            case Mapping was -> entries(name, was, (Mapping) to);
            case Fixed was when to instanceof Fixed is && was.kind() != is.kind() -> {
                long at = append(is.bytes());
                Conversions.widen(source, take(was.bytes()), was.kind(), target, at, is.kind());
            }
            case Schema was when was instanceof Enumeration || was.getClass() != to.getClass() -> scalar(name, was, to);
            default -> {
                long start = read;
                skip(from);
                copySince(start);
            }
        }
    }

    /** The order may have changed, so all old components are located first. */
    private void components(Composite from, Composite to) {
        SchemaMigration.Pairing pairing = migration.pairing(from, to);
        long[] starts = new long[from.components().size()];
        for (int i = 0; i < starts.length; i++) {
            starts[i] = read;
            String dropped = pairing.dropped.get(i);
            if (dropped == null) {
                skip(from.components().get(i).schema());
            } else {
                counted.drop(dropped, skipsBlank(from.components().get(i).schema()));
            }
        }
        long end = read;
        int[] sources = pairing.sources;
        for (int i = 0; i < sources.length; i++) {
            Component component = to.components().get(i);
            byte[] initial = pairing.initial.get(i);
            if (initial != null) {
                write(initial);
            } else {
                read = starts[sources[i]];
                value(component.name(), from.components().get(sources[i]).schema(), component.schema());
            }
        }
        read = end;
    }

    private void elements(String name, Schema from, Sequence to) {
        SchemaMigration.Distinct set = migration.distinct(to);
        int oldPadding = from.isEmpty() ? 1 : 0;
        int padding = to.element().isEmpty() ? 1 : 0;
        long size = copySize();
        require(size <= source.byteSize() - read);
        long[] starts = new long[set == null ? 0 : (int) size + 1];
        for (int i = 0; i < size; i++) {
            if (set != null) {
                starts[i] = written;
            }
            value(name, from, to.element());
            take(oldPadding);
            append(padding);
        }
        if (set != null) {
            starts[(int) size] = written;
            dropDuplicates(set, to.element(), starts);
        }
    }

    /** Closes the gaps in the set that was written last. {@code starts} ends with the end of its last element. */
    private void dropDuplicates(SchemaMigration.Distinct set, Schema element, long[] starts) {
        int size = starts.length - 1;
        BitSet duplicates =
                Duplicates.among(size, set.element(),
                        i -> StoredTrees.of(element, new Block(target.asSlice(starts[i]))));
        written = starts[0];
        for (int i = duplicates.nextClearBit(0); i < size; i = duplicates.nextClearBit(i + 1)) {
            MemorySegment.copy(target, starts[i], target, written, starts[i + 1] - starts[i]);
            written += starts[i + 1] - starts[i];
        }
        target.asSlice(written, starts[size] - written).fill((byte) 0);
        target.set(JAVA_INT_UNALIGNED, starts[0] - Integer.BYTES, size - duplicates.cardinality());
        counted.duplicates(set.path(), duplicates.cardinality());
    }

    private void entries(String name, Mapping from, Mapping to) {
        Set<Object> constants = new HashSet<>();
        for (long left = copySize(); left > 0; left--) {
            long start = written;
            value("a key of " + name, from.key(), to.key());
            if (to.key() instanceof Enumeration && !constants.add(writtenSince(start, to.key()))) {
                throw Conversions.sameKey(name, writtenSince(start, to.key()));
            }
            value(name, from.value(), to.value());
        }
    }

    private void scalar(String name, Schema from, Schema to) {
        long start = read;
        skip(from);
        Map<String, String> renamed = migration.formerConstants(to);
        if (from instanceof Enumeration was) {
            int ordinal = Short.toUnsignedInt(source.get(JAVA_SHORT_UNALIGNED, start));
            require(ordinal < was.constants().size());
            if (to instanceof Enumeration is) {
                Predicate<String> removed = each -> !is.constants().contains(renamed.getOrDefault(each, each));
                if (removed.test(was.constants().get(ordinal))) {
                    throw new SnapshotException(name + " has one of the removed constants "
                            + was.constants().stream().filter(removed).toList()
                            + "; if one was renamed, give its successor a @Formerly");
                }
            }
        }
        Object value = Scalars.read(from, new Block(source.asSlice(start, read - start)));
        write(Scalars.encode(to, Scalars.convert(name, value, from, to, renamed)));
    }

    private void write(byte[] bytes) {
        long at = append(bytes.length);
        MemorySegment.copy(bytes, 0, target, JAVA_BYTE, at, bytes.length);
    }

    /** Skips a value, and returns whether it is zero or empty. The first constant of an enum is neither. */
    private boolean skipsBlank(Schema schema) {
        if (migration.resolved(schema) instanceof Composite composite) {
            boolean blank = true;
            for (Component component : composite.components()) {
                blank &= skipsBlank(component.schema());
            }
            return blank;
        }
        long start = read + (schema instanceof Decimal ? Short.BYTES + Integer.BYTES : 0);
        skip(schema);
        return !(schema instanceof Enumeration) && FieldChanges.isZero(source, start, read);
    }

    private void skip(Schema schema) {
        switch (schema) {
            case Fixed fixed -> take(fixed.bytes());
            case Enumeration _ -> take(Short.BYTES);
            case Text _ -> {
                long header = nextSize();
                take((header >>> 1) << (header & 1));
            }
            case Decimal _ -> {
                take(Short.BYTES);
                take(nextSize());
            }
            case Sequence(Fixed element) -> take(nextSize() * element.bytes());
            case Sequence(Schema element) when element.isEmpty() -> take(nextSize());
            case Sequence(Schema element) -> skipEach(nextSize(), element);
            case Mapping mapping -> skipEach(nextSize(), mapping.key(), mapping.value());
            case Option option -> skipEach(nextBoolean() ? 1 : 0, option.element());
            case Composite composite -> composite.components().forEach(component -> skip(component.schema()));
            case Named named -> skip(named.stored());
            case Recursion _ -> skip(migration.resolved(schema));
        }
    }

    private void skipEach(long count, Schema... parts) {
        for (long left = count; left > 0; left--) {
            for (Schema part : parts) {
                skip(part);
            }
        }
    }

    private boolean nextBoolean() {
        return source.get(JAVA_BYTE, take(1)) != 0;
    }

    private long nextSize() {
        return Integer.toUnsignedLong(source.get(JAVA_INT_UNALIGNED, take(Integer.BYTES)));
    }

    private long copySize() {
        long size = nextSize();
        copySince(read - Integer.BYTES);
        return size;
    }

    private void copySince(long start) {
        long at = append(read - start);
        MemorySegment.copy(source, start, target, at, read - start);
    }

    /** Passes bytes of the source, and returns their offset. */
    private long take(long bytes) {
        require(bytes <= source.byteSize() - read);
        read += bytes;
        return read - bytes;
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

    private static void require(boolean wellFormed) {
        if (!wellFormed) {
            throw new SnapshotException("its bytes do not match the stored schema");
        }
    }
}
