package io.kay.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import io.kay.Actors;

/**
 * Changes lamps, and begins each change only when the one before is answered. So it knows all states that the lamps have
 * been in. It repeats a change that has failed, which does no harm.
 */
final class Lamplighter {

    /** Lamps from this number on are not its own. */
    static final int SPARKS = 1000;

    private final SplittableRandom random;
    /** By number, the levels after each change that has begun. */
    private final List<Map<Integer, Integer>> states = new ArrayList<>(List.of(Map.of()));
    private int answered;
    private int born;
    private Function<Actors<Lamp>, CompletableFuture<Boolean>> change;
    private CompletableFuture<Boolean> open = CompletableFuture.completedFuture(true);

    Lamplighter(SplittableRandom random) {
        this.random = random;
    }

    /** The first of the {@link #states} that a query may show if it begins now. */
    int answered() {
        return answered;
    }

    boolean hasSeen(Map<Integer, Integer> levels, int since) {
        return states.subList(since, states.size()).contains(levels);
    }

    List<Map<Integer, Integer>> states(int since) {
        return states.subList(since, states.size());
    }

    /** Its process has ended, and with it the wait for an answer. */
    void interrupt() {
        open = CompletableFuture.completedFuture(change == null);
    }

    /** Returns at once if it still waits for an answer. */
    void goOn(Actors<Lamp> lamps) {
        if (!open.isDone()) {
            return;
        }
        if (!open.isCompletedExceptionally() && open.join()) {
            answered = states.size() - 1;
            change = choose();
        }
        open = change.apply(lamps);
    }

    private Function<Actors<Lamp>, CompletableFuture<Boolean>> choose() {
        List<Integer> lit = List.copyOf(states.getLast().keySet());
        int level = states.size();
        if (lit.size() < 4 || random.nextInt(8) == 0) {
            int number = born++;
            note(level, number);
            return lamps -> done(lamps.run(number, lamp -> lamp.raise(level)));
        }
        int index = random.nextInt(lit.size());
        int one = lit.get(index);
        int other = lit.get((index + random.nextInt(1, lit.size())) % lit.size());
        switch (random.nextInt(8)) {
            case 0 -> {
                Map<Integer, Integer> next = new TreeMap<>(states.getLast());
                next.remove(one);
                states.add(next);
                return lamps -> {
                    CompletableFuture<Boolean> gone = lamps.find(one).thenApply(found -> found.isEmpty());
                    lamps.send(lamps.key(one), Lamp::putOut);
                    return gone;
                };
            }
            case 1 -> {
                note(level, one, other);
                return lamps -> done(lamps.run(one, lamp -> lamp.raiseBoth(level, other)));
            }
            case 2 -> {
                note(level, one);
                note(level, other);
                return lamps -> {
                    var _ = lamps.run(one, lamp -> lamp.raiseAndSend(level, other));
                    return lamps.ask(other, Lamp::level).thenApply(found -> found == level);
                };
            }
            default -> {
                note(level, one);
                return lamps -> done(lamps.run(one, lamp -> lamp.raise(level)));
            }
        }
    }

    private static CompletableFuture<Boolean> done(CompletableFuture<?> answer) {
        return answer.thenApply(_ -> true);
    }

    private void note(int level, int... numbers) {
        Map<Integer, Integer> next = new TreeMap<>(states.getLast());
        for (int number : numbers) {
            next.put(number, level);
        }
        states.add(next);
    }
}
