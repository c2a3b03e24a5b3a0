package io.kay.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.LongList;
import io.kay.RefusedException;
import io.kay.Reply;
import io.kay.World;
import io.kay.simulation.Call.Way;
import io.kay.simulation.Performer.Ask;
import io.kay.simulation.Performer.Do;
import io.kay.simulation.Performer.Ledger;
import io.kay.simulation.Performer.Named;
import io.kay.simulation.Performer.Nameless;
import io.kay.simulation.Performer.OldLedger;

/** Runs the {@link Call}s of a program in handlers. It remembers each attempt, whatever is undone or lost in a crash. */
final class Script {

    static final ScopedValue<Script> CURRENT = ScopedValue.newInstance();
    /** The cause of a call that no handler has brought about. */
    static final int OUTSIDE = -1;
    private static final Duration SOON = Duration.ofMillis(30);

    /** @param cause the number of the attempt that has brought it about */
    record Attempt(Call call, int cause, boolean fails) {}

    final List<Attempt> attempts = new ArrayList<>();
    final List<Id<Performer>> performers = new ArrayList<>();
    /** The ids that handlers have got from {@code spawn}. */
    final Set<Id<?>> spawned = new HashSet<>();
    /** What is wrong. A handler cannot throw that, as the policy would undo it. */
    final List<String> violations = new ArrayList<>();
    boolean upgraded;
    private final List<Call> calls;
    private final List<Call> failed = new ArrayList<>();

    Script(List<Call> calls) {
        this.calls = calls;
    }

    static Script current() {
        return CURRENT.get();
    }

    static KeyAddress<Performer> key(Call call) {
        return new KeyAddress<>(Performer.class, (long) call.recipient);
    }

    static boolean refusesHandle(int relay) {
        return relay % 4 == 0;
    }

    /** The call that a performer runs for a message, which may go to all. */
    Call of(int number, long performer) {
        Call call = calls.get(number);
        return call.way.isGroup() ? call.parts.get((int) performer) : call;
    }

    int nextAttempt() {
        return attempts.size();
    }

    List<String> run(int call, int cause, LongList state, World world) {
        return run(calls.get(call), cause, state, world);
    }

    /** Returns the number of the attempt as an answer. */
    @SuppressWarnings("NullAway") // the mistake under test
    List<String> run(Call call, int cause, LongList state, World world) {
        boolean fails = failed.stream().filter(call::equals).count() < call.failures;
        int attempt = attempt(new Attempt(call, cause, fails), state, world);
        if (!fails) {
            return List.of("" + attempt);
        }
        failed.add(call);
        return switch (call.ending) {
            case THROWS -> throw new ArithmeticException("on purpose");
            case OVERFLOWS_THE_STACK -> throw new StackOverflowError("on purpose");
            case REFUSES -> throw new RefusedException("on purpose");
            case ANSWERS_NULL -> null;
            case ANSWERS_WHAT_CANNOT_BE_ENCODED -> Arrays.asList("" + attempt, null);
        };
    }

    void runWithBug(int call, int cause, LongList state, World world) {
        attempt(new Attempt(calls.get(call), cause, true), state, world);
        throw new IllegalStateException("until the upgrade");
    }

    private int attempt(Attempt attempt, LongList state, World world) {
        int number = attempts.size();
        attempts.add(attempt);
        requireSuccess(attempt.cause, attempt.call);
        if (attempt.call.way == Way.REPEATING_TIMER) {
            world.timer("timer " + attempt.call.number).cancel();
            if (state.toList().stream().anyMatch(kept -> attempts.get(kept.intValue()).call.equals(attempt.call))) {
                return number; // it has fired again before it was cancelled
            }
        }
        state.add(number);
        try {
            attempt.call.effects.forEach(effect -> cause(effect, number, world));
        } catch (RuntimeException e) {
            violations.add("An effect of " + attempt.call + " threw " + e);
        }
        return number;
    }

    private void requireSuccess(int cause, Call effect) {
        if (cause != OUTSIDE && attempts.get(cause).fails) {
            violations.add(effect + " has left the failed " + attempts.get(cause).call);
        }
    }

    private void cause(Call call, int cause, World world) {
        int number = call.number;
        Do message = new Do(number, cause);
        Ask question = new Ask(number, cause);
        Named.Come named = new Named.Come(number, number, cause);
        Id<Performer> id = performers.get(call.recipient);
        String timer = "timer " + number;
        switch (call.way) {
            case SEND -> world.send(key(call), message);
            case SEND_BY_ID -> world.send(id, message);
            case BROADCAST -> world.send(world.all(Performer.class), message);
            case ENTRY -> {
                if (upgraded) {
                    world.send(new Ledger.Open(call.recipient), new Ledger.Booking(cause, number));
                } else {
                    world.send(new OldLedger.Open(call.recipient), new OldLedger.Entry(number, cause));
                }
            }
            case BIRTH_WITH_MESSAGE -> world.send(named, new Named.Greet(call.parts.getFirst().number, cause));
            case ASK -> await(call, cause, world.ask(key(call), question));
            case ASK_BY_ID -> await(call, cause, world.ask(id, question));
            case COLLECT ->
                await(call, cause, world.collect(world.all(Performer.class), question, Collectors.counting()));
            case FIND_OR_SPAWN -> await(call, cause, world.findOrSpawn(named));
            case TRY_SPAWN -> await(call, cause, world.trySpawn(new Nameless.Come(number, cause)));
            case BIRTH_WITH_QUESTION ->
                await(call, cause, world.ask(named, new Named.Query(call.parts.getFirst().number, cause)));
            case REQUEST -> await(call, cause, world.ask(id, new Performer.Request("r" + number, number, cause)));
            case MANY_SENDS, MANY_SPAWNS -> call.parts.forEach(part -> cause(part, cause, world));
            case SPAWN -> {
                Id<Nameless> born = world.spawn(new Nameless.Come(number, cause));
                if (!spawned.add(born)) {
                    violations.add(call + " got the id " + born + ", which a handler had got before");
                }
                call.parts.forEach(follower -> world.send(born, new Nameless.Greet(follower.number, cause)));
            }
            case TIMER -> world.sendAfter(SOON, id, message);
            case NAMED_TIMER -> world.timer(timer).sendAfter(SOON, key(call), message);
            case CANCELLED_TIMER -> {
                world.sendAfter(SOON, id, message).cancel();
                world.timer(timer).sendAfter(Duration.ofMinutes(1), id, message).cancel();
            }
            case REPEATING_TIMER -> {
                if (number % 2 == 0) {
                    world.timer(timer).sendEvery(Duration.ofSeconds(20), id, message);
                } else {
                    world.timer(timer).sendAtFixedRate(Duration.ofSeconds(20), key(call), message);
                }
            }
            case ALARM -> world.send(id, new Performer.Wind(number, cause));
            case OFFLOAD -> await(call, cause, world.offload(() -> requireSuccess(cause, call)));
            case ANSWERED_LATER, RELAY, MEMBER, FOLLOWER, REPLY ->
                throw new IllegalArgumentException(call + " is no effect");
        }
    }

    private static void await(Call call, int cause, Reply<?> reply) {
        Call value = call.replies.getFirst();
        Call failure = call.replies.getLast();
        Do then = new Do(value.number, cause);
        reply.thenSend(key(value), _ -> then).orElseSend(key(failure), new Do(failure.number, cause));
    }
}
