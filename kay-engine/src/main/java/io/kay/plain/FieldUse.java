package io.kay.plain;

import org.jspecify.annotations.Nullable;

/**
 * The fields that a handler can read and write, as bits. Fields from the 64th on share the last bit. Generated code keeps this in a
 * constant, so that the JIT removes the code for all other fields.
 *
 * @param open whether the handler's object may outlive its call
 * @param changes null if the handler may change any object that it gets
 */
public record FieldUse(long reads, long writes, boolean open, @Nullable ChangeScan changes) {

    static final FieldUse ALL = new FieldUse(-1, -1, true);

    /** That of a validator. */
    public static final FieldUse ONLY_READS = new FieldUse(-1, 0, true);

    FieldUse(long reads, long writes, boolean open) {
        this(reads, writes, open, null);
    }

    public boolean reads(long fields) {
        return (reads & fields) != 0;
    }

    public boolean writes(long fields) {
        return (writes & fields) != 0;
    }

    public boolean uses(long fields) {
        return ((reads | writes) & fields) != 0;
    }

    /** The same, if whoever reads one of some fields can change the objects in it. */
    public FieldUse changing(long mutable) {
        return new FieldUse(reads, writes | (reads & mutable), open);
    }

    /** The same for a handler whose code can be asked which objects it changes. */
    public FieldUse changing(long mutable, Class<?> actor, String handler) {
        return equals(ALL) || !reads(mutable) ? changing(mutable)
                : new FieldUse(reads, writes | (reads & mutable), open, new ChangeScan(actor, handler));
    }
}
