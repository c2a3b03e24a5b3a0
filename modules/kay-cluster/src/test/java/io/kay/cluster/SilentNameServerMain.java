package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Certificates;
import io.kay.link.LinkView;

/** Two machines with host names and TLS. Once they are linked, the {@link MockNameServer} stops answering. */
final class SilentNameServerMain {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private SilentNameServerMain() {}

    /** Directory, key store, port, and dns or seeds. */
    public static void main(String[] args) throws IOException {
        Security.setProperty("networkaddress.cache.ttl", "0");
        try (ClusteredSystem a = start("a", args)) {
            try (ClusteredSystem b = start("b", args)) {
                await().atMost(TIMEOUT).until(() -> b.links().stream().anyMatch(LinkView::connected));
                assertThatThrownBy(() -> start("unknown", args)).hasMessageContaining("unknown.test");
                MockNameServer.silent = true;
                await().atMost(TIMEOUT).until(MockNameServer.SILENCE::hasQueuedThreads);

                assertThatThrownBy(() -> b.cluster().move(99, "a")).hasMessageContaining("Domain 99 does not exist");
            }
            await().atMost(TIMEOUT).until(() -> a.cluster().machines().size() == 1);
        }
        assertThat(MockNameServer.CALLERS).containsOnly("main", "kay-cluster-discovery", "kay-links-look-up");
    }

    private static ClusteredSystem start(String name, String[] args) throws IOException {
        SSLContext context = Certificates.context(Path.of(args[1]));
        int port = Integer.parseInt(args[2]);
        Discovery discovery = args[3].equals("dns") ? new Discovery.Dns("all.test")
                : Discovery.seeds(List.of("a.test:" + (port + 1)));
        ClusterSettings settings =
                ClusterSettings.of(name, List.of("a"), name + ".test", port, discovery, Path.of(args[0], name))
                        .times(TIMEOUT, Duration.ofSeconds(40), ClusterSettings.PATIENCE)
                        .tls(() -> context);
        ClusteredSystem system = ClusteredSystem.join(settings, builder().actorTypes(), List.of(), Optional.empty(),
                TIMEOUT, (identity, _) -> builder().domain(identity).build());
        system.start();
        return system;
    }

    private static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(Ledger.class).workers(1);
    }
}
