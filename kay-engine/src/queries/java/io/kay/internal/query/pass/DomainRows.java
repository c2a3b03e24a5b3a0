package io.kay.internal.query.pass;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.KayException;
import io.kay.internal.guard.UserCode;
import io.kay.internal.query.access.AccessPath;
import io.kay.internal.query.access.Route;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.result.Cutoffs;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.transaction.ReadView;
import io.kay.internal.transaction.ReadViews;
import io.kay.query.QuerySchema;

/**
 * The rows of one actor type in one domain of this process. Any thread.
 *
 * @param queues one for each partition, in their order
 * @param cutoffs those of the plans that this domain runs for all domains of its process
 */
public record DomainRows(QueryHost host, RegisteredType<?> type, Filters filters, List<ShortPassQueue> queues,
        TypeVersion.Lazy version, Cutoffs cutoffs) {

    private static final Duration LONGEST_HOLD = Duration.ofSeconds(1);

    public DomainRows(QueryHost host, RegisteredType<?> type) {
        this(host, type, new Filters(new QuerySchema(type.definition()), type.definition()),
                host.partitions.of(type).stream().map(partition -> new ShortPassQueue(host, partition)).toList(),
                new TypeVersion.Lazy(type.definition()), new Cutoffs());
    }

    public int number() {
        return host.registry.domain();
    }

    List<ShortPassQueue> queuesOn(Route route) {
        return route.named() == 0 ? queues
                : IntStream.range(0, queues.size())
                        .filter(index -> route.reaches(number(), index, queues.size()))
                        .mapToObj(queues::get)
                        .toList();
    }

    /** The queue of the partition of an instance. The number of partitions is a power of two. */
    ShortPassQueue queueOf(long id) {
        return queues.get(Id.slot(id) & (queues.size() - 1));
    }

    public CompletableFuture<Partial> pass(Attempt attempt, Plan plan, AccessPath access, Sight sight) {
        return new Pass<>(host, type, filters, plan, access, sight, attempt,
                new QueryJob(host, type, filters, plan, attempt)).start();
    }

    /** Opens a read view, unless it is open. It uses the heap of an attempt, and ends with that. */
    public void openView(Sight sight, Attempt owner) {
        ReadViews views = host.views();
        ReadView view = new ReadView(owner.lease.number, type, sight.cost(), () -> owner.account()::take);
        if (views.open(sight.view(), view)) {
            owner.atEnd(() -> views.close(sight.view()));
        }
        var _ = sight.viewIn(host); // notes its opening
    }

    /** Takes the view of a sight to its next phase. Throws if the domain has lost it. */
    public void advanceView(Sight sight) {
        ReadView view = sight.viewIn(host);
        switch (sight.step()) {
            case HOLD -> {
                host.views().hold(sight.view());
                closeIfInVain(sight.view(), view);
            }
            case FIX -> host.views().fix(sight.view());
            default -> host.views().release(sight.view());
        }
    }

    /** The asker may have died, or may wait for a domain that has. Handlers must not wait with it. */
    private void closeIfInVain(long number, ReadView view) {
        CompletableFuture<Boolean> period = host.period(LONGEST_HOLD);
        view.atClose(() -> period.cancel(false));
        UserCode.whenDone(period, (_, failure) -> {
            if (failure == null && view.holdsInVain()) {
                host.views().close(number);
            } else if (failure == null && view.cost == ReadView.Cost.WAITING) {
                closeIfInVain(number, view);
            }
        });
    }

    /** A failure of this domain looks the same to another one, whether they share a process or not. */
    public Throwable failureFor(DomainRows asker, Throwable failure) {
        return asker.number() == number()
                || !(failure instanceof KayException || failure instanceof ActorSystemStoppedException) ? failure
                        : QueryProtocol.failure(number(), ValueBytes.read(QueryProtocol.response(failure)));
    }
}
