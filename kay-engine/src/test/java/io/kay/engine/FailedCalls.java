package io.kay.engine;

import static io.kay.engine.Tills.MARKER;
import static io.kay.engine.Tills.NAME;
import static io.kay.engine.Tills.OTHER;
import static io.kay.engine.Tills.PAY;
import static io.kay.engine.Tills.failure;
import static io.kay.engine.Tills.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.KeyAddress;
import io.kay.PanicScope;
import io.kay.Question;
import io.kay.ResumeAction;
import io.kay.SnapshotSettings;
import io.kay.failure.FailurePolicy;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.SnapshotDirectory;
import io.kay.reactive.ReactiveActorSystem;

/** Makes each row of the manual's table of failed calls happen, in each way that it can. */
final class FailedCalls {

    private final Path directory;
    private final List<Failure> failures = new ArrayList<>();

    /** A row of the table. */
    record Row(String what, String exception, boolean mayTakeEffect) {}

    /** @param tookEffect whether a payment was made in the end */
    record Failure(Throwable thrown, boolean tookEffect) {}

    private FailedCalls(Path directory) {
        this.directory = directory;
    }

    static List<Row> rows() throws IOException {
        return Files.readAllLines(Path.of("../docs/reference/exceptions.md"))
                .stream()
                .dropWhile(line -> !line.startsWith("| what happened |"))
                .takeWhile(line -> line.startsWith("|"))
                .skip(2)
                .map(line -> line.replace("`", "").split(" ?\\| ?", -1))
                .map(cells -> new Row(cells[1], cells[2], cells[3].equals("true")))
                .toList();
    }

    static List<Failure> provoke(Row row, Path directory) {
        FailedCalls calls = new FailedCalls(directory);
        if (row.mayTakeEffect()) {
            calls.inDoubt(row.what());
        } else {
            calls.notDone(row.what());
        }
        return calls.failures;
    }

    private void notDone(String what) {
        switch (what) {
            case "the inbox stayed full" -> with(t -> whileFull(t, () -> t.home.send(t.till, PAY)));
            case "the sender was interrupted while it waited for room" -> with(t -> whileFull(t, () -> {
                Thread.currentThread().interrupt();
                t.home.send(t.key, PAY);
            }));
            case "the message is too large" ->
                with(t -> catchThrowable(() -> t.home.send(new Till.OpenPaid(OTHER), huge())));
            case "commits fail at present" -> commitsFail(false);
            case "the system was stopped before the call" -> stopped(false);
            case "a panic had paused the recipient before the call" -> {
                paused(t -> failure(t.home.ask(t.till, PAY)));
                paused(t -> failure(t.home.trySpawn(new Till.OpenPaid(OTHER))));
                paused(t -> failure(collect(t.home, PAY)));
                paused(t -> failure(charge(t.home, t.till, false)));
            }
            case "no instance has the id or key" ->
                fromBoth((_, from) -> failure(from.ask(new KeyAddress<>(Till.class, OTHER), PAY)));
            case "another instance has the key" ->
                fromBoth((_, from) -> failure(from.trySpawn(new Till.OpenPaid(NAME))));
            case "the handler refused" -> {
                fromBoth((t, from) -> failure(from.ask(t.key, new Till.PayExcept(NAME))));
                fromBoth((_, from) -> failure(from.trySpawn(new Till.OpenBadly(OTHER))));
            }
            case "the request id was used with other content" -> fromBoth((t, from) -> {
                from.ask(t.key, new Till.Order(1, false)).join();
                return failure(from.ask(t.key, new Till.Order(1, true)));
            });
            case "the other machine does not know the question, or cannot convert it" -> with(t -> {
                t.wire.forget(Till.Pay.class);
                return failure(t.far.ask(t.key, PAY));
            });
            case "the handler threw, and was undone" -> {
                try (Engine system = Tills.builder(PanicScope.TYPE).failurePolicy(FailurePolicy.UNDO).start()) {
                    note(failure(system.ask(new Till.Open(NAME), new Till.PayAndThrow(MARKER))), system);
                }
            }
            default -> throw new IllegalArgumentException(what);
        }
    }

    private void inDoubt(String what) {
        switch (what) {
            case "no answer came in time" ->
                fromBoth(
                        (t, from) -> t.behindHandler(false, () -> failure(from.ask(t.key, PAY, Duration.ofMillis(1)))));
            case "a later message with the question's handle failed" ->
                fromBoth((t, from) -> failure(from.ask(t.key, new Till.PayAndPassOn(OTHER))));
            case "the message was sent, but its commit was not confirmed" -> commitsFail(true);
            case "its answer has a value that this version lacks" -> with(t -> failure(t.behindHandler(false, () -> {
                CompletableFuture<Long> answer = t.far.ask(t.key, PAY);
                t.wire.awaitCarried();
                t.wire.forget(Till.Pay.class);
                return answer;
            })));
            case "the system stopped before the answer" -> stopped(true);
            case "the other machine failed before the answer" -> with(t -> t.behindHandler(false, () -> {
                CompletableFuture<Long> answer = t.far.ask(t.key, PAY);
                t.far.endpoint().interrupted(t.home.domain());
                return failure(answer);
            }));
            case "the handler panicked, or a panic ended a question to all" -> {
                fromBoth((t, from) -> retried(t, failure(from.ask(t.key, new Till.PayAndThrow(MARKER)))));
                fromBoth((t, from) -> retried(t, failure(charge(from, t.till, true))));
                fromBoth((t, from) -> retried(t, failure(collect(from, new Till.PayAndThrow(MARKER)))));
            }
            case "the call is queued behind the panic of another message" -> queued();
            case "paused instances did not answer a question to all" -> with(PanicScope.INSTANCE, t -> {
                get(t.home.findOrSpawn(new Till.Open(OTHER)));
                t.panic();
                return failure(collect(t.far, PAY));
            });
            case "sendAll or a question to all failed after it had begun" -> inPart();
            default -> throw new IllegalArgumentException(what);
        }
    }

    /** The call that has panicked takes effect when an operator retries it. */
    private static Throwable retried(Tills t, Throwable thrown) {
        Till.MENDED.set(true);
        try {
            get(t.home.resume(_ -> true, ResumeAction.RETRY_MESSAGE));
            assertThat(Tills.payments(t.home)).isOne();
        } finally {
            Till.MENDED.set(false);
        }
        return thrown;
    }

    private void queued() {
        for (PanicScope scope : PanicScope.values()) {
            with(scope, t -> failure(t.behindHandler(true, () -> t.home.ask(t.till, PAY))));
            with(scope, t -> failure(t.behindHandler(true, () -> t.home.ask(t.key, PAY))));
        }
        with(t -> failure(t.behindHandler(true, () -> t.home.trySpawn(new Till.OpenPaid(OTHER)))));
        with(t -> failure(t.behindHandler(true, () -> charge(t.home, t.till, false))));
        with(PanicScope.INSTANCE, t -> failure(t.behindHandler(true, () -> t.far.ask(t.till, PAY))));
        with(PanicScope.INSTANCE, t -> failure(t.behindHandler(true, () -> charge(t.far, t.till, false))));
    }

    private void inPart() {
        with(t -> catchThrowable(() -> t.home.sendAll(List.of(PAY, huge()), _ -> t.till, pay -> pay)));
        fromBoth((t, from) -> {
            get(t.home.findOrSpawn(new Till.Open(OTHER)));
            return failure(collect(from, new Till.PayExcept(OTHER)));
        });
        with(t -> {
            get(t.home.findOrSpawn(new Till.Open(OTHER)));
            var answers =
                    new ReactiveActorSystem(t.home).askEach(t.home.here(Till.class), PAY).toIterable(1).iterator();
            assertThat(answers).hasNext();
            t.panic();
            return catchThrowable(() -> answers.forEachRemaining(_ -> {}));
        });
    }

    private static Till.Pay huge() {
        return new Till.Pay(MARKER.repeat(12 << 20));
    }

    static CompletableFuture<Long> collect(ActorSystem from, Question<Till, Long> question) {
        return from.collect(from.all(Till.class), question, Collectors.counting());
    }

    /** Has a handler ask. The result fails as its reply does. */
    static CompletableFuture<?> charge(ActorSystem from, Id<Till> till, boolean throwing) {
        CompletableFuture<?> reply = new CompletableFuture<>();
        Till.REPLY.set(reply);
        get(from.trySpawn(new Till.Cashier.Charge(till, throwing)));
        return reply;
    }

    private static Throwable whileFull(Tills t, Runnable call) {
        Throwable thrown = t.behindHandler(false, () -> {
            assertThatThrownBy(() -> IntStream.range(0, 100_000).forEach(_ -> t.home.send(t.key, new Till.Payments())))
                    .isInstanceOf(InboxFullException.class);
            try {
                return catchThrowable(call::run);
            } finally {
                Thread.interrupted();
            }
        });
        await().ignoreException(InboxFullException.class).until(() -> Tills.payments(t.home) >= 0);
        return thrown;
    }

    private void with(Function<Tills, Throwable> call) {
        with(PanicScope.TYPE, call);
    }

    private void with(PanicScope scope, Function<Tills, Throwable> call) {
        try (Tills tills = new Tills(scope)) {
            Throwable thrown = call.apply(tills);
            get(tills.home.resume());
            note(thrown, tills.home);
        }
    }

    private void note(Throwable thrown, ActorSystem system) {
        failures.add(new Failure(thrown, Tills.payments(system) > 0));
    }

    private void fromBoth(BiFunction<Tills, ActorSystem, Throwable> call) {
        with(t -> call.apply(t, t.home));
        with(t -> call.apply(t, t.far));
    }

    private void paused(Function<Tills, Throwable> call) {
        with(t -> {
            t.panic();
            return call.apply(t);
        });
    }

    private ActorSystemBuilder committing() {
        return Tills.builder(PanicScope.TYPE)
                .snapshots(SnapshotSettings.in(directory.resolve("system-" + failures.size())))
                .commits(true)
                .failurePolicy(FailurePolicy.PANIC);
    }

    private void stopped(boolean afterCall) {
        Engine system = committing().build();
        CompletableFuture<?> birth = system.trySpawn(afterCall ? new Till.OpenPaid(NAME) : new Till.Open(NAME));
        system.send(new Till.Open(OTHER), new Till.Payments()); // its commit has the birth too
        system.close();
        Throwable thrown = afterCall ? failure(birth) : catchThrowable(() -> system.send(new Till.Open(NAME), PAY));
        try (Engine next = committing().start()) {
            note(thrown, next);
        }
    }

    /** The first message whose commit the disk fails to flush is sent. */
    private void commitsFail(boolean first) {
        AtomicBoolean failing = new AtomicBoolean();
        Disk disk = new Disk() {
            @Override
            public void before(Call call) throws IOException {
                if (call == Call.FORCE && failing.get()) {
                    throw new IOException("The disk fails on purpose");
                }
            }
        };
        ActorSystemBuilder builder = committing();
        DirectoryProbe.opening(builder, path -> SnapshotDirectory.open(path, disk));
        try (Engine system = builder.start()) {
            Id<Till> till = get(system.findOrSpawn(new Till.Open(NAME)));
            failing.set(true);
            if (!first) {
                var _ = system.ask(till, new Till.Label("a"));
                await().until(system.parts().commits::isRefusing);
            }
            Throwable thrown = catchThrowable(() -> system.send(till, PAY));
            failing.set(false);
            await().until(() -> !system.parts().commits.isRefusing());
            note(thrown, system);
        }
    }
}
