package io.kay.internal.query;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.KayException;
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
record DomainRows(QueryHost host, RegisteredType<?> type, Filters filters, List<ShortPassQueue> queues,
        TypeVersion.Lazy version, Cutoffs cutoffs) {

    DomainRows(QueryHost host, RegisteredType<?> type) {
        this(host, type, new Filters(new QuerySchema(type.definition()), type.definition()),
                host.partitions.of(type).stream().map(partition -> new ShortPassQueue(host, partition)).toList(),
                new TypeVersion.Lazy(type.definition()), new Cutoffs());
    }

    int number() {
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

    CompletableFuture<Partial> pass(Attempt attempt, Plan plan, AccessPath access, Sight sight) {
        return new Pass<>(host, type, filters, plan, access, sight, attempt,
                new QueryJob(host, type, filters, plan, attempt)).start();
    }

    /** Opens a read view, unless it is open. It uses the heap of an attempt, and ends with that. */
    void openView(Sight sight, Attempt owner) {
        ReadViews views = host.views();
        ReadView view = new ReadView(owner.lease.number, type, sight.copiesLargeValues(), () -> owner.account()::take);
        if (views.open(sight.view(), view)) {
            owner.atEnd(() -> views.close(sight.view()));
        }
        var _ = sight.viewIn(host); // notes its opening
    }

    void fixView(Sight sight) {
        var _ = sight.viewIn(host); // throws if the domain has lost it
        host.views().fix(sight.view());
    }

    /** A failure of this domain looks the same to another one, whether they share a process or not. */
    Throwable failureFor(DomainRows asker, Throwable failure) {
        return asker.number() == number()
                || !(failure instanceof KayException || failure instanceof ActorSystemStoppedException) ? failure
                        : QueryProtocol.failure(number(), ValueBytes.read(QueryProtocol.response(failure)));
    }
}
