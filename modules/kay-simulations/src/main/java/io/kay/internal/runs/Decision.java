package io.kay.internal.runs;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.kay.internal.runs.Protocol.Leaving;
import io.kay.internal.runs.Protocol.Wish;

/**
 * What the driver does next between two ticks. It follows from the wishes of all machines alone.
 *
 * @param reason why it waits, gives up or fails; empty if there is nothing to tell
 */
record Decision(Action action, String reason) {

    enum Action {
        TICK,
        REST,
        /** Writes a checkpoint, and waits for the other machines to leave too. */
        LINGER,
        /** Writes a checkpoint, and ends the run on all machines. */
        END,
        /** Writes a checkpoint, and gives the attempt up, so that a machine can stop. */
        DROP,
        /** Writes a checkpoint, and fails the run on all machines. */
        FAIL
    }

    /** @param others the wishes of the other machines, by name */
    static Decision of(long tick, Wish own, Map<String, Wish> others) {
        boolean catchesUp = own.reached() && tick < own.wanted();
        boolean closes = own.leaving() == Leaving.CLOSE && !catchesUp;
        boolean ends = closes || (own.leaving().stops() && own.reached() && !catchesUp);
        List<String> staying = those(others, wish -> wish.leaving() == Leaving.NO);
        if ((others.isEmpty() && own.leaving() != Leaving.NO) || (ends && staying.isEmpty())
                || (own.background()
                        && (closes || !those(others, wish -> wish.leaving() == Leaving.CLOSE).isEmpty()))) {
            return new Decision(Action.END, "");
        } else if (own.leaving() == Leaving.STOP || (own.leaving().stops() && catchesUp)) {
            return new Decision(Action.DROP, "The driver stops; start it again");
        }
        boolean goesOn = !ends && own.goal() > tick;
        List<String> stopping =
                those(others, wish -> wish.leaving() == Leaving.STOP || (goesOn && wish.leaving().stops()));
        if (!stopping.isEmpty()) {
            return new Decision(Action.DROP, "Machine " + stopping.getFirst() + " stops");
        } else if (ends) {
            return new Decision(Action.LINGER, "Machine " + staying.getFirst() + " has not closed the run");
        }
        return whileOpen(tick, own, others);
    }

    private static Decision whileOpen(long tick, Wish own, Map<String, Wish> others) {
        List<String> closed = those(others, wish -> wish.leaving() == Leaving.CLOSE
                && own.goal() > (wish.reached() ? Math.max(tick, wish.wanted()) : tick));
        if (!closed.isEmpty()) {
            return new Decision(Action.FAIL, "Machine " + closed.getFirst() + " has closed it early; see its log");
        } else if (own.stepTo() > tick) {
            return new Decision(Action.TICK, "");
        } else if ((own.held() && own.leaving() == Leaving.NO) || own.goal() <= tick) {
            return new Decision(Action.REST, "");
        }
        // The program on another machine may still be reading the state of this tick.
        List<String> behind = those(others, wish -> !own.background() && wish.wanted() <= tick);
        return behind.isEmpty() ? new Decision(Action.TICK, "")
                : new Decision(Action.REST, "Machine " + behind.getFirst() + " has not called until for a later tick");
    }

    private static List<String> those(Map<String, Wish> wishes, Predicate<Wish> which) {
        return wishes.entrySet().stream().filter(entry -> which.test(entry.getValue())).map(Map.Entry::getKey).toList();
    }
}
