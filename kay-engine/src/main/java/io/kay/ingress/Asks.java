package io.kay.ingress;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystemStoppedException;
import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Question;
import io.kay.message.Envelope;
import io.kay.message.MessageType;
import io.kay.route.EncodedMessage;
import io.kay.route.KeyedRecipient;
import io.kay.route.Mailbox;
import io.kay.route.RegisteredType;
import io.kay.route.Registry;
import io.kay.world.Questions;

/** Questions from external threads. Any thread. */
public final class Asks {

    private final Registry registry;
    private final Questions questions;
    private final Ingress ingress;
    private final Pages pages;

    public Asks(Registry registry, Questions questions, Ingress ingress, Pages pages) {
        this.registry = registry;
        this.questions = questions;
        this.ingress = ingress;
        this.pages = pages;
    }

    /** Asks one instance. */
    public <A, R> CompletableFuture<R> ask(Id<A> to, Question<? super A, R> question, Duration timeout) {
        if (to.isAll()) {
            throw Questions.many(to);
        }
        MessageType type = registry.messages().of(question);
        Throwable refused = refusal(to.bits(), type, question);
        if (refused != null) {
            return CompletableFuture.failedFuture(refused); // no wait: the inbox of a paused partition may stay full
        }
        EncodedMessage encoded = type.runsUserCode() ? ingress.encoded(type, question) : null;
        ingress.backpressure().awaitRoom(to.bits(), type);
        return typed(ingress.writeKept(to.bits(), type,
                outbox -> questions.ask(outbox, to.bits(), type, question, encoded, timeout)));
    }

    /** Asks whichever instance has a key. */
    public <A, R> CompletableFuture<R> ask(KeyAddress<A> address, Question<? super A, R> question, Duration timeout) {
        KeyedRecipient to = registry.recipient(address);
        MessageType type = registry.messages().of(question);
        Throwable refused = refusal(to.to(), type, question);
        if (refused != null) {
            return CompletableFuture.failedFuture(refused); // no wait, as above
        }
        return typed(ingress.writeByKey(to, type, question,
                (outbox, encoded) -> questions.ask(outbox, to.to(), type, question, encoded, timeout)));
    }

    /**
     * Spawns an instance, and tells what became of it.
     *
     * @param kind {@link Envelope#TRY_SPAWN} or {@link Envelope#FIND_OR_SPAWN}
     */
    public <A> CompletableFuture<Id<A>> spawn(Object spawning, byte kind) {
        MessageType type = registry.messages().of(spawning);
        RegisteredType<?> born = registry.spawned(type);
        EncodedMessage encoded = questions.spawning(spawning);
        long to = registry.birthplace(encoded);
        Throwable refused = questions.refusal(to, type);
        if (refused != null) {
            return CompletableFuture.failedFuture(refused); // no wait, as above
        }
        ingress.backpressure().awaitRoom(to, type);
        Function<IngressOutbox, CompletableFuture<Id<A>>> writing =
                outbox -> questions.spawn(outbox, ingress.stamped(encoded), kind);
        return born.keyFormat() == null ? ingress.writeKept(writing) : ingress.writeKeyed(to, type, writing);
    }

    /**
     * The instance with a key, once what external threads have sent to it so far is handled. Fails with a
     * {@link io.kay.PanickedException} if its type is paused in this domain.
     */
    public <A> CompletableFuture<Optional<Id<A>>> find(KeyedRecipient key) {
        Mailbox owner = registry.mailboxOf(key.to());
        if (owner == null) {
            return findElsewhere(key);
        }
        try {
            return found(ingress.writeAfterAll(owner, outbox -> questions.findHere(outbox, owner, key)));
        } catch (ActorSystemStoppedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The instance with a key in the domains after this one that may have it. */
    public <A> CompletableFuture<Optional<Id<A>>> findElsewhere(KeyedRecipient key) {
        RegisteredType<?> type = Objects.requireNonNull(registry.typeAnywhere(key.to()));
        long to = registry.isHere(key.to()) ? type.keyedAfter(key) : key.to();
        if (to == Id.none().bits()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        ingress.backpressure().awaitRoom(to, type.birth());
        return found(ingress.write(outbox -> questions.findAway(outbox, to, key)));
    }

    private static <A> CompletableFuture<Optional<Id<A>>> found(CompletableFuture<Object> asked) {
        return asked.thenApply(answer -> {
            @SuppressWarnings("unchecked") // all instances with a key of this type are of this type
            Id<A> found = (Id<A>) answer;
            return found.isNone() ? Optional.empty() : Optional.of(found);
        });
    }

    private @Nullable Throwable refusal(long to, MessageType type, Object question) {
        Throwable refused = questions.refusal(to, type);
        return refused == null ? questions.misdirection(to, type, question) : refused;
    }

    @SuppressWarnings("unchecked") // it will be completed with the question's answer type
    private static <R> CompletableFuture<R> typed(CompletableFuture<Object> future) {
        return (CompletableFuture<R>) (CompletableFuture<?>) future;
    }

    /** Asks all instances of an address, or one. */
    public <A, R, X> CompletableFuture<X> collect(Id<A> to, Question<? super A, R> question,
            Collector<? super R, ?, X> collector) {
        MessageType type = registry.messages().of(question);
        Throwable refused = refusal(to.bits(), type, question);
        if (refused != null) {
            return CompletableFuture.failedFuture(refused);
        }
        EncodedMessage encoded = to.isAll() || type.runsUserCode() ? ingress.encoded(type, question) : null;
        ingress.backpressure().awaitRoom(to.bits(), type);
        return ingress.write(outbox -> questions.collect(outbox, null, to.bits(), type, question, encoded, collector));
    }

    /** Asks the next instances. */
    public <A, R> CompletableFuture<AnswerPage<R>> askNext(Id<A> to, Question<? super A, R> question, long cursor,
            int limit) {
        if (limit < 1) {
            throw new IllegalArgumentException("limit is " + limit + "; use 1 or more");
        }
        if (cursor == AnswerPage.END) {
            return CompletableFuture.completedFuture(new AnswerPage<>(List.of(), AnswerPage.END));
        }
        if (!to.isAll()) {
            return collect(to, question, Collectors.<R>toList())
                    .thenApply(answers -> new AnswerPage<>(answers, AnswerPage.END));
        }
        MessageType type = registry.messages().of(question);
        Throwable misdirected = questions.misdirection(to.bits(), type, question);
        Throwable refused = misdirected == null ? questions.refusal(to.bits(), type) : misdirected;
        if (refused != null) {
            return CompletableFuture.failedFuture(refused);
        }
        return pages.next(to.bits(), ingress.encoded(type, question), cursor, limit);
    }
}
