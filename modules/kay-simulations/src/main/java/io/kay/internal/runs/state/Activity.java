package io.kay.internal.runs.state;

import io.kay.internal.turn.Bytes;

/**
 * What a look at some partitions has found.
 *
 * @param idle whether no message waited there, and all that they had sent has arrived
 * @param work a number that changes with each message that they take, and when their domain starts anew
 */
record Activity(boolean idle, long work) {

    Activity and(Activity other) {
        return new Activity(idle && other.idle, work + other.work);
    }

    byte[] toBytes() {
        return Bytes.of(out -> {
            out.writeBoolean(idle);
            out.writeLong(work);
        });
    }

    static Activity of(byte[] bytes) {
        return Bytes.parse(bytes, in -> new Activity(in.readBoolean(), in.readLong()));
    }
}
