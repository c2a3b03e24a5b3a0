package io.kay.engine;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.engine.Execution;
import io.kay.internal.extension.DryRunCheck;
import io.kay.internal.extension.EventSink;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.StateReader;
import io.kay.internal.turn.RecordedCalls;
import io.kay.internal.turn.run.Partition;
import io.kay.internal.turn.run.Partitions;

/** What the module {@code kay-events} adds to a system, and what it needs so that an event exists exactly if its change does. */
record PublishingSetup(@Nullable EventSink sink, List<DryRunCheck> checks) {

    static final PublishingSetup NONE = new PublishingSetup(null, List.of());

    PublishingSetup withSink(EventSink value) {
        return new PublishingSetup(value, checks);
    }

    PublishingSetup withCheck(DryRunCheck value) {
        return new PublishingSetup(sink, Stream.concat(checks.stream(), Stream.of(value)).toList());
    }

    /** The system was restored and never started, so no worker owns its partitions. */
    void dryRun(Partitions partitions) {
        checks.forEach(check -> check.check(type -> partitions.all()
                .stream()
                .filter(partition -> partition.type().type() == type)
                .flatMap(PublishingSetup::states)));
    }

    private static Stream<Map<String, Object>> states(Partition partition) {
        InstanceStore store = partition.store();
        return IntStream.range(0, store.count())
                .mapToObj(row -> StateReader.read(partition.type().definition().layout(), store.chunk(row),
                        store.offset(row), store.tails()));
    }

    /** A simulated system never crashes unless a test says so, and may do without. */
    void requireCommits(boolean commits, Execution execution) {
        if (sink != null && !sink.publishers().isEmpty() && !commits && !execution.isVirtual()) {
            throw new IllegalArgumentException("Publishing events needs commits, or a crash would lose and repeat"
                    + " them. Set kay.commits.enabled=true (builder: commits)");
        }
    }

    void requireUndo(Collection<ActorTypeDefinition<?>> types,
            FailurePolicies policies) {
        for (ActorTypeDefinition<?> type : types) {
            if (sink != null && sink.publishers().contains(type.type())
                    && !policies.undoing().contains(type.name())) {
                throw new IllegalArgumentException(type.name() + " publishes events, but has the failure policy panic,"
                        + " and events need undo. Remove panic from kay.failures (builder: failurePolicy), or annotate "
                        + type.type().getSimpleName() + " with @OnFailure(FailurePolicy.UNDO)");
            }
        }
    }

    /** Marks the partition's type if it publishes, and returns its handlers with their recorder if it has one. */
    Dispatcher record(Partition partition, Dispatcher handlers) {
        if (sink != null && sink.publishers().contains(partition.type().type())) {
            partition.type().markPublisher();
        }
        return Optional.ofNullable(sink)
                .flatMap(events -> events.recorderOf(partition.type().type()))
                .<Dispatcher>map(recorder -> new RecordedCalls(partition.turn(), handlers, recorder))
                .orElse(handlers);
    }
}
