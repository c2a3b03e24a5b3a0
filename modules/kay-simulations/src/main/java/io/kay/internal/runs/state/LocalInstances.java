package io.kay.internal.runs.state;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.kay.Id;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.ResumeAction;
import io.kay.internal.door.Entry;
import io.kay.internal.door.Policy;
import io.kay.internal.engine.DomainParts;
import io.kay.internal.guard.UserCode;
import io.kay.internal.route.FreeIds;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.runs.state.PartitionWork.Unborn;
import io.kay.internal.step.StepHost;
import io.kay.internal.storage.parking.ParkingLot;
import io.kay.internal.timer.TimerCensus;
import io.kay.internal.turn.Bytes;
import io.kay.internal.turn.run.Partition;

/** Carries out requests in one domain, by tasks for the owners of its partitions. Any thread; nothing blocks. */
final class LocalInstances {

    private static final Duration ARRIVAL_CHECK = Duration.ofMillis(1);
    /** After so many checks the domain reports that it is not idle, so that no look outlives its driver. */
    private static final int ARRIVAL_CHECKS = 200;

    private final DomainParts domain;
    private final StepHost host;
    private final Registry registry;
    /** Tells this start of the domain from others, whose counters began at zero too. */
    private final long start = ThreadLocalRandom.current().nextLong();

    private enum Access {
        /** It also gets its turn in the middle of a long broadcast. */
        LOOK, READ, WRITE
    }

    LocalInstances(DomainParts domain) {
        this.domain = domain;
        this.host = domain.host();
        this.registry = host.ingress().routing().registry();
    }

    CompletableFuture<byte[]> answer(Request request) {
        List<RegisteredType<?>> types = request.types().stream().<RegisteredType<?>>map(this::type).toList();
        return switch (request.kind()) {
            case COUNT -> sum(inEach(types, Access.READ, partition -> (long) partition.store().count()))
                    .thenApply(Response::ofNumber);
            case HOMES -> CompletableFuture.completedFuture(Response.ofNumber(registry.homes().all().hashCode()));
            case LOOK -> look(types).thenApply(Activity::toBytes);
            case REMOVE -> committed(remove(types));
            case READ -> read(types.getFirst(), codec(types.getFirst(), request), Cursor.of(request.content()));
            case CREATE -> committed(create(types.getFirst(), codec(types.getFirst(), request), request.content()));
        };
    }

    private RegisteredType<?> type(String name) {
        return registry.types()
                .stream()
                .filter(type -> type.name().equals(name))
                .findFirst()
                .orElseThrow(() -> otherVersion(name));
    }

    private InstanceCodec codec(RegisteredType<?> type, Request request) {
        InstanceCodec codec = new InstanceCodec(type.definition());
        if (codec.digest() != request.shape()) {
            throw otherVersion(type.name());
        }
        return codec;
    }

    private IllegalStateException otherVersion(String type) {
        return new IllegalStateException("Domain " + domain.domain() + " lacks " + type
                + " or has another version of it; start the same program on all machines");
    }

    // Looking

    /** A message that has failed is under way until the parking lot has it. */
    private CompletableFuture<Activity> look(List<RegisteredType<?>> types) {
        List<RegisteredType<?>> withLot = registry.types()
                .stream()
                .filter(type -> types.contains(type) || type.type() == ParkingLot.TYPE.type())
                .toList();
        return inEach(withLot, Access.LOOK, PartitionWork::look).thenCompose(each -> {
            CompletableFuture<Boolean> arrived = new CompletableFuture<>();
            completeOnArrival(arrived, domain.arrival(), ARRIVAL_CHECKS);
            return arrived.thenApply(all -> each.stream().reduce(new Activity(all, start), Activity::and));
        });
    }

    private void completeOnArrival(CompletableFuture<Boolean> result, BooleanSupplier arrival, int checks) {
        boolean arrived = arrival.getAsBoolean();
        if (arrived || checks == 0) {
            result.complete(arrived);
        } else {
            host.timers()
                    .after(ARRIVAL_CHECK,
                            () -> host.callbacks().run(() -> completeOnArrival(result, arrival, checks - 1)));
        }
    }

    private CompletableFuture<byte[]> read(RegisteredType<?> type, InstanceCodec codec, Cursor from) {
        if (from.equals(Cursor.START)) {
            requireNoPanic(List.of(type), _ -> true);
            requireNoTimers(type);
        }
        Page page = new Page();
        return in(type.mailboxes().get(from.partition()), Access.READ,
                partition -> PartitionWork.read(partition, codec, from, page)).thenApply(next -> Bytes.of(out -> {
                    out.write(next.toBytes());
                    out.write(page.take());
                }));
    }

    private void requireNoTimers(RegisteredType<?> type) {
        for (TimerCensus.Group timers : TimerCensus.of(host.timers()).keySet()) {
            if (List.of(registry.types(Id.bits(Id.HERE, timers.type(), Id.ALL_SLOTS, 0))).contains(type)) {
                throw new IllegalStateException("A timer is set to send "
                        + registry.messages().of(timers.tag()).codec().type().getSimpleName() + " to " + type.name()
                        + ", which a checkpoint would lose; count ticks in a field instead, or run without checkpoints");
            }
        }
    }

    private void requireNoPanic(List<RegisteredType<?>> types, Predicate<Panic> which) {
        for (Panic panic : host.panics().all()) {
            if (which.test(panic) && types.stream()
                    .anyMatch(type -> panic.scope() == PanicScope.SYSTEM || type.name().equals(panic.type()))) {
                throw new PanickedException(panic);
            }
        }
    }

    // Changing

    /** The panics come last, as a broadcast that resumes would otherwise fail again at each instance. */
    private CompletableFuture<Long> remove(List<RegisteredType<?>> types) {
        host.ingress().durability().requireWritable();
        return sum(inEach(types, Access.WRITE, PartitionWork::remove)).thenCompose(
                removed -> removed > 0 ? CompletableFuture.completedFuture(removed) : resolvePanics(types));
    }

    /** Fails if the panic of another type holds up messages to these. */
    private CompletableFuture<Long> resolvePanics(List<RegisteredType<?>> types) {
        Predicate<Panic> isOwn = panic -> types.stream().anyMatch(type -> type.name().equals(panic.type()));
        requireNoPanic(types, isOwn.negate());
        return domain.resolver()
                .resume(isOwn, ResumeAction.SKIP_MESSAGE)
                .thenApplyAsync(Function.identity(), host.callbacks()::run);
    }

    private CompletableFuture<Long> create(RegisteredType<?> type, InstanceCodec codec, byte[] page) {
        host.ingress().durability().requireWritable();
        List<List<Unborn>> byPartition = Stream.<List<Unborn>>generate(ArrayList::new)
                .limit(type.mailboxes().size())
                .toList();
        for (Unborn instance : withIds(type, Page.instances(page))) {
            byPartition.get(partition(type, instance.id())).add(instance);
        }
        return sum(inEach(List.of(type), Access.WRITE,
                partition -> PartitionWork.create(partition, codec, byPartition.get(partition.mailbox().index()))));
    }

    private static int partition(RegisteredType<?> type, long id) {
        return Id.slot(id) & (type.mailboxes().size() - 1);
    }

    /** A key decides the partition. Neighbours without keys get ids of one partition, so that they stay together. */
    private List<Unborn> withIds(RegisteredType<?> type, List<ByteBuffer> instances) {
        List<Long> ids = new ArrayList<>();
        boolean keyed = type.keyFormat() != null;
        try (Entry entry = host.ingress().admit(Policy.LOOKUP)) {
            FreeIds free = entry.outbox().ids();
            for (ByteBuffer instance : instances) {
                ids.add((keyed ? free.of(type, KeyFormat.hash(InstanceCodec.key(instance))) : free.of(type)).next());
            }
        }
        if (!keyed) {
            int mask = type.mailboxes().size() - 1;
            ids.sort(Comparator.comparingInt(id -> Id.slot(id) & mask));
        }
        List<Unborn> unborn = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            unborn.add(new Unborn(ids.get(i), instances.get(i)));
        }
        return unborn;
    }

    private CompletableFuture<byte[]> committed(CompletableFuture<Long> changes) {
        return changes.thenCompose(host.results()::committed).thenApply(Response::ofNumber);
    }

    // Tasks

    private static CompletableFuture<Long> sum(CompletableFuture<List<Long>> numbers) {
        return numbers.thenApply(each -> each.stream().mapToLong(Long::longValue).sum());
    }

    private <T> CompletableFuture<List<T>> inEach(List<RegisteredType<?>> types, Access access,
            Function<Partition, T> work) {
        List<CompletableFuture<T>> results = types.stream()
                .flatMap(type -> registry.mailboxesOf(registry.here(type.type()).bits()).stream())
                .map(mailbox -> in(mailbox, access, work))
                .toList();
        return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> results.stream().map(CompletableFuture::join).toList());
    }

    /**
     * Has the owner of a partition do some work. The result comes after the turn, which publishes the new counts, and
     * on another thread, as a worker must not wait for a link.
     */
    private <T> CompletableFuture<T> in(Mailbox mailbox, Access access, Function<Partition, T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Partition partition = host.partitions().of(mailbox);
        Runnable task = () -> {
            UserCode.Outcome<T> outcome = UserCode.call(() -> work.apply(partition));
            if (access == Access.WRITE) {
                partition.turn().watermark().raiseAll();
            }
            partition.turn()
                    .completions()
                    .afterTurn(() -> host.callbacks().run(() -> UserCode.complete(result, outcome)));
        };
        if (access == Access.LOOK) {
            mailbox.executeSoon(task, result::completeExceptionally);
        } else {
            mailbox.execute(task, result::completeExceptionally, access == Access.READ);
        }
        return result;
    }
}
