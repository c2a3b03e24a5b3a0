package io.kay.internal.runs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.UserCode;
import io.kay.internal.runs.Protocol.Announce;
import io.kay.internal.runs.Protocol.Confirm;
import io.kay.internal.runs.Protocol.Failed;
import io.kay.internal.runs.Protocol.Join;
import io.kay.internal.runs.Protocol.Joined;
import io.kay.internal.runs.Protocol.Open;
import io.kay.internal.runs.Protocol.Out;
import io.kay.internal.runs.Protocol.Outcome;
import io.kay.internal.runs.Protocol.Puts;
import io.kay.internal.runs.Protocol.Reply;
import io.kay.internal.runs.Protocol.Request;
import io.kay.internal.runs.Protocol.Restore;
import io.kay.internal.runs.Protocol.Seal;
import io.kay.internal.runs.Protocol.Show;
import io.kay.internal.runs.Protocol.Take;
import io.kay.internal.runs.Protocol.Wish;

/**
 * The driver's side of a stretch of a run in which no machine or domain changes. Each request goes to all members, and
 * throws a {@link Broken} unless all are still in the attempt. For the thread of the run.
 */
final class Attempt {

    private final Seat seat;
    private final Roster roster;
    private final String self;
    private final List<String> others;
    private final long number = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);

    /** The attempt is over, and nothing that it has done since its last confirmation counts. */
    static final class Broken extends RuntimeException {

        private static final long serialVersionUID = 1;

        Broken(String reason) {
            super(reason, null, false, false);
        }
    }

    Attempt(Seat seat, Roster roster) {
        this.seat = seat;
        this.roster = roster;
        this.self = roster.driver();
        this.others = roster.machines().stream().filter(machine -> !machine.equals(self)).toList();
    }

    Collection<Joined> join() {
        Join join = new Join(self, roster.toString());
        // First here, so that a follower which asks for the attempt finds it.
        require(self, seat.member().answer(number, join), Joined.class);
        return ask(join, Joined.class).values();
    }

    void confirm() {
        if (!seat.machines().isAlone()) {
            ask(new Confirm(), Wish.class);
        }
    }

    /** Confirms too, and returns the wishes of the other machines. */
    Map<String, Wish> announce(Announce news) {
        if (seat.machines().isAlone()) {
            return Map.of();
        }
        Map<String, Wish> wishes = ask(news, Wish.class);
        wishes.remove(self);
        return wishes;
    }

    /** Whether this machine sees the cluster as it did when the attempt began. */
    boolean hasSameRoster() {
        return seat.machines().isAlone() || seat.machines().roster().equals(roster);
    }

    void requireSameRoster() {
        if (!hasSameRoster()) {
            throw new Broken("The machines or their domains have changed");
        }
    }

    /** Runs work whose handlers put into spaces, and then shows on each machine what all have put. */
    void filling(List<Integer> spaces, Runnable work) {
        requireSameRoster();
        if (spaces.isEmpty()) {
            work.run();
            return;
        }
        tell(new Open(spaces));
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            var _ = UserCode.attempt(() -> tell(new Seal(spaces))); // the first failure says more
            throw e;
        }
        spaces.forEach(this::show);
    }

    private void show(int space) {
        Map<String, Puts> puts = new TreeMap<>();
        if (others.isEmpty()) {
            tell(new Seal(List.of(space)));
        } else {
            puts.putAll(ask(_ -> new Take(space), Puts.class, seat.model().limit()));
        }
        ask(machine -> new Show(space, allBut(machine, puts)), Reply.class, seat.model().limit());
    }

    private static List<byte[]> allBut(String machine, Map<String, Puts> puts) {
        return puts.entrySet()
                .stream()
                .filter(of -> !of.getKey().equals(machine))
                .map(of -> of.getValue().bytes())
                .toList();
    }

    void restore(int space, byte[] content) {
        ask(_ -> new Restore(space, content), Reply.class, seat.model().limit());
    }

    /** Waits for a step or a query, but not for one that a lost machine holds up. */
    @Nullable
    Object await(CompletionStage<?> stage) {
        CompletableFuture<?> future = stage.toCompletableFuture();
        while (!seat.machines().isAlone()) {
            try {
                return future.get(1, TimeUnit.SECONDS);
            } catch (ExecutionException e) {
                throw new CompletionException(e.getCause());
            } catch (TimeoutException | InterruptedException _) { // only close and stop end a run
                try {
                    confirm();
                } catch (Broken e) {
                    future.cancel(false);
                    throw e;
                }
            }
        }
        return future.join();
    }

    void tell(Request request) {
        ask(request, Reply.class);
    }

    /** Tells those other machines that can be reached. */
    void tellOthers(Request request) {
        send(_ -> request, Machines.BRIEF).forEach(CompletableFuture::join);
    }

    private <R extends Reply> Map<String, R> ask(Request request, Class<R> expected) {
        return ask(_ -> request, expected, Machines.BRIEF);
    }

    private <R extends Reply> Map<String, R> ask(Function<String, Request> request, Class<R> expected,
            Duration timeout) {
        List<CompletableFuture<Reply>> sent = send(request, timeout);
        Map<String, Reply> replies = new TreeMap<>();
        replies.put(self, seat.member().answer(number, request.apply(self)));
        for (int i = 0; i < others.size(); i++) {
            replies.put(others.get(i), sent.get(i).join());
        }
        replies.values().stream().filter(Outcome.class::isInstance).findFirst().ifPresent(outcome -> {
            tellOthers(new Protocol.End((Outcome) outcome));
            seat.adopt((Outcome) outcome);
        });
        Map<String, R> results = new TreeMap<>();
        replies.forEach((machine, reply) -> results.put(machine, require(machine, reply, expected)));
        return results;
    }

    private List<CompletableFuture<Reply>> send(Function<String, Request> requests, Duration timeout) {
        List<CompletableFuture<Reply>> sent = new ArrayList<>();
        for (String machine : others) {
            Request request = requests.apply(machine);
            sent.add(CompletableFuture.supplyAsync(
                    () -> seat.machines()
                            .call(machine, roster, seat.envelope(number, request), timeout,
                                    () -> (request instanceof Join || request instanceof Protocol.Drop)
                                            && seat.controls().leavesNow()),
                    Thread::startVirtualThread));
        }
        return sent;
    }

    private static <R extends Reply> R require(String machine, Reply reply, Class<R> expected) {
        return switch (reply) {
            case Out out -> throw new Broken(out.reason());
            case Outcome _ -> throw new Broken("The run is over on machine " + machine);
            case Failed failed -> throw new IllegalStateException("On machine " + machine + ": " + failed.reason());
            default -> expected.cast(reply);
        };
    }
}
