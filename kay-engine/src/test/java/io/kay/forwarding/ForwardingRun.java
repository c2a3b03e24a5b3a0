package io.kay.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

import io.kay.Id;
import io.kay.engine.ReplicaCheck;
import io.kay.forwarding.Ledger.Book;
import io.kay.forwarding.Ledger.Close;
import io.kay.forwarding.Ledger.Content;
import io.kay.forwarding.Ledger.Enter;
import io.kay.forwarding.Ledger.Open;
import io.kay.forwarding.Ledger.Urge;

/** One seed: entries come in at any domain, while the cluster grows, and domains take snapshots and crash. */
final class ForwardingRun {

    private static final int MOST_DOMAINS = 4;

    private final Ledgers cluster;
    private final long seed;
    private final SplittableRandom random;
    private final Set<Integer> down = new TreeSet<>();
    private final int[] raised = new int[MOST_DOMAINS];

    /** The ids that answers have told. */
    private final Map<String, Id<Ledger>> ids = new HashMap<>();
    private final List<String> contradictions = new ArrayList<>();

    /** By entry, the ledger that must have it in the end. */
    private final Map<Long, String> expected = new TreeMap<>();

    private long entries;

    ForwardingRun(long seed, Ledgers cluster) {
        this.cluster = cluster;
        this.seed = seed;
        this.random = new SplittableRandom(seed);
        cluster.simulation.faults().delay(random.nextInt(2) * 0.05).reorder(random.nextInt(2) * 0.1);
        cluster.simulation.network()
                .faults()
                .disconnect(random.nextInt(2) * 0.1)
                .cut(random.nextInt(2) * 0.01)
                .freeze(random.nextInt(2) * 0.005);
    }

    void run() {
        for (int first = random.nextInt(1, 3); first > 0; first--) {
            cluster.grow();
        }
        int pace = 2 << random.nextInt(5);
        for (int left = random.nextInt(40, 160); left > 0; left--) {
            act(random.nextInt(cluster.size()));
            for (int step = random.nextInt(pace); step > 0 && cluster.simulation.step(); step--) {
                // others act meanwhile
            }
        }
        settle();
        check();
    }

    private void act(int domain) {
        int choice = random.nextInt(100);
        if (down.contains(domain)) {
            resume(domain);
        } else if (choice < 4 && cluster.size() < MOST_DOMAINS && cluster.simulation.steps() > 0) {
            cluster.grow();
        } else if (choice < 8) {
            cluster.get(domain).snapshot().join();
        } else if (choice < 12) {
            crash(domain);
        } else if (choice < 13) {
            IntStream.range(0, cluster.size()).forEach(this::crash);
        } else if (choice < 15) {
            close(domain, name());
        } else if (choice < 35) {
            open(domain, name());
        } else {
            enter(domain, name(), ++entries);
        }
    }

    /** New names keep coming, so that each domain spawns some. */
    private String name() {
        return "L" + (entries / 4 + random.nextInt(6));
    }

    private void crash(int domain) {
        if (down.add(domain)) {
            cluster.crash(domain);
        }
    }

    /** Half of the time the incarnation wrongly stays the same. */
    private void resume(int domain) {
        down.remove(domain);
        raised[domain] += random.nextInt(2);
        cluster.resume(ReplicaCheck.build(cluster.builder(domain, 1 + raised[domain]), seed));
    }

    private void settle() {
        List.copyOf(down).forEach(this::resume);
        cluster.settle();
    }

    /** The next ledger with that name may be born in a later domain. */
    private void close(int domain, String name) {
        settle();
        check();
        if (ids.remove(name) != null) {
            cluster.send(domain, engine -> engine.send(Ledgers.key(name), new Close()));
            expected.values().removeIf(name::equals);
            check();
        }
    }

    private void open(int domain, String name) {
        cluster.send(domain, engine -> {
            var _ = engine.findOrSpawn(new Open(name)).thenAccept(id -> {
                if (!ids.computeIfAbsent(name, _ -> id).equals(id)) {
                    contradictions.add(name + " was " + ids.get(name) + " and is " + id);
                }
            });
        });
    }

    private void enter(int domain, String name, long entry) {
        expected.put(entry, name);
        cluster.send(domain, engine -> {
            switch (ids.containsKey(name) ? random.nextInt(5) : 0) {
                case 0 -> engine.send(new Open(name), new Enter(entry));
                case 1 -> engine.send(Ledgers.key(name), new Enter(entry));
                case 2 -> engine.send(Ledgers.key(name), new Urge(entry));
                case 3 -> engine.send(ids.get(name), new Enter(entry));
                default -> {
                    var _ = engine.ask(Ledgers.key(name), new Book(entry));
                }
            }
        });
    }

    private void check() {
        Map<String, Content> contents = cluster.contents();
        assertThat(contradictions).isEmpty();
        assertThat(contents.keySet()).containsAll(ids.keySet()).containsAll(expected.values());
        assertThat(contents.values().stream().flatMap(content -> content.entries().stream())).doesNotHaveDuplicates();
        ids.forEach((name, id) -> assertThat(contents.get(name).id()).as(name).isEqualTo(id));
        expected.forEach((entry, name) -> assertThat(contents.get(name).entries()).as(name).contains(entry));
    }
}
