package io.kay.benchmarks.lookups;

import java.nio.file.Path;

import org.postgresql.ds.PGSimpleDataSource;

import io.kay.SnapshotSettings;
import io.kay.benchmarks.kay.Kay;
import io.kay.benchmarks.stores.Pod;
import io.kay.engine.ActorSystemBuilder;
import io.kay.jdbc.JdbcStore;
import io.kay.jdbc.JdbcStoreSettings;

/** Where the customers are. What is not set here has its default. */
enum Setup {

    MEMORY("kay"), POSTGRES("PostgreSQL"), ONE_DOMAIN("kay, commits"), EIGHT_DOMAINS("kay, commits, 8 domains");

    final String label;

    Setup(String label) {
        this.label = label;
    }

    /** It ends with this JVM. */
    Directory open(String url, Path directory) throws InterruptedException {
        return switch (this) {
            case MEMORY -> new KayDirectory(inMemory(directory).start(), true);
            case POSTGRES -> new PostgresDirectory(url);
            case ONE_DOMAIN -> {
                PGSimpleDataSource source = new PGSimpleDataSource();
                source.setUrl(url);
                JdbcStore store = JdbcStore.open(source,
                        JdbcStoreSettings.of("customers").domains(1).cache(directory.resolve("cache")));
                yield new KayDirectory(Kay.builder(Customer.class)
                        .snapshots(SnapshotSettings.in(directory))
                        .commits(true)
                        .launcher(it -> it.claimed(store.claim(0, 0)))
                        .start(), false);
            }
            case EIGHT_DOMAINS -> {
                Pod pod = Pod.start(url, "customers", "pod", directory, Customer.class);
                pod.awaitShare(1);
                yield new KayDirectory(pod.front(), false);
            }
        };
    }

    static ActorSystemBuilder inMemory(Path directory) {
        return Kay.builder(Customer.class, PlainCustomer.class)
                .snapshots(SnapshotSettings.in(directory.resolve("state")).keep(1).onShutdown(false));
    }
}
