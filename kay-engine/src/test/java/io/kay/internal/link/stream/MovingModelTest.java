package io.kay.internal.link.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.Slow;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.stream.MovingModel.Bounds;
import io.kay.internal.link.stream.MovingModel.Step;

/**
 * Visits every state that {@link MovingModel} can reach, those after fewer steps first. States cannot be copied, so each is
 * reached again by its steps.
 */
@Slow
class MovingModelTest {

    /**
     * A state.
     *
     * @param before the state one step before; null for the first one
     * @param place of that step among those that were possible
     * @param next the places of the steps that lead on
     */
    private record State(@Nullable State before, int place, int[] next) {}

    private static final int MANY = 1_000;

    /** What was found: a problem with the steps that lead to it, or an empty text. */
    private record Search(int states, String problem) {}

    private static Search search(Bounds bounds, @Nullable ResumeFault fault) {
        Set<Long> visited = new HashSet<>();
        Deque<State> queue = new ArrayDeque<>();
        queue.add(new State(null, 0, IntStream.range(0, new MovingModel(bounds, fault).possible().size()).toArray()));
        while (!queue.isEmpty()) {
            State state = queue.remove();
            for (int place : state.next) {
                List<Step> steps = new ArrayList<>();
                MovingModel model = new MovingModel(bounds, fault);
                List<Step> possible;
                long reached;
                try {
                    replay(model, state, place, steps);
                    possible = model.possible();
                    reached = model.sendAll();
                } catch (MalformedFrameException | AssertionError e) { // the latter is a broken invariant of a stream
                    return new Search(visited.size(), e.getMessage() + " after " + steps);
                }
                if (visited.add(reached)) {
                    String problem = model.problem();
                    if (problem != null) {
                        return new Search(visited.size(), problem + " after " + steps);
                    }
                    int[] next = IntStream.range(0, possible.size())
                            .filter(each -> model.isUseful(possible.get(each)))
                            .toArray();
                    queue.add(new State(state, place, next));
                }
            }
        }
        return new Search(visited.size(), "");
    }

    private static void replay(MovingModel model, State last, int place, List<Step> steps) {
        Deque<Integer> places = new ArrayDeque<>();
        places.push(place);
        for (State state = last; state.before != null; state = state.before) {
            places.push(state.place);
        }
        for (int each : places) {
            Step step = model.possible().get(each);
            steps.add(step);
            step.action().run();
        }
    }

    @ParameterizedTest
    @CsvSource({"2,4,0,2", "2,3,1,0", "2,1,2,0", "2,2,1,1", "3,2,1,0"})
    void eachMessageArrivesOnceAndInOrderWhateverComesBetween(int machines, int messages, int stops, int breaks) {
        Search search = search(new Bounds(machines, messages, stops, breaks), null);

        assertThat(search.problem).isEmpty();
        assertThat(search.states).isGreaterThan(MANY);
    }

    @ParameterizedTest
    @EnumSource
    void aFaultIsFound(ResumeFault fault) {
        Search search = search(new Bounds(2, 2, 1, 0), fault);

        assertThat(search.problem).isNotEmpty();
        System.out.println(fault + " is found in state " + search.states + ": " + search.problem);
    }
}
