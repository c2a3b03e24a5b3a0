package io.kay.internal.dispatch.plain;

import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.InvalidIdException;
import io.kay.KayException;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.internal.guard.UserCode;
import io.kay.transaction.Transactions;

/** Gives the handle of an actor type the calls of plain classes. Any thread. */
public abstract class CallingActors<A> implements Actors<A> {

    /** The mark of Reactor's event loops, if Reactor is there. */
    private static final @Nullable Class<?> NON_BLOCKING =
            UserCode.<Class<?>>call(() -> Class.forName("reactor.core.scheduler.NonBlocking")).value();

    private final ActorSystem system;
    private final Consumer<Object> check;

    protected CallingActors(ActorSystem system, Consumer<Object> check) {
        this.system = system;
        this.check = check;
    }

    /** This handle with another way for its calls, such as an observed system, and a check that may refuse their messages. */
    public abstract Actors<A> callingThrough(ActorSystem way, Consumer<Object> check);

    protected abstract boolean isWorker();

    private PlainType<A> plain() {
        return PlainType.of(type());
    }

    @Override
    public final A of(Object to) {
        return plain().reference(plain().present(to), (message, _) -> {
            CallMaker open = OpenTransaction.current();
            return open == null ? await(() -> call(to, message)) : open.invokePlain(plain(), to, checked(message));
        });
    }

    @Override
    public final A existing(Object key) {
        return of(key instanceof Id ? key : plain().address(key));
    }

    @Override
    public final Id<A> create() {
        return createBy(plain().spawning(null));
    }

    @Override
    public final Id<A> create(Consumer<? super A> call) {
        return createBy(birth(call));
    }

    @Override
    public final <K> K create(Class<K> keyClass, Consumer<? super A> call) {
        return createKeyed(keyClass, null, call);
    }

    @Override
    public final <K> K create(Class<K> keyClass, Object request, Consumer<? super A> call) {
        if (request == null || request.equals("")) {
            throw new InvalidIdException("The request id for a new " + name() + " is missing");
        } else if (!(request instanceof String || request instanceof UUID || request instanceof Long
                || request instanceof Integer)) {
            throw new IllegalArgumentException("A request id is a UUID, String or long, not a "
                    + request.getClass().getSimpleName() + "; use one of these");
        }
        return createKeyed(keyClass, request.toString(), call);
    }

    private <K> K createKeyed(Class<K> keyClass, @Nullable String request, Consumer<? super A> call) {
        Creation creation = plain().creation(keyClass, request, call);
        check.accept(creation.call());
        if (isWorker()) {
            throw new IllegalStateException(
                    "Creating a " + name() + " waits for its key, which a handler must not; use world.create");
        }
        Supplier<K> create = () -> Objects.requireNonNull(OpenTransaction.current()).create(creation);
        return OpenTransaction.current() == null ? Transactions.of(system).get(create) : create.get();
    }

    private Id<A> createBy(Spawning<A> birth) {
        CallMaker open = OpenTransaction.current();
        return open == null ? await(() -> system.trySpawn(birth)) : open.call(birth);
    }

    @Override
    public final Spawning<A> birth(Consumer<? super A> call) { return checked(plain().spawning(call)); }

    @Override
    public final <R> CompletableFuture<R> ask(Object to, Function<? super A, R> call) {
        OpenTransaction.requireNone("Actors.ask");
        return askChecked(to, question(call));
    }

    @Override
    public final CompletableFuture<Void> run(Object to, Consumer<? super A> call) {
        OpenTransaction.requireNone("Actors.run");
        return call(to, plain().record(to, call)).thenAccept(_ -> {});
    }

    @Override
    public final void send(Object to, Consumer<? super A> call) {
        PlainType<A> plain = plain();
        Message<A> message = checked(plain.message(plain.record(to, call)));
        KeyedSpawning<A> birth = plain.firstUse(to);
        OpenTransaction open = OpenTransaction.current();
        if (open != null) {
            open.send(birth != null ? birth : to instanceof Id ? to : plain.address(to), message);
        } else if (birth != null) {
            system.send(birth, message);
        } else if (to instanceof Id<?> id) {
            system.send(new Id<A>(id.bits()), message);
        } else {
            system.send(plain.address(to), message);
        }
    }

    @Override
    public final CompletableFuture<Void> step(Consumer<? super A> call) {
        return system.step(all(), message(call));
    }

    @Override
    public final Message<A> message(Consumer<? super A> call) {
        return checked(plain().message(plain().record(null, call)));
    }

    @Override
    public final <R> Question<A, R> question(Function<? super A, R> call) {
        return checked(plain().question(call));
    }

    /** Returns a message unless it breaks a constraint of its method. */
    public final <M> M checked(M message) {
        check.accept(message);
        return message;
    }

    private CompletableFuture<?> call(Object to, Object message) {
        return checked(message) instanceof KeyedSpawning<?> birth ? system.trySpawn(birth)
                : askChecked(to, plain().message(message));
    }

    private <R> CompletableFuture<R> askChecked(Object to, Question<A, R> question) {
        PlainType<A> plain = plain();
        KeyedSpawning<A> birth = plain.firstUse(to);
        return birth != null ? system.ask(birth, question)
                : to instanceof Id<?> id ? system.ask(new Id<A>(id.bits()), question)
                        : system.ask(plain.address(to), question);
    }

    /** Refuses a thread that may not wait before anything is sent. */
    private <R> R await(Supplier<? extends CompletableFuture<? extends R>> call) {
        if (isWorker()) {
            throw new IllegalStateException("A call of " + name()
                    + " waits for its answer, which a handler must not; use world.of, world.send or world.ask");
        } else if (isOnEventLoop()) {
            throw new IllegalStateException("A call of " + name() + " waits for its answer, which the thread "
                    + Thread.currentThread().getName() + " must not; use ask or run, which return a future");
        }
        try {
            return call.get().join();
        } catch (CompletionException e) {
            throw switch (e.getCause()) {
                case KayException failure -> CallerFrames.added(failure);
                case RuntimeException other -> other;
                case null, default -> e;
            };
        }
    }

    public static boolean isOnEventLoop() {
        return NON_BLOCKING != null && NON_BLOCKING.isInstance(Thread.currentThread());
    }
}
