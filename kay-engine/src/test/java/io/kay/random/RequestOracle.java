package io.kay.random;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.PanickedException;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.RequestConflictException;
import io.kay.ResumeAction;
import io.kay.random.Cashier.Receipt;
import io.kay.random.Cashier.Way;

/** What the askers of a {@link RequestRun} were told, and what they may be told from now on. Survives all crashes. */
final class RequestOracle {

    enum Invariant {
        /** An asker gets the outcome of its own question. */
        OWN_ANSWER,
        /** Of two answers to one handle, the first counts. */
        FIRST_ANSWER,
        /** All repetitions get one outcome. Only a crash can change it, and not if a snapshot has it. */
        ONE_OUTCOME,
        /** A request is booked once, by the call that answered it; not at all if that call threw a refusal. */
        ONE_EFFECT,
        /** A known id with other content is refused. */
        CONFLICT,
        /** An asker that still runs gets an outcome, unless a crash came between. */
        ANSWERED,
        /** A request is forgotten after its time. */
        EXPIRES
    }

    final List<Request> requests = new ArrayList<>();
    final List<String> violations = new ArrayList<>();

    private final List<Ask> asks = new ArrayList<>();
    private long calls;
    private int untilPanic;

    /** One question, however often it is asked. */
    static final class Request {

        final long number;
        final Id<Cashier> to;
        final Way way;
        final Question<Cashier, Receipt> question;

        /** What askers have been told since the last crash that could change it. */
        @Nullable Receipt outcome;
        /** A snapshot contains the outcome. */
        boolean saved;
        /** A domain has crashed while the handle may have been in another one. */
        boolean torn;

        Request(long number, Id<Cashier> to, Way way, Question<Cashier, Receipt> question) {
            this.number = number;
            this.to = to;
            this.way = way;
            this.question = question;
        }

        @Override
        public String toString() {
            return question + " to " + to;
        }
    }

    /** One asking of a request. */
    final class Ask {

        final int number = asks.size();
        final Request request;

        private final int from;
        private final boolean conflicts;
        private final boolean afterSnapshot;
        private boolean awaited = true;
        /** The recipient has crashed since, so the outcome may be from before that. */
        private boolean stale;

        private Ask(Request request, int from, boolean conflicts) {
            this.request = request;
            this.from = from;
            this.conflicts = conflicts;
            this.afterSnapshot = request.saved;
        }

        void answered(Receipt receipt) {
            told(receipt, false);
        }

        void failed(Throwable thrown) {
            switch (thrown) {
                case RequestConflictException _ -> require(conflicts, Invariant.CONFLICT, request, thrown);
                case RefusedException refusal -> told(Cashier.receiptIn(refusal), true);
                default ->
                    require(!awaited || thrown instanceof PanickedException, Invariant.ANSWERED, request, thrown);
            }
            awaited = false;
        }

        private void told(Receipt receipt, boolean refused) {
            awaited = false;
            require(receipt.request() == request.number, Invariant.OWN_ANSWER, request, receipt);
            require(!conflicts, Invariant.CONFLICT, request, receipt);
            require(refused == (request.way == Way.REFUSED), Invariant.OWN_ANSWER, request, "refused: " + refused);
            require(receipt.call() != Cashier.TOO_LATE || request.torn, Invariant.FIRST_ANSWER, request, receipt);
            if ((!stale || afterSnapshot) && !(request.question instanceof Cashier.Inquire)) {
                require(request.outcome == null || request.outcome.equals(receipt), Invariant.ONE_OUTCOME, request,
                        request.outcome + ", then " + receipt);
                request.outcome = receipt;
            }
        }

        /** It may go without an outcome. */
        void excuse() {
            awaited = false;
        }
    }

    Ask begin(Request request, int from, boolean conflicts) {
        asks.add(new Ask(request, from, conflicts));
        return asks.getLast();
    }

    Ask ask(int number) {
        return asks.get(number);
    }

    long nextCall() {
        return ++calls;
    }

    /** Lets the n-th call of {@link #mayPanic} from now on throw; none for 0. */
    void panicAt(int n) {
        untilPanic = n;
    }

    /** The text of the exception is the action that mends it. */
    void mayPanic(ResumeAction remedy) {
        if (untilPanic > 0 && --untilPanic == 0) {
            throw new IllegalStateException(remedy.name());
        }
    }

    private Stream<Request> requestsTo(int domain) {
        return requests.stream().filter(request -> Id.domain(request.to.bits()) == domain);
    }

    void beforeSnapshot(int domain) {
        requestsTo(domain).forEach(request -> request.saved = request.outcome != null);
    }

    void beforeStop(int domain) {
        asks.stream().filter(ask -> ask.from == domain).forEach(Ask::excuse);
    }

    void crashed(int domain, boolean inCluster) {
        for (Ask ask : asks) {
            ask.excuse();
            ask.stale |= Id.domain(ask.request.to.bits()) == domain;
        }
        requestsTo(domain).filter(request -> !request.saved).forEach(request -> request.outcome = null);
        requests.forEach(request -> request.torn |=
                inCluster && !request.saved && !(request.question instanceof Cashier.Pay));
    }

    /** Compares the state of all cashiers with what askers know, once each request was asked again. */
    void check(List<Receipt> booked) {
        asks.forEach(ask -> require(!ask.awaited, Invariant.ANSWERED, ask.request, "ask " + ask.number));
        for (Request request : requests) {
            List<Receipt> own = booked.stream().filter(receipt -> receipt.request() == request.number).toList();
            boolean books = request.question instanceof Cashier.Order
                    || (request.question instanceof Cashier.Pay && request.way != Way.REFUSED);
            require(books ? own.size() == 1 && (request.torn || own.getFirst().equals(request.outcome)) : own.isEmpty(),
                    Invariant.ONE_EFFECT, request, own + " for " + request.outcome);
        }
    }

    void require(boolean holds, Invariant invariant, Request request, Object found) {
        if (!holds) {
            violations.add(invariant + ": " + request + ": " + found);
        }
    }
}
