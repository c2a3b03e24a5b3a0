package io.kay.internal.commit;

/**
 * Writes a section that changes numbered queues of bytes, such as the inboxes of a partition. A queue exists while it has
 * bytes. {@link StoredQueues} applies the edits. One thread.
 *
 * <pre>
 * edit: operation (1) | queue (8) | number of bytes (4) | the bytes, unless they are dropped
 * </pre>
 */
public final class Edits {

    static final byte APPEND = 0;
    static final byte PREPEND = 1;
    static final byte DROP = 2;
    static final byte CLEAR = 3;

    private final CommitOutput out;

    /** Begins the section. It ends when another one begins. */
    public Edits(CommitOutput out, Section kind, int key) {
        this.out = out.section(kind, key);
    }

    /** Returns where the caller must write exactly this many bytes. */
    public CommitOutput append(long queue, int bytes) {
        return edit(APPEND, queue, bytes);
    }

    public void append(long queue, byte[] bytes) {
        append(queue, bytes.length).write(bytes);
    }

    /** Returns where the caller must write exactly this many bytes. */
    public CommitOutput prepend(long queue, int bytes) {
        return edit(PREPEND, queue, bytes);
    }

    /** Removes bytes from the front. */
    public void drop(long queue, long bytes) {
        for (long left = bytes; left > 0; left -= Integer.MAX_VALUE) {
            edit(DROP, queue, (int) Math.min(left, Integer.MAX_VALUE));
        }
    }

    public void clear(long queue) {
        edit(CLEAR, queue, 0);
    }

    private CommitOutput edit(byte operation, long queue, int bytes) {
        out.write(operation);
        out.writeLong(queue);
        out.writeInt(bytes);
        return out;
    }
}
