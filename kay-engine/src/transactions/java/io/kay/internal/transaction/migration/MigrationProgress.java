package io.kay.internal.transaction.migration;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * How far an online migration has come in a partition, a domain or the whole system.
 *
 * @param remaining the instances that have yet to be migrated, the failed ones too
 * @param migrated since their domains were last opened
 * @param failed the instances whose last try has failed
 * @param failures a few of them
 * @param obstacle what it waits for; empty if nothing
 */
public record MigrationProgress(String type, int number, String method, State state, long remaining, long migrated,
        long failed, List<Failure> failures, String obstacle) {

    static final int MAX_FAILURES = 10;

    /** A whole has the first of these states that one of its parts has. */
    public enum State {
        FAILING, RUNNING, WAITING, FINISHED
    }

    /** An instance for which the method has thrown. The message may quote values, but no hidden ones. */
    public record Failure(long id, String exception, String message) {}

    boolean isOf(String actorType, int place) {
        return number == place && type.equals(actorType);
    }

    MigrationProgress plus(MigrationProgress other) {
        return new MigrationProgress(type, number, method, state.compareTo(other.state) <= 0 ? state : other.state,
                remaining + other.remaining, migrated + other.migrated, failed + other.failed,
                Stream.concat(failures.stream(), other.failures.stream()).limit(MAX_FAILURES).toList(),
                obstacle.isEmpty() ? other.obstacle : obstacle);
    }

    /** A part of the same migration of which nothing is known but why it waits. */
    MigrationProgress waitingFor(String reason) {
        return new MigrationProgress(type, number, method, State.WAITING, 0, 0, 0, List.of(), reason);
    }

    void write(DataOutputStream out) throws IOException {
        out.writeUTF(type);
        out.writeInt(number);
        out.writeUTF(method);
        out.writeUTF(state.name());
        out.writeLong(remaining);
        out.writeLong(migrated);
        out.writeLong(failed);
        out.writeInt(failures.size());
        for (Failure failure : failures) {
            out.writeLong(failure.id);
            out.writeUTF(failure.exception);
            out.writeUTF(failure.message);
        }
        out.writeUTF(obstacle);
    }

    static List<MigrationProgress> readAll(DataInputStream in) throws IOException {
        List<MigrationProgress> all = new ArrayList<>();
        while (in.available() > 0) {
            all.add(new MigrationProgress(in.readUTF(), in.readInt(), in.readUTF(), State.valueOf(in.readUTF()),
                    in.readLong(), in.readLong(), in.readLong(), readFailures(in), in.readUTF()));
        }
        return all;
    }

    private static List<Failure> readFailures(DataInputStream in) throws IOException {
        List<Failure> failures = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            failures.add(new Failure(in.readLong(), in.readUTF(), in.readUTF()));
        }
        return failures;
    }
}
