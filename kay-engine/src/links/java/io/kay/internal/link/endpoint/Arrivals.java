package io.kay.internal.link.endpoint;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.kay.Id;
import io.kay.internal.door.Congestion;
import io.kay.internal.door.Durability;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.outside.AnswerPages;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.link.Arrival;
import io.kay.internal.link.MalformedFrameException;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.StreamId;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.message.Origin;
import io.kay.internal.message.PageRequest;
import io.kay.internal.reply.DomainAnswers;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.route.BirthPair;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.Outbox;
import io.kay.internal.route.Registry;
import io.kay.internal.route.Routing;
import io.kay.internal.route.RunningSteps;
import io.kay.internal.route.SendProbe;
import io.kay.internal.route.Stamp;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.TurnPublisher;
import io.kay.internal.turn.world.Questions;
import io.kay.message.Block;
import io.kay.message.Step;

/** Puts the messages of another domain into the inboxes of this one, in their order. One thread at a time. */
final class Arrivals {

    private static final byte[] NO_DESCRIPTION = {};
    /** The tag of an answer that says only that there is none. */
    private static final short NO_TAG = 0;

    private final int from;
    private final Routing routing;
    private final TimeSource time;
    private final Questions questions;
    private final AnswerPages pages;
    private final PendingAsks asks;
    private final Timers timers;
    private final Durability durability;
    private final Congestion congestion;
    private final Forwarding forwarding;
    private final SeenStamps seen;
    private final Registry registry;
    private final MessageTypes messages;
    private final TurnPublisher publisher;
    private final Outbox outbox;
    /** Those that received answers of the block that is being delivered, in the order of their first answer. */
    private final Set<DomainAnswers.Receiver> collecting = new LinkedHashSet<>();
    private final Adoption adoption;
    private final ForeignMessages foreign;
    private final Run run = new Run();
    /** In the block that is being delivered. */
    private int answers;

    /** Messages that follow one another to the same inbox. They are copied together. */
    private final class Run {

        private int lane;
        private int start;
        private int length;
        private int count;

        void add(Block block, int offset, int to) {
            add(block, offset, offset + Envelope.length(block, offset), 1, to);
        }

        void add(Block block, int offset, int end, int messages, int to) {
            // A message between them may have been a dead letter, and stamps make a frame larger.
            if (lane != to || offset != start + length || end - start > BlockPool.MAX_MESSAGE_BYTES) {
                end(block);
            }
            if (count == 0) {
                lane = to;
                start = offset;
            }
            length = end - start;
            count += messages;
        }

        void end(Block block) {
            if (count > 0) {
                int messages = count;
                count = 0;
                outbox.pass(block, start, length, messages, lane);
            }
        }
    }

    Arrivals(StreamId stream, Ingress ingress, Forwarding forwarding, Questions questions, AnswerPages pages,
            PendingAsks asks, Timers timers) {
        this.timers = timers;
        this.from = stream.from();
        this.forwarding = forwarding;
        this.seen = forwarding.seen(stream);
        this.routing = ingress.routing();
        this.time = ingress.time();
        this.durability = ingress.durability();
        this.congestion = ingress.congestion();
        this.questions = questions;
        this.pages = pages;
        this.asks = asks;
        this.registry = routing.registry();
        this.messages = registry.messages();
        this.publisher = new TurnPublisher(routing, new SendProbe());
        this.outbox = publisher.outbox();
        outbox.origin(Origin.ofDomain(from));
        this.foreign = new ForeignMessages(registry, !registry.holdsInstances());
        this.adoption = new Adoption(messages, new KeyArrivals(registry, ingress, seen), foreign);
    }

    /**
     * Delivers all messages.
     *
     * @return how many of them are no answers
     * @throws MalformedFrameException if a byte is wrong; then it delivers none of them
     * @throws io.kay.internal.link.stream.UnreadableMessageException if one must wait for another build; none is
     * delivered
     */
    int deliver(Arrival arrival, PeerMessages theirs) {
        Step step = registry.steps().of(arrival.messages().trace());
        if (step == null) {
            return convertAndDeliver(arrival, theirs);
        }
        step.hold();
        try {
            outbox.step(step);
            int count = arrival.messages().messages();
            int calls = convertAndDeliver(arrival, theirs);
            step.received(count);
            return calls;
        } finally {
            outbox.step(null);
            step.release();
        }
    }

    private int convertAndDeliver(Arrival arrival, PeerMessages theirs) {
        if (theirs.translations().isEmpty()) {
            return deliver(arrival, theirs, Map.of());
        }
        FrameTranslation translation = new FrameTranslation(messages, theirs);
        Block converted = translation.convert(arrival.messages(), routing.blocks());
        try {
            return deliver(new Arrival(arrival.stream(), arrival.run(), arrival.number(), converted), theirs,
                    translation.tags());
        } finally {
            routing.blocks().release(converted);
        }
    }

    private int deliver(Arrival arrival, PeerMessages theirs, Map<Integer, Short> convertedTags) {
        answers = 0;
        Block block = arrival.messages();
        adoption.adoptAll(block, theirs, convertedTags);
        if (routing.tracing() != null) {
            outbox.trace(RunningSteps.withoutMark(block.trace()));
        }
        deliver(arrival);
        return block.messages() - answers;
    }

    private void deliver(Arrival arrival) {
        if (adoption.hasKeys() && forwarding.concerns(arrival.messages())) {
            deliverStamped(forwarding.withoutStamps(arrival));
        } else {
            publish(arrival.messages());
        }
    }

    private void deliverStamped(ArrivalRecord stamped) {
        Block block = stamped.arrival().messages();
        try {
            publish(block);
            for (Stamp stamp : stamped.stamps()) {
                seen.add(stamp);
            }
        } finally {
            routing.blocks().release(block);
        }
    }

    private void publish(Block block) {
        publisher.begin(time.nanoTime());
        int offset = 0;
        while (offset < block.end()) {
            offset = Envelope.kind(block, offset) == Envelope.MESSAGE ? messages(block, offset) : other(block, offset);
        }
        run.end(block);
        if (routing.blocks().isBursting()) {
            var _ = congestion.check(outbox, Congestion.NONE);
        }
        publisher.flush();
        for (DomainAnswers.Receiver receiver : collecting) {
            receiver.flush();
        }
        collecting.clear();
    }

    /** Passes on a birth, a question or an answer, and returns the offset after it. */
    private int other(Block block, int offset) {
        short tag = Envelope.tag(block, offset);
        switch (Envelope.kind(block, offset)) {
            case Envelope.SPAWN -> birth(block, offset, tag);
            case Envelope.ANSWER -> answer(block, offset, tag);
            case Envelope.SET_NAMED_TIMER, Envelope.CANCEL_NAMED_TIMER -> timer(block, offset, tag);
            default -> question(block, offset, tag);
        }
        return offset + Envelope.length(block, offset);
    }

    private void timer(Block block, int offset, short tag) {
        if (tag == PeerMessages.UNKNOWN) {
            routing.unrouted().unknown(Envelope.recipient(block, offset), adoption.nextUnknown());
        } else {
            run.end(block);
            publisher.flush(); // the timer must not overtake the messages before it
            timers.arrived(block, offset);
        }
    }

    /**
     * Passes a message on. Those that follow it to the same partition with the same head go with it.
     *
     * @return the offset after the last of them
     */
    private int messages(Block block, int first) {
        long head = Envelope.head(block, first);
        short tag = Envelope.tag(head);
        int lane = tag == PeerMessages.UNKNOWN ? registry.lanes() : lane(block, first, messages.of(tag));
        int end = first + Envelope.length(head);
        if (registry.leaves(lane)) {
            toNoPartition(block, first, tag);
            return end;
        }
        MessageType type = messages.of(tag);
        int count = 1;
        while (end < block.end() && Envelope.head(block, end) == head && lane(block, end, type) == lane) {
            end += Envelope.length(head);
            count++;
        }
        run.add(block, first, end, count, lane);
        return end;
    }

    private int lane(Block block, int offset, MessageType type) {
        return registry.lane(Envelope.recipient(block, offset), type);
    }

    /** Passes on a message that is not for one partition: it is for many instances, for a guest, or for nobody. */
    private void toNoPartition(Block block, int offset, short tag) {
        long to = Envelope.recipient(block, offset);
        if (Id.domain(to) == Id.EVERYWHERE) { // its sender has written to every domain
            passToGuests(block, offset, tag, to);
            if (!registry.holdsInstances() && tag != PeerMessages.UNKNOWN) {
                return; // "here" would lead to the domains of this machine a second time
            }
            to = Id.here(to);
            Envelope.adopt(block, offset, tag, to);
        }
        if (tag == PeerMessages.UNKNOWN) {
            String name = adoption.nextUnknown();
            if (!foreign.isForNobody(to)) {
                routing.unrouted().unknown(to, name);
            }
            return;
        }
        MessageType type = messages.of(tag);
        int lane = laneHere(to, type);
        if (lane == registry.lanes()) {
            run.end(block);
            outbox.pass(block, offset, Envelope.length(block, offset), 1, lane);
        } else {
            run.add(block, offset, lane);
        }
    }

    /** Passes a broadcast to the guests that are connected to this domain, if it is for guests. */
    private void passToGuests(Block block, int offset, short tag, long to) {
        int lane = tag == PeerMessages.UNKNOWN ? registry.lanes() : registry.laneToGuests(to, messages.of(tag));
        if (lane != registry.lanes()) {
            run.end(block);
            outbox.pass(block, offset, Envelope.length(block, offset), 1, lane);
        }
    }

    /** The lane to an instance of this domain, or to one at a guest that is connected to it. */
    private int laneHere(long to, MessageType type) {
        boolean here = registry.isHere(to) || registry.others().ownGuests().containsGuest(to);
        return here ? registry.lane(to, type) : registry.lanes();
    }

    /** Another domain spawns an instance whose key belongs to this one. */
    private void birth(Block block, int offset, short tag) {
        long id = Envelope.recipient(block, offset);
        if (tag == PeerMessages.UNKNOWN) {
            routing.unrouted().unknown(id, adoption.nextUnknown());
        } else {
            Mailbox owner = Objects.requireNonNull(registry.mailboxOf(id));
            boolean finds = Envelope.kind(block, offset) == Envelope.FIND;
            int next = offset + Envelope.length(block, offset);
            boolean paired = BirthPair.isAt(block, offset) && Envelope.tag(block, next) != PeerMessages.UNKNOWN;
            run.add(block, offset,
                    finds ? owner.lane() : registry.lane(owner, messages.of(paired ? Envelope.tag(block, next) : tag)));
        }
    }

    /**
     * The asker of a question in terms of this domain. A guest or a third domain has its name already. A question by key may
     * even come back to this domain, if the one in between does not have the key.
     */
    private int asker(int sent) {
        boolean isOwn = Envelope.isAway(sent) && Envelope.domain(sent) == registry.domain();
        return isOwn ? Envelope.home(sent) : Envelope.isAway(sent) ? sent : Envelope.askerOf(from, sent);
    }

    private void question(Block block, int offset, short tag) {
        int asker = asker(Envelope.asker(block, offset));
        if (asker == Envelope.ASKED_FROM_OUTSIDE) {
            durability.questionReturned();
        }
        long number = Envelope.number(block, offset);
        if (tag == PeerMessages.UNKNOWN) {
            outbox.noAnswer(asker, NO_TAG, false, number, Envelope.UNKNOWN, NO_DESCRIPTION);
        } else if (Envelope.isAboutInstance(Envelope.kind(block, offset))) {
            Envelope.asker(block, offset, asker);
            birth(block, offset, tag);
        } else if (Envelope.kind(block, offset) == Envelope.QUESTION) {
            askOne(block, offset, messages.of(tag), asker, number);
        } else {
            run.end(block);
            askMany(block, offset, messages.of(tag), asker, number);
        }
    }

    private void askOne(Block block, int offset, MessageType type, int asker, long number) {
        long to = Envelope.recipient(block, offset);
        int lane = laneHere(to, type);
        if (lane == registry.lanes()) {
            outbox.noAnswer(asker, type.tag(), type.essential(), number, Envelope.NO_INSTANCE, NO_DESCRIPTION);
        } else {
            Envelope.asker(block, offset, asker);
            run.add(block, offset, lane);
        }
    }

    private void askMany(Block block, int offset, MessageType type, int asker, long number) {
        long to = Envelope.recipient(block, offset);
        EncodedMessage question = EncodedMessage.at(type, block, offset);
        if (Envelope.kind(block, offset) == Envelope.COLLECT) {
            questions.collectFor(asker, number, outbox, to, question);
        } else {
            publisher.flush(); // the request takes another way, and must not overtake the messages before it
            PageRequest request = PageRequest.read(block, offset + Envelope.size(Envelope.PAGE));
            pages.answer(asker, number, to, question.afterPageRequest(), request);
        }
    }

    private void answer(Block block, int offset, short tag) {
        answers++;
        int asker = Envelope.asker(block, offset);
        MessageType question = messages.of(tag == PeerMessages.UNKNOWN ? NO_TAG : tag);
        if (Envelope.isAway(asker) && OtherDomains.isGuest(Envelope.domain(asker))) {
            answerGuest(block, offset, question, asker);
            return;
        }
        if (!Envelope.isAway(asker) || Envelope.domain(asker) != registry.domain()) {
            return; // the domain that asked has ended, and this one has its place
        }
        int home = Envelope.home(asker);
        long number = Envelope.recipient(block, offset);
        if (home == Envelope.COLLECTING) {
            DomainAnswers.Receiver receiver = asks.ofMany().of(number);
            if (receiver != null && receiver.domain() == from) {
                collecting.add(receiver);
                receiver.arrived(block, offset);
            }
        } else if (home == Envelope.ASKED_FROM_OUTSIDE) {
            run.end(block);
            publisher.flush(); // what the asker sends next must not overtake the messages before the answer
            asks.answered(number, question, block, offset, routing);
        } else if (home < registry.mailboxes().size()) { // else a former start of this domain asked
            Envelope.adopt(block, offset, question.tag(), number);
            run.add(block, offset, registry.laneOf(home, question.essential()));
        }
    }

    private void answerGuest(Block block, int offset, MessageType question, int asker) {
        int lane = registry.laneOf(asker, question.essential());
        if (lane != registry.lanes()) { // else the guest is gone
            Envelope.adopt(block, offset, question.tag(), Envelope.recipient(block, offset));
            run.add(block, offset, lane);
        }
    }
}
