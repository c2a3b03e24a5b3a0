package io.kay.internal.transaction.lambda;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import io.kay.Id;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.Registry;
import io.kay.internal.transaction.Attempt;
import io.kay.internal.transaction.AttemptProgress;
import io.kay.internal.transaction.CallSource;
import io.kay.internal.transaction.Coordinator;
import io.kay.internal.transaction.Invocation;
import io.kay.internal.transaction.NoteRouter;
import io.kay.internal.transaction.Outcome;
import io.kay.internal.transaction.Participant;
import io.kay.internal.transaction.Setback;
import io.kay.internal.transaction.Site;
import io.kay.internal.transaction.WriteSet;
import io.kay.internal.transaction.lambda.LambdaProtocol.Request;
import io.kay.internal.transaction.lambda.LambdaProtocol.Response;
import io.kay.message.TraceContext;

/** The roots of one partition that stand for lambdas on other threads. They have no instance, and so no lock. Owner only. */
public final class LambdaRoots {

    private static final Setback ENDED =
            new Setback(Setback.Kind.CONFLICT, "its own code, or older transactions on the same instances");

    private static final CompletableFuture<?>[] NO_ARRIVALS = {};

    private final Site site;
    private final Coordinator coordinator;
    private final Participant participant;
    private final Map<Attempt, Root> open = new HashMap<>();

    public LambdaRoots(Site site, Coordinator coordinator, Participant participant) {
        this.participant = participant;
        this.site = site;
        this.coordinator = coordinator;
    }

    void serve(Request request, CompletableFuture<Response> response) {
        site.turn.enlist();
        Root root = request.begins() ? new Root(request) : open.get(request.attempt());
        if (root == null) {
            response.complete(new Response(request.attempt(), null, ENDED));
        } else {
            open.put(root.transaction.attempt, root);
            root.serve(request, response);
        }
    }

    /** The system has stopped, so no attempt that is open will be committed. */
    public void abandon() {
        List.copyOf(open.values())
                .forEach(root -> root.aborted(Setback.busy(site.describe(site.address) + ", which has stopped")));
    }

    private final class Root implements Coordinator.Root {

        private final Coordinator.Transaction transaction;
        private final boolean givesWayLate;
        private CompletableFuture<Response> response = new CompletableFuture<>();
        private AttemptProgress progress = AttemptProgress.NONE;
        private List<byte[]> letters = List.of();
        private CallSource source;

        Root(Request first) {
            source = first.source();
            givesWayLate = first.givesWayLate();
            long age = keepsAge(first.attempt()) ? first.attempt().age() : site.domain.router.nextAge();
            transaction = coordinator.begin(this, age, first.attempt().readOnly(), first.nanosLeft(), first.patience());
        }

        /** A domain that has restarted gives out its former ages again, and two of one age wound each other without end. */
        private boolean keepsAge(Attempt wanted) {
            return wanted.age() != LambdaProtocol.NO_AGE
                    && (wanted.start() == site.services.firstAsk() || !site.domain.router.isOwnAge(wanted.age()));
        }

        void serve(Request request, CompletableFuture<Response> next) {
            response = next;
            source = request.source();
            Invocation call = request.call();
            if (call == null) {
                letters = request.letters();
                if (!coordinator.askForVotes(transaction, request.keeps())) {
                    voted();
                }
            } else if (call.read() != null) {
                coordinator.call(transaction, call);
            } else if (call.message() == null) {
                returned(Outcome.text(Outcome.Kind.UNAVAILABLE, NoteRouter.otherVersion(Id.domain(site.address))),
                        progress);
            } else if (progress.isFull()) {
                returned(Outcome.text(Outcome.Kind.ILLEGAL, AttemptProgress.TOO_MANY), progress);
            } else {
                coordinator.call(transaction, call);
            }
        }

        @Override
        public CallSource source() {
            return source;
        }

        @Override
        public boolean givesWayLate() {
            return givesWayLate;
        }

        @Override
        public void returned(Outcome outcome, AttemptProgress later) {
            progress = later;
            response.complete(new Response(transaction.attempt, outcome, null));
        }

        @Override
        public void voted() {
            if (site.turn.isPaused() && !site.domain.lifeCycle.accepting()) { // the last snapshot may have been cut
                coordinator.giveUp(transaction, Setback.busy(site.describe(site.address) + ", which is stopping"));
                return;
            }
            open.remove(transaction.attempt);
            coordinator.commit(transaction);
            if (!letters.isEmpty()) {
                sendLetters();
            }
            CompletableFuture<Response> last = response;
            Response done = new Response(transaction.attempt, null, null);
            if (site.readsByLease(transaction.attempt)) {
                last.complete(done);
            } else {
                site.afterCommit(() -> afterLetters(() -> last.complete(done)));
            }
        }

        /**
         * What the lambda's thread does next must not overtake its letters to other domains. As with a plain send, the
         * commit has them, so a domain that is away delays the answer only for a while.
         */
        private void afterLetters(Runnable answer) {
            Registry registry = site.routing.registry();
            CompletableFuture<?>[] arrivals = letters.isEmpty() ? NO_ARRIVALS
                    : letters.stream()
                            .map(letter -> Id.domain(Envelope.recipient(EncodedMessage.open(letter), 0)))
                            .flatMap(to -> registry.others()
                                    .all()
                                    .stream()
                                    .filter(other -> to.equals(other) || to == Id.EVERYWHERE))
                            .distinct()
                            .filter(other -> !registry.fronts().contains(other))
                            .map(this::arrivalIn)
                            .toArray(CompletableFuture<?>[]::new);
            if (arrivals.length == 0) {
                answer.run();
                return;
            }
            Future<?> limit = site.services.timers().cancellable(site.domain.options.timeout().dividedBy(4), answer);
            var _ = CompletableFuture.allOf(arrivals).thenRun(() -> site.turn.mailbox().execute(() -> {
                limit.cancel(false);
                answer.run();
            }, _ -> answer.run(), true));
        }

        private CompletableFuture<Boolean> arrivalIn(int domain) {
            CompletableFuture<Boolean> arrival = new CompletableFuture<>();
            site.domain.streams.whenConfirmed(domain, () -> arrival.complete(true));
            return arrival;
        }

        /** They get a branch of their own, as one of the attempt on this partition has yet to hear the decision. */
        private void sendLetters() {
            Attempt of = transaction.attempt;
            WriteSet writes = new WriteSet();
            writes.letters.addAll(letters);
            Outbox outbox = site.turn.runner().outbox();
            TraceContext before = outbox.trace();
            outbox.trace(source.trace());
            participant.commitSends(new Attempt(of.root(), of.start(), -of.number(), of.age(), false), writes);
            outbox.trace(before);
            site.turn.runner().publishSent(); // what the lambda's thread sends next must not overtake them
        }

        @Override
        public void aborted(Setback setback) {
            open.remove(transaction.attempt);
            response.complete(new Response(transaction.attempt, null, setback));
        }
    }
}
