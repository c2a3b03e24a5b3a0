package io.kay.undo;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.ActorSystem;
import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.PanicScope;
import io.kay.RefusedException;
import io.kay.Reply;
import io.kay.Timer;
import io.kay.World;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** Each effect of a {@link World} is seen if its call succeeds, and leaves no trace however the call fails. */
class UndoneEffectsTest {

    private static final int STEP = 1;
    private static final Duration SOON = Duration.ofMillis(200);
    private static final Witness.See HIT = new Witness.See("hit");
    private static final Witness.Echo ECHO = new Witness.Echo("hit");
    private static final KeyAddress<Witness> ANN = new KeyAddress<>(Witness.class, "ann");
    private static final Witness.Come BOB = new Witness.Come("bob");

    static {
        System.setProperty("org.slf4j.simpleLogger.log.io.kay.parking.ParkedMessage", "error");
    }

    enum Effect {
        SEND((run, world) -> world.send(run.witness, HIT)),
        SEND_BY_KEY((_, world) -> world.send(ANN, HIT)),
        SEND_WITH_BIRTH((_, world) -> world.send(BOB, HIT)),
        SEND_TO_ALL((_, world) -> world.send(world.all(Witness.class), HIT)),
        SEND_FULL_BLOCKS((run, world) -> IntStream.range(0, 200).forEach(_ -> world.send(run.witness, HIT))),
        SEND_TO_NOBODY((_, world) -> world.send(Id.none(), HIT)),
        SPAWN((_, world) -> world.spawn(new Doer.Begin(0))),
        TRY_SPAWN((run, world) -> run.await(world.trySpawn(new Doer.Begin(0)))),
        TRY_SPAWN_WITH_KEY((run, world) -> run.await(world.trySpawn(BOB))),
        FIND_OR_SPAWN((run, world) -> run.await(world.findOrSpawn(BOB))),
        ASK((run, world) -> run.await(world.ask(run.witness, ECHO))),
        ASK_BY_KEY((run, world) -> run.await(world.ask(ANN, ECHO))),
        ASK_WITH_BIRTH((run, world) -> run.await(world.ask(BOB, ECHO))),
        ASK_NOBODY((run, world) -> run.await(world.ask(Id.none(), ECHO))),
        COLLECT((run, world) -> run.await(world.collect(world.all(Witness.class), ECHO, Collectors.counting()))),
        COLLECT_OF_ONE((run, world) -> run.await(world.collect(run.witness, ECHO, Collectors.counting()))),
        COLLECT_BY_KEY((run, world) -> run.await(world.collect(ANN, ECHO, Collectors.counting()))),
        ANSWER((run, world) -> world.answer(run.stage.notes.handles.getFirst(), "hit")),
        ANSWER_A_REQUEST((run, world) -> world.answer(run.stage.notes.handles.getLast(), "hit")),
        REFUSE((run, world) -> world.refuse(run.stage.notes.handles.getFirst(), "no")),
        OFFLOAD((run, world) -> {
            List<String> seen = run.stage.notes.seen;
            run.await(world.offload(() -> seen.add("offloaded")));
        }),
        SEND_AFTER((run, world) -> world.sendAfter(SOON, run.witness, HIT)),
        SEND_EVERY((_, world) -> world.sendEvery(Duration.ofSeconds(3), ANN, HIT)),
        SEND_AT_FIXED_RATE((run, world) -> world.sendAtFixedRate(Duration.ofSeconds(3), run.witness, HIT)),
        MANY_TIMERS((run, world) -> IntStream.range(0, 1100)
                .forEach(_ -> world.sendAfter(Duration.ZERO, run.witness, new Witness.Count(1)))),
        TIMER_TO_NOBODY((_, world) -> world.sendAfter(SOON, Id.none(), HIT)),
        CANCEL_A_TIMER((run, _) -> run.timer.cancel()),
        SET_A_NAMED_TIMER((run, world) -> world.timer("new").sendAfter(SOON, run.witness, HIT)),
        REPLACE_A_NAMED_TIMER((run, world) -> world.timer("old").sendAfter(SOON, run.witness, HIT)),
        CANCEL_A_NAMED_TIMER((_, world) -> world.timer("old").cancel());

        @SuppressWarnings("ImmutableEnumChecker") // it has no state
        private final BiConsumer<Run, World> cause;

        Effect(BiConsumer<Run, World> cause) {
            this.cause = cause;
        }
    }

    /** How the handler comes to be called. */
    enum Call {
        MESSAGE, BROADCAST, QUESTION, REQUEST, ANSWERED_LATER, COLLECT, PAGE, ALARM, AWAITED_BIRTH, BIRTH_WITH_QUESTION
    }

    enum Ending {
        RETURNS, THROWS, REFUSES, ANSWERS_NULL, ANSWERS_WHAT_CANNOT_BE_ENCODED, OVERFLOWS_THE_STACK, LACKS_MEMORY;

        @SuppressWarnings("NullAway") // the mistake under test
        List<String> end() {
            return switch (this) {
                case RETURNS -> Stage.DONE;
                case THROWS -> throw new ArithmeticException();
                case REFUSES -> throw new RefusedException("no");
                case ANSWERS_NULL -> null;
                case ANSWERS_WHAT_CANNOT_BE_ENCODED -> Arrays.asList("a", null);
                case OVERFLOWS_THE_STACK -> throw new StackOverflowError();
                case LACKS_MEMORY -> throw new OutOfMemoryError("as a test");
            };
        }
    }

    /** A system with a witness, two answers that are owed, and two timers. */
    private static final class Run implements AutoCloseable {

        final Stage stage = new Stage();
        final ActorTestKit kay;
        final Id<Witness> witness;
        final Id<Doer> doer;
        final Timer timer;
        final List<CompletableFuture<String>> owed;

        Run(FailurePolicy policy) {
            kay = stage.kit()
                    .settings(builder -> builder.blockBytes(1024)
                            .partitions(2)
                            .failurePolicy(FailurePolicy.UNDO)
                            .failurePolicy("Doer", policy)
                            .panicScope(PanicScope.INSTANCE))
                    .inOrder()
                    .allowFailures()
                    .allowPanics();
            ActorSystem system = kay.system();
            witness = kay.findOrSpawn(new Witness.Come("ann"));
            doer = kay.spawn(new Doer.Begin(0));
            owed = List.of(system.ask(witness, new Witness.Wait(), Duration.ofHours(1)),
                    system.ask(witness, new Witness.WaitFor("id"), Duration.ofHours(1)));
            timer = system.sendAfter(Duration.ofSeconds(2), witness, new Witness.See("unnamed"));
            system.timer("old").sendAfter(Duration.ofSeconds(3), witness, new Witness.See("named"));
            kay.run();
        }

        void await(Reply<?> reply) {
            reply.thenSend(witness, _ -> new Witness.See("replied")).orElseSend(witness, new Witness.See("no reply"));
        }

        /** Only the first call has the effect and the ending; a retry does nothing. */
        List<Object> observe(@Nullable Effect effect, Call call, Ending ending) {
            int step = call == Call.ALARM ? Doer.RING : STEP;
            boolean[] called = {false};
            stage.answers(step, (_, world) -> {
                if (called[0]) {
                    return Stage.DONE;
                }
                called[0] = true;
                if (effect != null) {
                    effect.cause.accept(this, world);
                }
                return ending.end();
            });
            CompletableFuture<?> asked = begin(call);
            kay.advance(Duration.ofMillis(150)); // beyond the alarm
            kay.system().resume().join();
            kay.advance(Duration.ofSeconds(7)); // beyond the timeout of a question
            assertThat(called[0]).isTrue();
            if (asked != null) {
                assertThat(asked.isCompletedExceptionally()).as("failed").isEqualTo(ending != Ending.RETURNS);
            }
            return List.of(new ArrayList<>(stage.notes.seen), kay.ask(witness, new Witness.Total()),
                    kay.count(Doer.class), kay.count(Witness.class), kay.deadLetters().size(),
                    owed.stream().map(CompletableFuture::state).toList(), kay.system().timers().size());
        }

        private @Nullable CompletableFuture<?> begin(Call call) {
            ActorSystem system = kay.system();
            Id<Doer> all = system.all(Doer.class);
            switch (call) {
                case MESSAGE -> system.send(doer, new Doer.Do(STEP));
                case BROADCAST -> system.send(all, new Doer.Do(STEP));
                case ALARM -> system.send(doer, new Doer.Wind());
                default -> {
                    // They are asked.
                }
            }
            return switch (call) {
                case MESSAGE, BROADCAST, ALARM -> null;
                case QUESTION -> system.ask(doer, new Doer.Ask(STEP));
                case REQUEST -> system.ask(doer, new Doer.Request("id", STEP));
                case ANSWERED_LATER -> system.ask(doer, new Doer.AskLater(STEP));
                case COLLECT -> system.collect(all, new Doer.Ask(STEP), Collectors.counting());
                case PAGE -> system.askNext(all, new Doer.Ask(STEP), AnswerPage.START, 10)
                        .thenCompose(page -> page.answers().isEmpty()
                                ? system.askNext(all, new Doer.Ask(STEP), page.next(), 10)
                                : CompletableFuture.completedFuture(page));
                case AWAITED_BIRTH -> system.trySpawn(new Doer.Begin(STEP));
                case BIRTH_WITH_QUESTION -> system.ask(new Doer.Account.Open("a", STEP), new Doer.Account.Audit(0));
            };
        }

        @Override
        public void close() {
            kay.close();
        }
    }

    private static @Nullable List<Object> nothing;

    private static List<Object> observe(FailurePolicy policy, @Nullable Effect effect, Call call, Ending ending) {
        try (Run run = new Run(policy)) {
            return run.observe(effect, call, ending);
        }
    }

    /** What is observed after a call without an effect. */
    private static List<Object> nothing() {
        if (nothing == null) {
            nothing = observe(FailurePolicy.PANIC, null, Call.MESSAGE, Ending.RETURNS);
        }
        return nothing;
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void theEffectOfACallThatSucceedsIsAsWithoutThePolicy(Effect effect) {
        assertThat(observe(FailurePolicy.UNDO, effect, Call.QUESTION, Ending.RETURNS)).isNotEqualTo(nothing())
                .isEqualTo(observe(FailurePolicy.PANIC, effect, Call.QUESTION, Ending.RETURNS));
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void anEffectLeavesNoTraceHoweverItsCallEnds(Effect effect) {
        for (Ending ending : Ending.values()) {
            if (ending != Ending.RETURNS) {
                assertThat(observe(FailurePolicy.UNDO, effect, Call.QUESTION, ending)).as(ending.name())
                        .isEqualTo(nothing());
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void eachKindOfCallIsUndone(Call call) {
        for (Effect effect : List.of(Effect.SEND_FULL_BLOCKS, Effect.ANSWER, Effect.REPLACE_A_NAMED_TIMER)) {
            for (Ending ending : List.of(Ending.THROWS, Ending.REFUSES)) {
                assertThat(observe(FailurePolicy.UNDO, effect, call, ending)).as(effect + " " + ending)
                        .isEqualTo(nothing());
            }
            assertThat(observe(FailurePolicy.UNDO, effect, call, Ending.RETURNS)).isNotEqualTo(nothing());
        }
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void noEffectOutlivesARefusalOrAPanicUnderThePolicyPanic(Effect effect) {
        assertThat(observe(FailurePolicy.PANIC, effect, Call.QUESTION, Ending.REFUSES)).isEqualTo(nothing());
        assertThat(observe(FailurePolicy.PANIC, effect, Call.QUESTION, Ending.THROWS)).isEqualTo(nothing());
    }

    @ParameterizedTest
    @EnumSource
    @Slow
    void eachKindOfCallIsUndoneUnderThePolicyPanic(Call call) {
        for (Ending ending : List.of(Ending.THROWS, Ending.REFUSES)) {
            assertThat(observe(FailurePolicy.PANIC, Effect.SEND_FULL_BLOCKS, call, ending)).as(ending.name())
                    .isEqualTo(nothing());
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REQUEST", "COLLECT", "PAGE"})
    void anAnswerThatFailsAfterItsHandlerUndoesTheCall(Call call) {
        assertThat(observe(FailurePolicy.UNDO, Effect.SEND, call, Ending.ANSWERS_NULL)).isEqualTo(nothing());
        assertThat(observe(FailurePolicy.UNDO, Effect.SEND, call, Ending.ANSWERS_WHAT_CANNOT_BE_ENCODED))
                .isEqualTo(nothing());
    }

    @Test
    void aWatchChangesNothingAndShowsTheFailure() {
        try (Run run = new Run(FailurePolicy.UNDO)) {
            var watch = ((Engine) run.kay.system()).inspector().watch(run.doer, Duration.ofMinutes(1), 10, () -> {});
            run.kay.run();

            assertThat(run.observe(Effect.SEND, Call.QUESTION, Ending.THROWS)).isEqualTo(nothing());

            var call = Objects.requireNonNull(watch.join().next());
            assertThat(call.thrown()).isInstanceOf(ArithmeticException.class);
            assertThat(call.sent()).isEmpty();
        }
    }

    @Test
    void theTraceOfTheTestKitLacksAnUndoneSend() {
        try (Run run = new Run(FailurePolicy.UNDO)) {
            run.observe(Effect.SEND, Call.QUESTION, Ending.THROWS);

            assertThat(run.kay.trace()).anyMatch(line -> line.contains("unnamed"))
                    .noneMatch(line -> line.contains("hit"));
        }
    }
}
