package io.kay.internal.link.stream;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.Invariants;
import io.kay.internal.link.Departure;
import io.kay.internal.link.DomainEndpoint;
import io.kay.internal.link.StreamId;
import io.kay.internal.link.stream.Frame.Confirm;
import io.kay.internal.link.stream.Frame.Messages;
import io.kay.internal.link.stream.Frame.Open;
import io.kay.message.Block;

/**
 * The sending end of a stream. It numbers frames, keeps them until the receiver has confirmed them, and sends the rest
 * again when the stream is opened anew. Any thread.
 */
public final class Outgoing {

    /** A frame until it is confirmed, and until nobody writes its block any longer. */
    private static final class Kept {

        private final long run;
        private final long number;
        private final Block block;
        private @Nullable Departure departure;
        private Runnable discharge = () -> {};
        private boolean sentBefore;
        private int writers;
        private boolean confirmed;

        private Kept(long run, long number, Block block) {
            this.run = run;
            this.number = number;
            this.block = block;
        }
    }

    /** What is to happen once all messages before a number are confirmed. */
    private record Waiter(long upTo, Runnable then) {}

    /** In the order of their numbers, so that a confirmation wakes only its own. */
    private final Deque<Waiter> waiters = new ArrayDeque<>();

    private final StreamId id;
    private final DomainEndpoint endpoint;
    private final StreamLock streamLock;
    private final long run;
    private long number;

    /** Sent since the stream was opened, not confirmed. */
    private final Deque<Kept> sent = new ArrayDeque<>();
    /** To be sent after those, before what the endpoint has. */
    private final Deque<Kept> unsent = new ArrayDeque<>();

    private @Nullable Route route;
    private int opening;
    private boolean answered;
    private long position;
    private long allowed;
    private long unconfirmedBytes;
    private long resent;
    /** Messages that have their numbers, and that the endpoint still counts as waiting. */
    private long departing;
    /** Of the receiver, when the stream was opened last. */
    private int incarnation;
    /** Volatile: set under the lock of this object, read without it by each cut. */
    private volatile boolean progressed;

    Outgoing(StreamId id, DomainEndpoint endpoint, StreamLock streamLock, long run) {
        this.id = id;
        this.endpoint = endpoint;
        this.streamLock = streamLock;
        this.run = run;
    }

    public StreamId id() {
        return id;
    }

    /** Resumes from an image. Before all other calls. */
    synchronized void restore(StreamsImage.Sending image, boolean sameIncarnation) {
        number = sameIncarnation ? image.sent() : 0;
        image.unconfirmed().forEach(frame -> keep(new Kept(frame.run(), frame.number(), frame.block())));
    }

    /** The next frame for a connection; null if there is none, or if the receiver must confirm others first. */
    @Nullable
    Outbound next(Route by, Domains domains) {
        if (!streamLock.enter()) {
            return null;
        }
        try {
            // Once the domain has stood still after a new topology, no frame leaves for a former owner.
            return streamLock.isHeld() || !by.target().equals(domains.location(id.to())) ? null : nextInside(by);
        } finally {
            streamLock.leave();
        }
    }

    private synchronized @Nullable Outbound nextInside(Route by) {
        if (!by.equals(route)) {
            return open(by);
        }
        boolean ready = answered && position < allowed && fetch() && mayLeave(unsent.getFirst());
        return ready ? send(by, unsent.removeFirst()) : null;
    }

    private static boolean mayLeave(Kept frame) {
        return frame.departure == null || frame.departure.isDue();
    }

    private @Nullable Outbound open(Route by) {
        while (!sent.isEmpty()) {
            unsent.addFirst(sent.removeLast());
        }
        if (incarnation != by.target().incarnation()) {
            replaceSent();
            incarnation = by.target().incarnation();
        }
        boolean waiting = fetch();
        if (!waiting && number == 0) {
            return null; // never used
        }
        route = by;
        opening = by.connection().next();
        answered = false;
        position = 0;
        allowed = 0;
        long nextRun = waiting ? unsent.getFirst().run : run;
        long nextNumber = waiting ? unsent.getFirst().number : number;
        return Outbound.of(new Open(id, opening, by.source().epoch(), by.target().epoch(), nextRun,
                nextNumber));
    }

    /** See {@link DomainEndpoint#afterCrash}. */
    private void replaceSent() {
        Deque<Kept> done = new ArrayDeque<>();
        try {
            while (!unsent.isEmpty() && unsent.getFirst().sentBefore) {
                done.push(replacement(unsent.getFirst()));
                unsent.removeFirst();
            }
        } finally { // without memory, the next opening tries again
            done.forEach(unsent::addFirst);
        }
    }

    private Kept replacement(Kept frame) {
        Block block = endpoint.afterCrash(frame.block);
        if (block == null) {
            return frame;
        }
        Kept other = new Kept(frame.run, frame.number, block);
        other.sentBefore = true;
        other.discharge = frame.discharge;
        unconfirmedBytes += block.end() - frame.block.end();
        frame.confirmed = true;
        releaseIfUnused(frame);
        return other;
    }

    /** Whether a frame can be sent; takes one from the endpoint if necessary. */
    private boolean fetch() {
        while (unsent.isEmpty()) {
            Block block = endpoint.next(id.to(), id.channel());
            if (block == null) {
                return false;
            }
            number(block);
        }
        return true;
    }

    /** Makes frames of all blocks that wait, so that a commit contains their numbers. While its domain stands still. */
    public synchronized void fetchAll() {
        Block block;
        while ((block = endpoint.next(id.to(), id.channel())) != null) {
            number(block);
        }
    }

    private void number(Block block) {
        if (block.messages() == 0) {
            endpoint.release(block);
            return;
        }
        Kept frame = new Kept(run, number, block);
        frame.departure = endpoint.numbered(id.to(), id.channel(), block);
        departing += frame.departure == null ? 0 : block.messages();
        keep(frame);
        number += block.messages();
    }

    private void endDeparture(Kept frame) {
        if (frame.departure != null) {
            frame.departure.end();
            frame.departure = null;
            departing -= frame.block.messages();
        }
    }

    private void keep(Kept frame) {
        progressed = true;
        frame.discharge = endpoint.charge(id.to(), id.channel(), frame.block);
        unsent.addLast(frame);
        unconfirmedBytes += frame.block.end();
    }

    private Outbound send(Route by, Kept frame) {
        Messages messages = new Messages(id, opening, by.source().epoch(), frame.run, frame.number,
                position, frame.block);
        assert sent.isEmpty() || sent.getLast().run != frame.run
                || sent.getLast().number + sent.getLast().block.messages() == frame.number
                : Invariants.broken("the frames of a run leave without a gap");
        position += frame.block.end();
        resent += frame.sentBefore ? 1 : 0;
        frame.sentBefore = true;
        endDeparture(frame);
        frame.writers++;
        streamLock.beginWriting();
        sent.addLast(frame);
        return new Outbound(messages, () -> written(frame));
    }

    private void written(Kept frame) {
        synchronized (this) {
            frame.writers--;
            releaseIfUnused(frame);
        }
        streamLock.endWriting();
    }

    private void releaseIfUnused(Kept frame) {
        if (frame.confirmed && frame.writers == 0) {
            endpoint.release(frame.block);
        }
    }

    /**
     * Takes note of a confirmation.
     *
     * @return whether the stream waited for it, and may now send
     */
    boolean confirm(Openings connection, Confirm confirm) {
        if (!streamLock.enter()) {
            return false;
        }
        try {
            return confirmInside(connection, confirm);
        } finally {
            streamLock.leave();
        }
    }

    private synchronized boolean confirmInside(Openings connection, Confirm confirm) {
        if (!isOpen(connection, confirm.opening())) {
            return false;
        }
        boolean waited = !answered || position >= allowed;
        answered = true;
        release(sent, covered(sent, confirm));
        if (sent.isEmpty()) { // what was sent before the stream was opened anew
            release(unsent, covered(unsent, confirm));
        }
        allowed = Math.max(allowed, confirm.allowed());
        while (!waiters.isEmpty() && isConfirmed(waiters.getFirst().upTo)) {
            waiters.removeFirst().then.run();
        }
        return waited && position < allowed;
    }

    /** As {@link DomainStreams#awaitConfirmed}. */
    boolean awaitConfirmed(long nanos) {
        CountDownLatch confirmed = new CountDownLatch(1);
        Waiter waiter = addWaiter(confirmed::countDown);
        if (waiter == null) {
            return true;
        }
        try {
            if (confirmed.await(nanos, TimeUnit.NANOSECONDS)) {
                return true;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            waiters.remove(waiter);
            return isConfirmed(waiter.upTo);
        }
    }

    /** As {@link DomainStreams#whenConfirmed}. */
    void whenConfirmed(Runnable action) {
        if (addWaiter(action) == null) {
            action.run();
        }
    }

    /** Null if all is confirmed already. */
    private synchronized @Nullable Waiter addWaiter(Runnable then) {
        Waiter waiter = new Waiter(number - departing + endpoint.waiting(id.to(), id.channel()), then);
        if (isConfirmed(waiter.upTo)) {
            return null;
        }
        waiters.add(waiter);
        return waiter;
    }

    /** As {@link DomainStreams#confirmation}. */
    synchronized BooleanSupplier confirmation() {
        long upTo = number - departing + endpoint.waiting(id.to(), id.channel());
        return () -> isConfirmed(upTo);
    }

    private synchronized boolean isConfirmed(long upTo) {
        Kept first = sent.isEmpty() ? unsent.peekFirst() : sent.peekFirst();
        return number >= upTo && (first == null || (first.run == run && first.number >= upTo));
    }

    private boolean isOpen(Openings connection, int by) {
        return route != null && route.connection() == connection && opening == by;
    }

    private void release(Deque<Kept> frames, int count) {
        for (int i = 0; i < count; i++) {
            progressed = true;
            Kept frame = frames.removeFirst();
            endDeparture(frame);
            frame.discharge.run();
            unconfirmedBytes -= frame.block.end();
            assert (unconfirmedBytes == 0) == (sent.isEmpty() && unsent.isEmpty())
                    : Invariants.broken("the unconfirmed bytes are those of the frames");
            frame.confirmed = true;
            releaseIfUnused(frame);
        }
    }

    /** How many of the first frames are confirmed. They arrive in order, so one stands for those of earlier runs too. */
    private static int covered(Deque<Kept> frames, Confirm confirm) {
        int covered = 0;
        int seen = 0;
        for (Kept frame : frames) {
            seen++;
            if (frame.run == confirm.run()) {
                if (frame.number + frame.block.messages() > confirm.received()) {
                    break;
                }
                covered = seen;
            }
        }
        return covered;
    }

    /**
     * Gives up all frames, as the receiver has ended for good.
     *
     * @return number of messages that it had not confirmed
     */
    synchronized long abandon() {
        route = null;
        long messages = Stream.concat(sent.stream(), unsent.stream()).mapToLong(frame -> frame.block.messages()).sum();
        release(sent, sent.size());
        release(unsent, unsent.size());
        return messages;
    }

    /**
     * Makes the next frame open the stream again, if that opening is still the current one.
     *
     * @return whether it is
     */
    synchronized boolean reopen(Openings connection, int by) {
        boolean current = isOpen(connection, by);
        if (current) {
            route = null;
        }
        return current;
    }

    /** The state of the stream. While its domain stands still. */
    synchronized StreamsImage.Sending image() {
        List<StreamsImage.Unconfirmed> unconfirmed = new ArrayList<>();
        for (Deque<Kept> frames : List.of(sent, unsent)) {
            frames.forEach(frame -> unconfirmed
                    .add(new StreamsImage.Unconfirmed(frame.run, frame.number, frame.block)));
        }
        return new StreamsImage.Sending(id, number, unconfirmed);
    }

    /**
     * How far the stream is.
     *
     * @param sent as {@link StreamsImage.Sending#sent}
     * @param unconfirmed the number of frames that it keeps
     */
    public record Progress(long sent, int unconfirmed) {}

    /** Whether the {@link #progress} may have changed since it was last read. */
    public boolean hasProgressed() {
        return progressed;
    }

    /** Only for the commits of its domain. */
    public synchronized Progress progress() {
        progressed = false;
        return new Progress(number, sent.size() + unsent.size());
    }

    /** The unconfirmed frames of this run from a number on, without a look at the others. As {@link #image}. */
    public synchronized List<StreamsImage.Unconfirmed> framesFrom(long first) {
        List<StreamsImage.Unconfirmed> frames = new ArrayList<>(2);
        if (first < number) {
            addFrom(first, unsent, frames);
            addFrom(first, sent, frames);
            Collections.reverse(frames);
        }
        return frames;
    }

    private void addFrom(long first, Deque<Kept> frames, List<StreamsImage.Unconfirmed> newestFirst) {
        for (Iterator<Kept> older = frames.descendingIterator(); older.hasNext();) {
            Kept frame = older.next();
            if (frame.run != run || frame.number < first) {
                return;
            }
            newestFirst.add(new StreamsImage.Unconfirmed(run, frame.number, frame.block));
        }
    }

    /** Whether the receiver has confirmed all that the domain sent. */
    boolean isDrained() {
        if (!streamLock.enter()) {
            return true;
        }
        try {
            synchronized (this) {
                return sent.isEmpty() && !fetch();
            }
        } finally {
            streamLock.leave();
        }
    }

    /** Bytes that the receiver has not confirmed. */
    public synchronized long unconfirmedBytes() {
        return unconfirmedBytes;
    }

    /** Number of frames that were sent more than once. */
    public synchronized long resent() {
        return resent;
    }
}
