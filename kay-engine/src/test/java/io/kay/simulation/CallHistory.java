package io.kay.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

import org.jspecify.annotations.Nullable;

import io.kay.simulation.Tally.Reading;

/**
 * What the clients of {@link Tally}s have asked and heard, in its true order. It knows nothing of leases, clocks or owners.
 *
 * <p>{@link #check} decides whether the history is strictly serializable, which for a call of one instance means
 * linearizable. That needs no search: the final lists order the writes, and each reading lies between two of them. So it
 * remains to give each operation a moment between its invocation and its answer that respects this order.
 */
final class CallHistory {

    private static final long NEVER = Long.MAX_VALUE;

    private final List<Operation> operations = new ArrayList<>();
    /** Counts invocations and answers. The clock of the simulation would not do, as it stands still for many steps. */
    private long moments;

    /** The history has no explanation. */
    static final class Violation extends AssertionError {

        private static final long serialVersionUID = 1;

        Violation(String message) {
            super(message);
        }
    }

    /** A call or a transaction. Without an answer, it may take effect at any later time, or never. */
    final class Operation {

        /** What it appends to the tallies that it writes. */
        final long mark = operations.size() + 1L;
        private final String what;
        private final long invoked;
        private List<Integer> writes;
        private long answered = NEVER;
        private List<Reading> readings = List.of();
        private @Nullable Operation sender;

        // For the check
        private final List<Operation> successors = new ArrayList<>();
        private int unplacedPredecessors;
        /** The one with the last invocation among this operation and all that must precede it. */
        private Operation latest = this;

        private Operation(String what, long invoked, List<Integer> writes) {
            this.what = what;
            this.invoked = invoked;
            this.writes = writes;
        }

        /** The operation has answered with what it has read at one moment, before its own writes. */
        void answer(List<Reading> seen) {
            answered = ++moments;
            readings = seen;
        }

        /** As {@link #answer}, for a query, which may read each row at another moment. */
        void answerRowByRow(List<Reading> rows) {
            rows.forEach(row -> add(what, invoked, List.of()).answer(List.of(row)));
        }

        /** Its answer says that it has written nothing. */
        void declined() {
            writes = List.of();
        }

        /** A message that this operation sends. It takes effect afterwards, if and only if the operation does. */
        Operation sends(int tally) {
            Operation message = add("the message of " + what, invoked, List.of(tally));
            message.sender = this;
            return message;
        }

        private void precedes(Operation later) {
            if (later.mark != mark) {
                successors.add(later);
                later.unplacedPredecessors++;
            }
        }

        @Override
        public String toString() {
            return "#" + mark + " " + what + (writes.isEmpty() ? "" : ", marking " + writes) + " (" + invoked + " to "
                    + (answered == NEVER ? "no answer" : answered + ", saw " + readings) + ")";
        }
    }

    /** @param writes the numbers of the tallies that it is to mark */
    Operation invoke(String what, List<Integer> writes) {
        return add(what, ++moments, writes);
    }

    private Operation add(String what, long invoked, List<Integer> writes) {
        Operation operation = new Operation(what, invoked, writes);
        operations.add(operation);
        return operation;
    }

    /**
     * Throws a {@link Violation} unless one serial order explains all answers. Call it once.
     *
     * @param tallies the marks of each tally by its number, after a crash of all processes and when all has come to rest
     */
    void check(Map<Integer, List<Long>> tallies) {
        Map<Long, List<Integer>> written = new HashMap<>();
        tallies.forEach((number, marks) -> {
            for (int i = 0; i < marks.size(); i++) {
                written.computeIfAbsent(marks.get(i), _ -> new ArrayList<>()).add(number);
                if (i > 0) {
                    writerOf(marks.get(i - 1)).precedes(writerOf(marks.get(i)));
                }
            }
        });
        for (Operation operation : operations) {
            checkEffects(operation, written);
            operation.readings.forEach(reading -> order(operation, reading, tallies.get(reading.number())));
        }
        place();
    }

    private Operation writerOf(long mark) {
        return operations.get(Math.toIntExact(mark - 1));
    }

    private static void checkEffects(Operation operation, Map<Long, List<Integer>> written) {
        List<Integer> marked = written.getOrDefault(operation.mark, List.of()).stream().sorted().toList();
        Operation sender = operation.sender;
        boolean happened = sender != null ? written.containsKey(sender.mark)
                : operation.answered != NEVER || !marked.isEmpty();
        if (!marked.equals(happened ? operation.writes.stream().sorted().toList() : List.of())) {
            throw new Violation("A write is lost, doubled or partial: " + operation + " has marked " + marked);
        }
        if (sender != null) {
            sender.precedes(operation);
        }
    }

    private void order(Operation reader, Reading reading, @Nullable List<Long> marks) {
        int count = reading.count();
        if (marks == null || count > marks.size() || reading.last() != (count == 0 ? 0 : marks.get(count - 1))) {
            throw new Violation(
                    "An answer is contradicted: " + reader + ", but tally " + reading.number() + " ends as " + marks);
        }
        if (count > 0) {
            writerOf(marks.get(count - 1)).precedes(reader);
        }
        if (count < marks.size()) {
            reader.precedes(writerOf(marks.get(count)));
        }
    }

    /** Gives each operation the earliest moment that its predecessors allow, in topological order. */
    private void place() {
        Queue<Operation> ready = new ArrayDeque<>();
        operations.stream().filter(operation -> operation.unplacedPredecessors == 0).forEach(ready::add);
        while (!ready.isEmpty()) {
            Operation next = ready.remove();
            if (next.latest.invoked > next.answered) {
                throw new Violation(
                        "A read is stale: " + next.latest + " must precede " + next + ", which was answered before");
            }
            for (Operation successor : next.successors) {
                if (next.latest.invoked > successor.latest.invoked) {
                    successor.latest = next.latest;
                }
                if (--successor.unplacedPredecessors == 0) {
                    ready.add(successor);
                }
            }
        }
        List<Operation> unplaced = operations.stream().filter(operation -> operation.unplacedPredecessors > 0).toList();
        if (!unplaced.isEmpty()) {
            throw new Violation("No serial order exists, as each of these must follow the next: " + cycleIn(unplaced));
        }
    }

    /** Each unplaced operation has an unplaced predecessor, so a walk backwards comes to one of them twice. */
    private static List<Operation> cycleIn(List<Operation> unplaced) {
        List<Operation> walk = new ArrayList<>();
        Operation at = unplaced.getFirst();
        while (!walk.contains(at)) {
            walk.add(at);
            Operation later = at;
            at = unplaced.stream().filter(earlier -> earlier.successors.contains(later)).findFirst().orElseThrow();
        }
        return walk.subList(walk.indexOf(at), walk.size());
    }
}
