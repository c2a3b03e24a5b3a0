package io.kay.internal.dispatch.plain;

/**
 * The fields that a handler can read and write, as bits. Fields from the 64th on share the last bit. Generated code keeps this in a
 * constant, so that the JIT removes the code for all other fields.
 *
 * @param open whether the handler's object may outlive its call
 */
public record FieldUse(long reads, long writes, boolean open) {

    static final FieldUse ALL = new FieldUse(-1, -1, true);

    /** That of a validator. */
    public static final FieldUse ONLY_READS = new FieldUse(-1, 0, true);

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
}
