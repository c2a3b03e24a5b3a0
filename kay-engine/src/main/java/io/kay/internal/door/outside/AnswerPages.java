package io.kay.internal.door.outside;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.ActorSystemStoppedException;
import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.internal.door.Entry;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.Policy;
import io.kay.internal.guard.UserCode;
import io.kay.internal.memory.SlotCursor;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.PageRequest;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Registry;
import io.kay.internal.turn.world.DomainQuestions;
import io.kay.internal.turn.world.PageOperation;
import io.kay.internal.turn.world.Questions;

/**
 * Asks many instances page by page: domain after domain, each in the order of its slots. A cursor names the domain in its
 * upper 14 bits, as an id does. Any thread.
 */
public final class AnswerPages {

    private static final Logger LOG = LoggerFactory.getLogger(AnswerPages.class);

    private static final int DOMAIN_SHIFT = 50;
    private static final long WITHIN = (1L << DOMAIN_SHIFT) - 1;

    private final Registry registry;
    private final Questions questions;
    private final DomainQuestions elsewhere;
    private final Ingress ingress;

    public AnswerPages(Questions questions, DomainQuestions elsewhere, Ingress ingress) {
        this.registry = ingress.routing().registry();
        this.questions = questions;
        this.elsewhere = elsewhere;
        this.ingress = ingress;
    }

    /** The next answers of an address of many instances. */
    <R> CompletableFuture<AnswerPage<R>> next(long to, EncodedMessage question, long cursor, int limit) {
        if (registry.isAlone()) {
            return here(to, question, cursor, limit, Policy.QUERY);
        }
        int wanted = (int) (cursor >>> DOMAIN_SHIFT);
        int[] domains = IntStream
                .concat(IntStream.of(registry.isHere(to) ? new int[] {registry.domain()} : new int[0]),
                        IntStream.of(registry.lanesAway(to, question.type())).map(registry::domainOf))
                .filter(domain -> domain >= wanted && !registry.fronts().contains(domain))
                .sorted()
                .toArray();
        if (domains.length == 0) {
            return CompletableFuture.completedFuture(new AnswerPage<>(List.of(), AnswerPage.END));
        }
        int domain = domains[0];
        long within = domain == wanted ? cursor & WITHIN : AnswerPage.START;
        long after = domains.length == 1 ? AnswerPage.END : (long) domains[1] << DOMAIN_SHIFT;
        CompletableFuture<AnswerPage<R>> page = domain == registry.domain()
                ? here(to, question, within, limit, Policy.QUERY)
                : away(domain, to, question, new PageRequest(within, limit));
        return page.thenApply(found -> new AnswerPage<>(found.answers(),
                found.next() == AnswerPage.END ? after : ((long) domain << DOMAIN_SHIFT) | found.next(),
                found.leftOut()));
    }

    private <R> CompletableFuture<AnswerPage<R>> away(int domain, long to, EncodedMessage question, PageRequest next) {
        try (Entry entry = ingress.admit(Policy.QUERY)) {
            return elsewhere.page(entry.outbox(), domain, to, question, next);
        }
    }

    /** The next answers of this domain. */
    private <R> CompletableFuture<AnswerPage<R>> here(long to, EncodedMessage question, long within, int limit,
            Policy policy) {
        MessageType type = question.type();
        List<Mailbox> partitions = registry.mailboxesOf(to);
        SlotCursor from = SlotCursor.decode(within, partitions.size());
        if (partitions.isEmpty()) {
            return CompletableFuture.completedFuture(new AnswerPage<>(List.of(), AnswerPage.END));
        }
        Mailbox asked = partitions.get(from.partition());
        long firstSlot = Id.bits(registry.domain(), asked.type().number(), asked.index(), 0);
        try (Entry entry = ingress.admit(policy, firstSlot, type)) {
            PageOperation<R> page = questions.page(asked, from, partitions.size(), question, limit);
            if (questions.admit(to, type, page.result(), null)) {
                entry.outbox().operation(asked, type.essential(), page);
            }
            return page.result();
        }
    }

    /** Answers a page request of another domain. */
    public void answer(int asker, long number, long to, EncodedMessage question, PageRequest request) {
        questions.begin(asker, number);
        Throwable refused = questions.refusalOfMany(to, question.type());
        CompletableFuture<AnswerPage<Object>> page = refused == null
                ? here(to, question, request.cursor(), request.limit(), Policy.RESULT)
                : CompletableFuture.failedFuture(refused);
        UserCode.whenDone(page, (answers, failure) -> {
            try (Entry entry = ingress.admit(Policy.RESULT)) {
                questions.answerPage(entry.outbox(), asker, number, question.type(), answers, failure);
            } catch (ActorSystemStoppedException e) {
                LOG.debug("The other domain learns it when this one resumes, or that this one has ended", e);
            }
        });
    }
}
