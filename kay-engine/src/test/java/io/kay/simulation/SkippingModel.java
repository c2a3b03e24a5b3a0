package io.kay.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.kay.simulation.Call.Way;
import io.kay.simulation.Script.Attempt;

/**
 * Compares the end of a seeded program with a model that skips each call that fails. A call takes effect once if its
 * cause has, and if one of its attempts succeeds. A one-way message that never succeeds stays parked or held.
 */
final class SkippingModel {

    /** Whether a call is brought about. */
    enum Due {
        YES,
        NO,
        /** Its sender was not told, or was told that it is in doubt. */
        PERHAPS;

        Due atMostPerhaps() {
            return this == NO ? NO : PERHAPS;
        }
    }

    /** The calls whose parked messages a drop has ended, and those that a drop in doubt has selected. */
    final Set<Call> dropped = new HashSet<>();
    final Set<Call> perhapsDropped = new HashSet<>();
    /** The calls that are parked at the end, or were held until a resume skipped them. */
    final List<Call> left = new ArrayList<>();
    /** The messages that are parked as the id of their recipient has no instance. */
    final List<Call> toUnborn = new ArrayList<>();
    private final Script script;
    private final boolean questionsGetLost;
    /** The attempt of each call that the state has. */
    private final Map<Call, Integer> kept = new HashMap<>();

    /** @param questionsGetLost whether a restart or a held instance may fail a question whose handler would not */
    SkippingModel(Script script, boolean questionsGetLost) {
        this.script = script;
        this.questionsGetLost = questionsGetLost;
    }

    /** Takes the attempts that each instance lists. */
    void read(List<List<Long>> states) {
        for (long number : states.stream().flatMap(List::stream).toList()) {
            Attempt attempt = script.attempts.get((int) number);
            assertThat(attempt.fails()).as("the state has a failed attempt of %s", attempt.call()).isFalse();
            assertThat(kept.put(attempt.call(), (int) number)).as("%s took effect twice", attempt.call()).isNull();
        }
        kept.forEach((call, number) -> {
            int cause = script.attempts.get(number).cause();
            assertThat(cause == Script.OUTSIDE || isKept(cause)).as("the state lacks the cause of %s", call).isTrue();
        });
        assertThat(left).as("what is parked or held").doesNotHaveDuplicates();
    }

    boolean isKept(int attempt) {
        return kept.getOrDefault(script.attempts.get(attempt).call(), -1) == attempt;
    }

    /** Whether the one who asks for a call gets a value, if nothing but the handlers decides that. */
    static boolean isAnswered(Call call) {
        return !call.alwaysFails() && call.parts.stream().allMatch(part -> !part.asked || isAnswered(part));
    }

    /** Checks a call, and all that follows from it. */
    void check(Call call, Due due) {
        if (call.way == Way.COLLECT && !isAnswered(call)) { // the first failure ends it
            call.parts.forEach(part -> check(part, due.atMostPerhaps()));
        } else if (call.way.isGroup()) {
            call.parts.forEach(part -> check(part, due));
        } else {
            checkHandler(call, due);
        }
    }

    private void checkHandler(Call call, Due cue) {
        Due due = dropped.contains(call) ? Due.NO : perhapsDropped.contains(call) ? cue.atMostPerhaps() : cue;
        boolean happened = kept.containsKey(call);
        if (due != Due.PERHAPS) {
            assertThat(happened).as("%s took effect", call).isEqualTo(due == Due.YES && !call.alwaysFails());

            assertThat(left.contains(call)).as("%s is parked or held", call)
                    .isEqualTo(due == Due.YES && call.alwaysFails() && !call.asked);
        }
        if (happened) {
            assertThat(toUnborn).as("messages that have missed the instance of %s", call)
                    .doesNotContainAnyElementsOf(Stream.concat(Stream.of(call), call.parts.stream()).toList());
        }
        call.effects.forEach(effect -> checkEffect(effect, happened && effect.way != Way.CANCELLED_TIMER));
        // A question that is sent with a birth is as doubtful as that.
        call.parts.forEach(part -> check(part, !happened ? Due.NO : part.asked ? due : Due.YES));
    }

    private void checkEffect(Call effect, boolean caused) {
        if (effect.replies.isEmpty() || !caused) {
            check(effect, caused ? Due.YES : Due.NO);
            effect.replies.forEach(reply -> check(reply, Due.NO));
            return;
        }
        Call value = effect.replies.getFirst();
        Call failure = effect.replies.getLast();
        boolean answered = isAnswered(effect) && (!questionsGetLost || hasCome(value));
        check(effect, answered || !questionsGetLost ? Due.YES : Due.PERHAPS);
        boolean unknown = questionsGetLost && (perhapsDropped.contains(value) || perhapsDropped.contains(failure));
        check(value, unknown ? Due.PERHAPS : answered ? Due.YES : Due.NO);
        check(failure, unknown ? Due.PERHAPS : answered ? Due.NO : Due.YES);
    }

    private boolean hasCome(Call call) {
        return kept.containsKey(call) || left.contains(call) || dropped.contains(call);
    }

    /**
     * Checks that the messages of each large send took effect in their order.
     *
     * @param evenRetries whether that also holds for those that have failed at first
     */
    void checkOrder(List<Call> calls, List<List<Long>> states, boolean evenRetries) {
        List<Call> order =
                states.stream().flatMap(List::stream).map(n -> script.attempts.get(n.intValue()).call()).toList();
        calls.stream().filter(call -> call.way == Way.MANY_SENDS).forEach(send -> {
            Set<Call> parts = Set.copyOf(send.parts);
            assertThat(order.stream()
                    .filter(part -> parts.contains(part) && (evenRetries || part.failures == 0))
                    .map(part -> part.number)).as("the order of %s", send).isSorted();
        });
    }
}
