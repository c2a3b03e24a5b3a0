package io.kay.internal.storage.parking;

import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.guard.Text;
import io.kay.internal.guard.UserCode;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.reply.Results;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.Registry;
import io.kay.internal.turn.Bytes;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.run.Partition;
import io.kay.parking.ParkedMessage;

/** Answers the {@link ParkedProtocol} for one domain, between two turns of its parked messages. Any thread. */
final class ParkedService implements DomainCalls.Service {

    private static final Logger LOG = LoggerFactory.getLogger(ParkedMessage.class);
    private static final int PAGE_BYTES = 2 << 20;
    /** The most turns that a request waits for unread births. It should see what failed before it was made. */
    private static final int CATCH_UP_TURNS = 16;

    private final Partition partition;
    private final ParkedRows rows;
    private final Retries retries;
    private final Registry registry;
    private final Results results;

    ParkedService(Partition partition, ParkedRows rows, Retries retries, Registry registry, Results results) {
        this.partition = partition;
        this.rows = rows;
        this.retries = retries;
        this.registry = registry;
        this.results = results;
    }

    @Override
    public CompletableFuture<byte[]> answer(byte[] request) {
        CompletableFuture<byte[]> response = results.of("parked messages", List.of(partition.mailbox()));
        submit(ParkedProtocol.Request.read(request), response, CATCH_UP_TURNS);
        return response.exceptionally(failure -> Bytes.of(out -> out.writeUTF(Text.line(Text.of(failure), 500))));
    }

    private void submit(ParkedProtocol.Request request, CompletableFuture<byte[]> response, int turnsLeft) {
        Mailbox mailbox = partition.mailbox();
        mailbox.execute(() -> {
            TurnState turn = partition.turn();
            if (turnsLeft > 0 && turn.hasUnread() && !mailbox.isPaused()) {
                turn.completions().afterTurn(() -> submit(request, response, turnsLeft - 1));
                return;
            }
            UserCode.Outcome<byte[]> outcome = UserCode.call(() -> Bytes.of(out -> carryOut(request, out)));
            turn.completions().afterTurn(() -> results.release(response, outcome.value(), outcome.failure()));
        }, response::completeExceptionally);
    }

    private void carryOut(ParkedProtocol.Request request, DataOutputStream out) throws IOException {
        out.writeUTF("");
        partition.turn().time().expire();
        switch (request.verb()) {
            case COUNT -> out.writeLong(filled().count());
            case LIST -> list(request.numbers()[0], request.numbers()[1], out);
            case RETRY -> out.writeLong(logged("retried", retries.retry(rows.idsOf(request.numbers()))));
            case DROP -> out.writeLong(logged("dropped", retries.drop(rows.idsOf(request.numbers()))));
        }
    }

    private static int logged(String done, int count) {
        if (count > 0) {
            UserCode.log(() -> LOG.info("{} parked {} {}", count, count == 1 ? "message is" : "messages are", done));
        }
        return count;
    }

    private IntStream filled() {
        return IntStream.range(0, rows.count()).filter(rows::isFilled);
    }

    /** The rows with the next numbers. Each page sorts all of them, so only those of the page are boxed. */
    private Stream<Integer> oldest(long after, long limit) {
        long[] numbers = new long[rows.count()];
        Arrays.setAll(numbers, row -> {
            long number = rows.number(row);
            return number > after && rows.isFilled(row) ? number : Long.MAX_VALUE;
        });
        long last = LongStream.of(numbers)
                .filter(number -> number != Long.MAX_VALUE)
                .sorted()
                .limit(Math.max(0, limit))
                .reduce(after, Math::max);
        return IntStream.range(0, numbers.length)
                .filter(row -> numbers[row] <= last && numbers[row] != Long.MAX_VALUE)
                .boxed()
                .sorted(Comparator.comparingLong(row -> numbers[row]));
    }

    private void list(long after, long limit, DataOutputStream out) throws IOException {
        out.writeLong(rows.newest());
        Set<Long> digests = new HashSet<>();
        for (Iterator<Integer> next = oldest(after, limit).iterator(); next.hasNext()
                && out.size() < PAGE_BYTES;) {
            ParkedEntry entry = ParkedEntry.of(rows, next.next(), registry);
            out.writeBoolean(true);
            entry.write(out);
            Bytes.write(out, digests.add(entry.digest()) ? rows.stackTrace(entry.digest()) : StackTraces.NONE);
        }
        out.writeBoolean(false);
    }
}
