package io.kay.bookings;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.IdList;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.NoSuchInstanceException;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.RefusedException;
import io.kay.Reply;
import io.kay.TextList;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.bookings.Booking.State;
import io.kay.bookings.Declined.Kind;
import io.kay.bookings.protocol.Coordinator;
import io.kay.bookings.protocol.Participant;
import io.kay.bookings.protocol.Participant.Prepare;
import io.kay.bookings.protocol.Participant.Settle;
import io.kay.bookings.protocol.Participant.Thrown;
import io.kay.bookings.protocol.Participant.Wanted;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.failure.OnFailure;
import io.kay.hidden.Hidden;
import io.kay.internal.guard.Invariants;
import io.kay.internal.guard.TaggedKeys;
import io.kay.internal.guard.UsesReserve;
import io.kay.internal.lifecycle.Pauses;
import io.kay.internal.row.ExpiryClock;

/**
 * One booking. It collects a vote for each part, decides once, and collects an acknowledgement for each part.
 *
 * <p>Votes and acknowledgements are messages, which commits deliver once and in order. A failed reply only says why none
 * will come. It may be lost, so the alarm repeats each question until there is one or the other.
 *
 * <p>This is a commit in two phases, in which holds take the place of locks. The booking asks each instance, as a
 * question can be refused and rolled back under both failure policies. A vote that nobody waits for is answered by a
 * release.
 *
 * <p>Only the booking watches the deadline, or an instance could free what is being confirmed. An instance asks the
 * booking about a hold that is long overdue, and releases it if the booking is over or gone.
 *
 * <h2>The way of a booking</h2>
 *
 * <p>A controller books a seat and pays from a wallet.
 *
 * <ol>
 * <li>{@code SystemBookings} groups the holds by instance in a {@code Plan}, and asks the {@code BookingActor} whose
 *     key is the request id.
 * <li>The booking begins to vote: it asks each instance to prepare.
 * <li>There, {@code Participation} calls the application's {@code hold}, notes it in {@code OpenHolds}, and sends a
 *     vote. A refusal rolls that call back.
 * <li>With all votes, the booking decides to confirm, or is held until its caller decides. One refusal declines it.
 * <li>The booking settles: {@code Participation} calls {@code confirm} or {@code release} for each hold, and
 *     acknowledges that.
 * <li>With all acknowledgements the booking is over, and answers its callers. Until then, its alarm repeats each open
 *     question.
 * </ol>
 */
@ActorType(name = BookingActor.NAME)
@TaggedKeys
@UsesReserve
@OnFailure(FailurePolicy.UNDO)
abstract class BookingActor implements Actor<BookingActor>, Coordinator {

    static final String NAME = "KayBooking";

    /** The period of the alarm. */
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofSeconds(1), LONGEST_PAUSE);
    private static final Duration CLOCK_CHECK = Duration.ofMinutes(10);
    private static final Duration GRACE = Duration.ofMinutes(1);
    /** While a booking is stuck, its callers time out and try again. The oldest are dropped. */
    private static final int MAX_CALLERS = 1_000;
    private static final String MISSING = "It does not exist";
    private static final String SILENT = "It has not answered in time";

    record Open(@Key String request) implements KeyedSpawning<BookingActor> {}

    /** A booker sends it, and hears by messages. Other callers ask, with no booker. */
    record Book(Plan plan, Id<Booker> booker) implements Question<BookingActor, Outcome> {}

    @UsesReserve
    record Decide(boolean confirm, Id<Booker> booker) implements Question<BookingActor, Outcome> {}

    @UsesReserve
    record GiveUp() implements Question<BookingActor, Outcome> {}

    record Find() implements Question<BookingActor, Optional<Booking>> {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Outcome(Booking booking, @Hidden byte[] refusal) {}

    /** The reply to a {@link Prepare}, or else a {@link Settle}, has failed. */
    record Hint(int part, boolean preparing, Kind kind, Thrown thrown) implements Message<BookingActor> {

        static Hint of(int part, boolean preparing, Throwable failure) {
            if (failure instanceof RefusedException refusal && refusal.reason() instanceof Thrown thrown) {
                return new Hint(part, preparing, thrown.failed() ? Kind.FAILED : Kind.REFUSED, thrown);
            }
            Kind kind = switch (failure) {
                case NoSuchInstanceException _,IllegalArgumentException _ -> Kind.MISSING;
                case RefusedException _,HandlerFailedException _ -> Kind.FAILED;
                default -> Kind.NO_ANSWER;
            };
            return new Hint(part, preparing, kind,
                    new Thrown("", 0, true, Texts.shortened(failure.toString()), StoredRefusal.NONE));
        }
    }

    /** The release of a part that was given up has failed too. */
    record Unreleased(int part) implements Message<BookingActor> {}

    /** What a booking waits for. It follows from the stored state and decision. */
    enum Phase {
        /** The message that says what to book. Its alarm ends it. */
        BLANK,
        /** The votes. Its alarm asks again, and at last declines. */
        VOTING,
        /** A caller who confirms or releases. Its alarm is the deadline. */
        HELD,
        /** The acknowledgements of its decision. Its alarm asks again. */
        SETTLING,
        /** Only its alarm, which ends it. Until then it tells callers the outcome. */
        OVER
    }

    enum Step {
        ASKED, GRANTED, DONE
    }

    /** Its instance is none until it has voted, if it is addressed by key. Its holds end before the index {@code to}. */
    record Part(Id<Participant> instance, Step step, int attempt, int from, int to) {

        Part at(Step next) {
            return new Part(instance, next, attempt, from, to);
        }
    }

    record Caller(Answer<Outcome> answer) {}

    private final BookingSettings settings;
    private final Addresses keys;

    BookingActor(BookingSettings settings, Addresses keys) {
        this.settings = settings;
        this.keys = keys;
    }

    @Key
    abstract String request();

    abstract State state();

    abstract void state(State value);

    abstract State decision();

    abstract void decision(State value);

    abstract UUID digest();

    abstract void digest(UUID value);

    /**
     * Zero to confirm as soon as all have voted. Once the booking is over, this is the time of the {@link ExpiryClock}
     * at which it is forgotten. Stored bookings have no other field for that.
     */
    abstract long holdMillis();

    abstract void holdMillis(long value);

    abstract Instant deadline();

    abstract void deadline(Instant value);

    abstract RecordList<Part> parts();

    /** For each part; empty for one that is addressed by id. */
    abstract TextList addresses();

    /** The {@link StoredHolds}, until the votes are in. */
    abstract byte[] holds();

    abstract void holds(byte[] value);

    /** The parts whose vote or acknowledgement is missing. */
    abstract int awaited();

    abstract void awaited(int value);

    /** The sum of the pauses so far. Unlike the clock, it leaves out the time for which this domain was down. */
    abstract int waitedMillis();

    abstract void waitedMillis(int value);

    abstract RecordList<Caller> callers();

    abstract IdList<Booker> bookers();

    abstract Declined declined();

    abstract void declined(Declined value);

    @Hidden
    abstract byte[] refusal();

    abstract void refusal(byte[] value);

    /** What clients may see of why it is stuck or incomplete. */
    abstract String problem();

    abstract void problem(String value);

    /** The exception behind the problem, for operators. */
    abstract String failure();

    abstract void failure(String value);

    abstract Alarm alarm();

    /**
     * Set while it is held, or kept over a jump of the clock, as kay does not pull a distant alarm back after a clock
     * that was ahead.
     */
    abstract Alarm clockCheck();

    // Callers

    @Spawn
    void open(Open open) {
        pause();
    }

    private Phase phase() {
        return switch (decision()) {
            case PENDING -> parts().isEmpty() ? Phase.BLANK : Phase.VOTING;
            case HELD -> Phase.HELD;
            default -> state() == State.PENDING ? Phase.SETTLING : Phase.OVER;
        };
    }

    @Receive
    void book(Book book, Answer<Outcome> answer, World world) {
        if (phase() == Phase.BLANK) {
            enlist(book.booker(), answer, world);
            begin(book.plan(), world);
        } else if (digest().equals(book.plan().digest())) {
            expireIfDue(world);
            enlist(book.booker(), answer, world);
        } else {
            turnAway(Kind.CONFLICT, "The request id of this booking was used with other holds; use a new one",
                    book.booker(), answer, world);
        }
    }

    @Receive
    Fate decide(Decide decide, Answer<Outcome> answer, World world) {
        if (phase() == Phase.BLANK) {
            turnAway(Kind.MISSING, new UnknownBooking(request()).toString(), decide.booker(), answer, world);
            return Fate.DIE;
        }
        expireIfDue(world);
        if (phase() == Phase.HELD) {
            settle(decide.confirm() ? State.CONFIRMED : State.RELEASED, world);
        } else if (phase() == Phase.VOTING && decide.confirm()) {
            holdMillis(0);
        } else if (phase() == Phase.VOTING && holdMillis() > 0) {
            settle(State.RELEASED, world);
        }
        enlist(decide.booker(), answer, world);
        return Fate.LIVE;
    }

    @Receive
    Optional<Booking> find(Find find) {
        return phase() == Phase.BLANK ? Optional.empty() : Optional.of(booking());
    }

    /** Tells a caller the outcome, now or when there is one. A booker that is known has been told, or will be. */
    private void enlist(Id<Booker> booker, Answer<Outcome> answer, World world) {
        if (!booker.isNone()) {
            if (!bookers().contains(booker)) {
                bookers().add(booker);
                if (state() != State.PENDING) {
                    world.send(booker, booking());
                }
            }
        } else if (state() != State.PENDING) {
            world.answer(answer, new Outcome(booking(), refusal()));
        } else {
            if (callers().size() == MAX_CALLERS) {
                var _ = callers().removeAt(0);
            }
            callers().add(new Caller(answer));
        }
    }

    private void turnAway(Kind kind, String why, Id<Booker> booker, Answer<Outcome> answer, World world) {
        var booking =
                new Booking(request(), State.DECLINED, Instant.EPOCH, Optional.of(new Declined("", 0, why, kind)), "");
        if (booker.isNone()) {
            world.answer(answer, new Outcome(booking, StoredRefusal.NONE));
        } else {
            world.send(booker, booking);
        }
    }

    private Booking booking() {
        return new Booking(request(), state(), deadline(),
                state() == State.DECLINED ? Optional.of(declined()) : Optional.empty(), problem());
    }

    private void announce(State reached, World world) {
        state(reached);
        Outcome outcome = new Outcome(booking(), refusal());
        callers().forEach(caller -> world.answer(caller.answer(), outcome));
        callers().clear();
        bookers().forEach(booker -> world.send(booker, outcome.booking()));
    }

    // Voting

    private void begin(Plan plan, World world) {
        digest(plan.digest());
        holdMillis(plan.holdFor().toMillis());
        List<Wanted> all = new ArrayList<>();
        for (Plan.Target target : plan.targets()) {
            int from = all.size();
            all.addAll(target.holds());
            parts().add(new Part(target.id(), Step.ASKED, 0, from, all.size()));
            addresses().add(target.address());
            prepare(parts().size() - 1, target.holds(), world);
        }
        holds(StoredHolds.write(all));
        awaited(parts().size());
    }

    private void prepare(int part, List<Wanted> holds, World world) {
        Duration overdueAfter = settings.voteTimeout().plusMillis(holdMillis()).plus(GRACE);
        ask(part, new Prepare(Id.of(id()), part, request(), holds, overdueAfter, waitedMillis()), world);
    }

    private void ask(int part, Question<Participant, Boolean> question, World world) {
        boolean preparing = question instanceof Prepare;
        Id<Participant> instance = parts().get(part).instance();
        try {
            Reply<Boolean> reply =
                    instance.isNone() ? world.ask(keys.read(addresses().get(part)), question, LONGEST_PAUSE)
                            : world.ask(instance, question, LONGEST_PAUSE);
            boolean givenUp = question instanceof Settle settle && settle.attempt() == Settle.RELEASE;
            reply.orElseSend(id(), failure -> {
                Hint hint = Hint.of(part, preparing, failure);
                return givenUp && hint.kind() == Kind.FAILED ? new Unreleased(part) : hint;
            });
        } catch (IllegalArgumentException impossibleAddress) {
            world.send(id(), Hint.of(part, preparing, impossibleAddress));
        }
    }

    @Receive
    void granted(Granted granted, World world) {
        int index = granted.part();
        if (phase() == Phase.OVER || parts().get(index).step() != Step.ASKED) {
            releaseStray(granted, world);
            return;
        }
        Part part = parts().get(index);
        parts().set(index, new Part(granted.by(), Step.GRANTED, granted.attempt(), part.from(), part.to()));
        if (phase() == Phase.VOTING) {
            awaited(awaited() - 1);
            if (isUnanimous()) {
                allGranted(world);
            }
        }
    }

    /**
     * The vote is late, or a repeated question has reached the next instance with the key. If this release fails, the
     * instance asks again when the hold is overdue.
     */
    private void releaseStray(Granted granted, World world) {
        int part = granted.part();
        world.ask(granted.by(), new Settle(Id.of(id()), part, granted.attempt(), false, false))
                .orElseSend(id(), failure -> Hint.of(part, true, failure));
    }

    private boolean allPartsAre(Step step) {
        return parts().toList().stream().allMatch(part -> part.step() == step);
    }

    private boolean isUnanimous() {
        return awaited() == 0;
    }

    private void allGranted(World world) {
        assert allPartsAre(Step.GRANTED) : Invariants.broken("a booking holds or confirms only with all votes");
        waitedMillis(0);
        if (holdMillis() == 0) {
            settle(State.CONFIRMED, world);
            return;
        }
        conclude(State.HELD);
        deadline(world.now().plusMillis(holdMillis()));
        alarm().at(deadline());
        clockCheck().after(CLOCK_CHECK);
        announce(State.HELD, world);
    }

    @Receive
    void hinted(Hint hint, World world) {
        if (phase() == Phase.OVER) {
            return;
        }
        Part part = parts().get(hint.part());
        if (hint.preparing()) {
            if (phase() == Phase.VOTING && part.step() == Step.ASKED && isFinal(hint)) {
                if (waitedMillis() == 0) { // it was asked once, so it holds nothing
                    parts().set(hint.part(), part.at(Step.DONE));
                }
                decline(hint.part(), hint.kind(), hint.thrown(), world);
            }
        } else if (part.step() != Step.DONE && hint.kind() == Kind.MISSING) {
            settled(new Settled(hint.part(), false), world);
        } else if (part.step() != Step.DONE) {
            stuck(hint);
        }
    }

    /** Whether the question has failed for good, and not only its reply. */
    private static boolean isFinal(Hint hint) {
        return hint.kind() != Kind.NO_ANSWER;
    }

    private void decline(int part, Kind kind, Thrown thrown, World world) {
        long item = thrown.actor().isEmpty() ? StoredHolds.read(holds()).get(parts().get(part).from()).item()
                : thrown.item();
        String why = switch (kind) {
            case REFUSED -> thrown.text();
            case MISSING -> MISSING;
            case NO_ANSWER -> SILENT;
            case FAILED, CONFLICT -> "It has failed";
        };
        declined(new Declined(name(part, thrown.actor()), item, why, kind));
        refusal(thrown.refusal());
        settle(State.DECLINED, world);
    }

    private String name(int part, String type) {
        String address = addresses().get(part);
        return address.isEmpty() ? (type.isEmpty() ? "Instance" : type) + " " + parts().get(part).instance()
                : Texts.shortened(address);
    }

    // Settling

    private void expireIfDue(World world) {
        if (phase() == Phase.HELD && !world.now().isBefore(deadline())) {
            settle(State.EXPIRED, world);
        }
    }

    private void conclude(State decided) {
        assert phase() == Phase.VOTING || phase() == Phase.HELD : Invariants.broken("a booking decides once");
        decision(decided);
        clockCheck().cancel();
        holds(StoredHolds.NONE);
    }

    /** A part that has not voted is released too. Its release follows the question that may still be granted. */
    private void settle(State decided, World world) {
        conclude(decided);
        state(State.PENDING);
        askToSettle(world);
    }

    private void askToSettle(World world) {
        awaited(0);
        for (int i = 0; i < parts().size(); i++) {
            Part part = parts().get(i);
            if (part.step() != Step.DONE) {
                sendDecision(i, world);
                if (part.step() == Step.ASKED && isVotingOver()) {
                    parts().set(i, part.at(Step.DONE)); // callers do not wait for one that may never answer
                } else {
                    awaited(awaited() + 1);
                }
            }
        }
        if (awaited() == 0) {
            finish(world);
        } else {
            pause();
        }
    }

    void sendDecision(int part, World world) {
        assert phase() == Phase.SETTLING : Invariants.broken("no part is settled before the decision");
        ask(part, new Settle(Id.of(id()), part, parts().get(part).attempt(), isConfirming(), true), world);
    }

    private boolean isConfirming() {
        return decision() == State.CONFIRMED || decision() == State.INCOMPLETE;
    }

    @Receive
    void settled(Settled settled, World world) {
        int index = settled.part();
        if (phase() == Phase.OVER || parts().get(index).step() == Step.DONE) {
            return;
        }
        parts().set(index, parts().get(index).at(Step.DONE));
        if (isConfirming() && !settled.found()) {
            decision(State.INCOMPLETE);
            declined(switch (parts().get(index).attempt()) {
                case Settle.RELEASE ->
                    new Declined(name(index, ""), 0, "was given up, and has released its holds", Kind.FAILED);
                case Settle.DROP ->
                    new Declined(name(index, ""), 0, "was given up, and could not release its holds", Kind.FAILED);
                default -> new Declined(name(index, ""), 0, MISSING, Kind.MISSING);
            });
        }
        awaited(awaited() - 1);
        if (awaited() == 0) {
            finish(world);
        }
    }

    /** A confirmation that is under way still counts, as its acknowledgement comes first. */
    @Receive
    void giveUp(GiveUp giveUp, Answer<Outcome> answer, World world) {
        if (phase() != Phase.OVER && problem().isEmpty()) {
            throw new RefusedException(title() + " is not stuck, so it cannot be given up; confirm or release it");
        }
        enlist(Id.none(), answer, world);
        for (int i = 0; i < parts().size(); i++) {
            if (parts().get(i).step() != Step.DONE && parts().get(i).attempt() >= 0) {
                settleAs(Settle.RELEASE, i, world);
            }
        }
    }

    @Receive
    void unreleased(Unreleased unreleased, World world) {
        if (phase() != Phase.OVER && parts().get(unreleased.part()).step() != Step.DONE) {
            BookingLog.warn("dropped", title() + " drops its holds at " + name(unreleased.part(), "")
                    + ", which keeps what it has set aside for them", null);
            settleAs(Settle.DROP, unreleased.part(), world);
        }
    }

    private void settleAs(int attempt, int index, World world) {
        Part part = parts().get(index);
        parts().set(index, new Part(part.instance(), part.step(), attempt, part.from(), part.to()));
        sendDecision(index, world);
    }

    private void stuck(Hint hint) {
        String verb = isConfirming() ? "confirm" : "release";
        problem(name(hint.part(), hint.thrown().actor())
                + (hint.kind() == Kind.NO_ANSWER ? " does not answer the request to " : " fails to ") + verb);
        failure(hint.thrown().text());
        // An instance logs its own exceptions, and each move of a domain loses a few replies.
        if (hint.thrown().actor().isEmpty() && waitedMillis() >= LONGEST_PAUSE.toMillis()) {
            BookingLog.warn("stuck", title() + " is stuck, and goes on trying: " + problem() + ": " + failure(), null);
        }
        settings.listener().accept(booking());
    }

    private void finish(World world) {
        assert allPartsAre(Step.DONE) : Invariants.broken("a booking ends only when each part is settled");
        parts().clear();
        addresses().clear();
        failure("");
        problem(decision() == State.INCOMPLETE
                ? declined().by() + " "
                        + (declined().kind() == Kind.FAILED ? declined().why() : "has ended before it could confirm")
                : "");
        holdMillis(ExpiryClock.now(alarm()).plus(settings.keep()).toEpochMilli());
        alarm().after(settings.keep());
        announce(decision(), world);
        if (state() == State.INCOMPLETE) {
            BookingLog.warn("incomplete", title() + " is incomplete: " + problem()
                    + ". What the other instances have confirmed stays", null);
        }
        settings.listener().accept(booking());
    }

    private String title() {
        return "The booking " + Texts.quoted(request());
    }

    @Receive
    boolean isOver(IsOver question) {
        return phase() == Phase.OVER;
    }

    // Time

    /** It repeats, so that it is pulled back when a clock that was far ahead is corrected. */
    @OnAlarm(value = "alarm", every = "30s")
    Fate wake(World world) {
        switch (phase()) {
            case BLANK -> {
                return Fate.DIE;
            }
            case OVER -> {
                if (!timeToKeep().isPositive()) {
                    return Fate.DIE;
                }
                alarm().after(timeToKeep());
                clockCheck().after(CLOCK_CHECK);
            }
            case HELD -> {
                alarm().at(deadline());
                expireIfDue(world);
            }
            case VOTING -> {
                countPause();
                askForVotes(world);
            }
            case SETTLING -> {
                countPause();
                askToSettle(world);
            }
        }
        return Fate.LIVE;
    }

    /** If an older release has ended the booking, the field still has a duration, which reads as a time long past. */
    private Duration timeToKeep() {
        return Duration.ofMillis(holdMillis() - ExpiryClock.now(alarm()).toEpochMilli());
    }

    @OnAlarm(value = "clockCheck", every = "10m")
    void checkClock(World world) {
        if (phase() == Phase.OVER) {
            alarm().after(timeToKeep());
            return;
        }
        Instant latest = world.now().plusMillis(holdMillis());
        if (deadline().isAfter(latest)) {
            deadline(latest);
            alarm().at(latest);
        }
    }

    private void askForVotes(World world) {
        List<Wanted> all = StoredHolds.read(holds());
        for (int i = 0; i < parts().size(); i++) {
            Part part = parts().get(i);
            if (part.step() == Step.ASKED && isVotingOver()) {
                BookingLog.warn("silent", title() + " is declined, as " + name(i, "")
                        + " has not answered within kay.bookings.vote-timeout", null);
                decline(i, Kind.NO_ANSWER, new Thrown("", 0, true, "", StoredRefusal.NONE), world);
                return;
            } else if (part.step() == Step.ASKED) {
                prepare(i, all.subList(part.from(), part.to()), world);
            }
        }
        pause();
    }

    private boolean isVotingOver() {
        return waitedMillis() >= settings.voteTimeout().toMillis();
    }

    private void countPause() {
        waitedMillis((int) Math.min(Integer.MAX_VALUE, waitedMillis() + pauseMillis()));
    }

    private void pause() {
        alarm().after(Duration.ofMillis(pauseMillis()));
    }

    /** Only the sum of the pauses is stored, and the last pause is half of it. One pause ends with the time for votes. */
    private long pauseMillis() {
        long doubled = PAUSES.next(waitedMillis() * 1_000_000L / 2) / 1_000_000;
        return isVotingOver() ? doubled : Math.min(doubled, settings.voteTimeout().toMillis() - waitedMillis());
    }
}
