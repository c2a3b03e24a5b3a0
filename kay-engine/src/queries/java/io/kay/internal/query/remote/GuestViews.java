package io.kay.internal.query.remote;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.UserCode;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.query.heap.HeapBudget.Lease;
import io.kay.internal.query.pass.Attempt;
import io.kay.internal.query.pass.QueryHost;

/**
 * Keeps the read views that queries of other machines have opened through this domain, until their askers close them. An
 * asker may have died, so a view that is not used for the timeout of its query ends too. Any thread.
 */
public final class GuestViews implements DomainCalls.Service {

    private static final String SERVICE = "query-view/1";
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final QueryHost host;
    private final Map<Long, Guest> byView = new ConcurrentHashMap<>();

    /** The views of one query, which end with an attempt. All its passes on this machine share that one's heap. */
    private record Guest(Attempt attempt, AtomicBoolean used) {}

    public GuestViews(QueryHost host, DomainCalls calls) {
        this.host = host;
        calls.serve(SERVICE, this);
    }

    /** Tells a domain that a view has ended. If that is lost, the view ends later. */
    static void close(DomainCalls calls, int domain, long view) {
        var _ = UserCode.attempt(() -> {
            var _ = calls.callBriefly(domain, SERVICE, ByteBuffer.allocate(Long.BYTES).putLong(view).array(),
                    CLOSE_TIMEOUT);
        });
    }

    /** The attempt with which the views of a query end. */
    public Attempt open(long view, Duration timeout) {
        Guest guest = new Guest(new Attempt(host.budget.open(), false), new AtomicBoolean());
        Guest earlier = byView.putIfAbsent(view, guest);
        if (earlier != null) {
            guest.attempt.end();
            return earlier.attempt;
        }
        watch(view, guest, timeout);
        return guest.attempt;
    }

    private void watch(long view, Guest guest, Duration timeout) {
        CompletableFuture<Boolean> period = host.period(timeout);
        guest.attempt.include(period);
        UserCode.whenDone(period, (_, failure) -> {
            if (failure == null && guest.used.getAndSet(false)) {
                watch(view, guest, timeout);
            } else {
                byView.remove(view, guest);
                guest.attempt.end();
            }
        });
    }

    /** The heap of a view that was opened through this domain; null for any other. */
    public @Nullable
            Lease use(long view) {
        Guest guest = byView.get(view);
        if (guest == null) {
            return null;
        }
        guest.used.set(true);
        return guest.attempt.lease;
    }

    @Override
    public CompletableFuture<byte[]> answer(byte[] request) {
        Guest guest = byView.get(ByteBuffer.wrap(request).getLong());
        if (guest != null) {
            guest.attempt.end();
        }
        return CompletableFuture.completedFuture(new byte[0]);
    }
}
