package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.kay.ActorSystem;
import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;

/** An application of passbooks with commits, and a client that remembers what it was acknowledged. One thread. */
final class Passbooks {

    /** Longer than any test. */
    static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final int NEW_IN_A_ROUND = 12;

    private final Map<String, Id<Passbook>> ids = new TreeMap<>();
    private final Map<String, List<Long>> acknowledged = new TreeMap<>();
    private int opened;
    private long paid;

    static ActorSystemBuilder builder(Path directory) {
        return new ActorSystemBuilder().workers(1)
                .askTimeout(TIMEOUT)
                .inboxWait(TIMEOUT)
                .actorType(Passbook.class)
                .snapshots(SnapshotSettings.in(directory))
                .failurePolicy(FailurePolicy.PANIC)
                .commits(true);
    }

    static ClusteredSystem start(ClusterSettings settings, Path directory, String acceptLoss) {
        ClusteredSystem machine = ClusteredSystem.join(settings, builder(directory).actorTypes(), List.of(),
                Optional.of(directory), TIMEOUT,
                (identity, folder) -> builder(folder.orElseThrow()).domain(identity).build(), acceptLoss);
        machine.start();
        return machine;
    }

    static List<Passbook.Entries> readAll(ActorSystem system) {
        return answer(() -> system.collect(system.all(Passbook.class), new Passbook.Read(),
                Collectors.<Passbook.Entries>toList()));
    }

    /** Asks again if the system hears only now that a domain has moved or ended. */
    static <T> T answer(Supplier<CompletableFuture<T>> question) {
        return await().atMost(TIMEOUT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsMatching(failure -> failure.getCause() instanceof DomainLostException)
                .until(() -> question.get().join(), _ -> true);
    }

    /** Opens more passbooks and pays into all. Each must have its id, no second instance, and each deposit once. */
    void payAndAudit(ActorSystem system) {
        for (int i = 0; i < NEW_IN_A_ROUND; i++) {
            acknowledged.put("book " + opened++, new ArrayList<>());
        }
        acknowledged.forEach((name, deposits) -> {
            Id<Passbook> id = answer(() -> system.findOrSpawn(new Passbook.Open(name)));
            assertThat(id).as(name).isEqualTo(ids.computeIfAbsent(name, _ -> id));
            system.send(id, new Passbook.Pay(++paid));
            deposits.add(paid);
        });
        assertThat(readAll(system)).containsExactlyInAnyOrderElementsOf(acknowledged.entrySet()
                .stream()
                .map(book -> new Passbook.Entries(book.getKey(), book.getValue()))
                .toList());
    }

    /** As {@link #payAndAudit}, with a single system that then stops. */
    void runAlone(ActorSystemBuilder builder) {
        try (Engine system = builder.start()) {
            payAndAudit(system);
        }
    }

    /** The passbooks of a domain are gone. Their names will get new ones. */
    void lose(int domain) {
        assertThat(ids.values().removeIf(id -> Id.domain(id.bits()) == domain)).as("it had passbooks").isTrue();
        acknowledged.replaceAll((name, deposits) -> ids.containsKey(name) ? deposits : new ArrayList<>());
    }
}
