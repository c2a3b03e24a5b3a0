package io.kay.internal.reply;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.kay.message.Block;

/** Receives the answers of other domains to questions to many instances, by the number of the question. Any thread. */
public final class DomainAnswers {

    private final AtomicLong numbers;
    private final ConcurrentMap<Long, Receiver> receivers = new ConcurrentHashMap<>();

    /**
     * The answers to the questions of one start of a system.
     *
     * @param start where the numbers of its questions begin
     */
    public DomainAnswers(long start) {
        numbers = new AtomicLong(start);
    }

    /** Receives the answers of one domain. One thread at a time. */
    public interface Receiver {

        /** The domain that was asked. */
        int domain();

        /** An answer, or the end of all answers, begins at an offset of a block. Must copy it. */
        void arrived(Block block, int offset);

        /** The last answers of a frame have arrived. */
        void flush();

        /** No more answers will arrive. Any thread. */
        void failed(Throwable reason);
    }

    /** Expects answers. Returns the number that they must have. */
    public long add(Receiver receiver) {
        long number = numbers.incrementAndGet();
        receivers.put(number, receiver);
        return number;
    }

    /** The receiver of a number, null if it expects no more answers. */
    @Nullable
    public Receiver of(long number) {
        return receivers.get(number);
    }

    /** A receiver expects no more answers. */
    public void remove(long number) {
        receivers.remove(number);
    }

    /** Fails all that expect answers of a domain. */
    void failDomain(int domain, Throwable reason) {
        fail(receiver -> receiver.domain() == domain, reason);
    }

    /** Fails all that expect answers. */
    public void failAll(Throwable reason) {
        fail(_ -> true, reason);
    }

    private void fail(Predicate<Receiver> concerned, Throwable reason) {
        receivers.forEach((number, receiver) -> {
            if (concerned.test(receiver) && receivers.remove(number, receiver)) {
                receiver.failed(reason);
            }
        });
    }
}
