package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.kay.cluster.transport.Network;
import io.kay.cluster.transport.Network.Topic;

/** Machine a calls machine b, over a network that delivers each message twice. */
class RemoteCallsTests {

    private final Map<String, BiConsumer<Network.Node, byte[]>> receivers = new HashMap<>();
    private final RemoteCalls a = machine("a", Runnable::run, request -> request);

    private RemoteCalls machine(String name, Executor executor, UnaryOperator<byte[]> server) {
        return new RemoteCalls(name, new Network() {

            @Override
            public void listen(Topic topic, BiConsumer<Node, byte[]> receiver) {
                receivers.put(name, receiver);
            }

            @Override
            public void send(String machine, Topic topic, byte[] message) {
                receivers.get(machine).accept(new Node(name, 1), message);
                receivers.get(machine).accept(new Node(name, 1), message);
            }

            @Override
            public Set<Node> reachable() {
                return receivers.keySet().stream().map(one -> new Node(one, 1)).collect(Collectors.toSet());
            }
        }, executor, server);
    }

    private CompletableFuture<byte[]> call(int request) {
        return a.call("b", new byte[] {(byte) request}, Duration.ofHours(1));
    }

    @Test
    void requestsAreServedByTheExecutorAndAnsweredInAnyOrder() {
        List<Runnable> tasks = new ArrayList<>();
        machine("b", tasks::add, request -> new byte[request[0]]);
        CompletableFuture<byte[]> one = call(1);
        CompletableFuture<byte[]> two = call(2);
        assertThat(one).isNotDone();

        tasks.reversed().forEach(Runnable::run);

        assertThat(one.join()).hasSize(1);
        assertThat(two.join()).hasSize(2);
    }

    @Test
    void aMachineThatIsAbsentSilentOrBusyIsNamed() {
        assertThatThrownBy(call(0)::join).hasMessageContaining("b is not connected with a");

        machine("b", _ -> {}, request -> request);
        assertThatThrownBy(a.call("b", new byte[0], Duration.ofMillis(1))::join)
                .hasCauseInstanceOf(KayEndpointException.class)
                .hasMessageContaining("b did not answer within 1 ms");

        machine("b", _ -> {
            throw new RejectedExecutionException();
        }, request -> request);
        assertThatThrownBy(call(0)::join).hasMessageContaining("b is busy");
    }

    @Test
    void aResponseAboveTheLimitIsNotSent() {
        machine("b", Runnable::run, request -> new byte[RemoteCalls.MAX_BYTES + request[0]]);

        assertThat(call(0).join()).hasSize(RemoteCalls.MAX_BYTES);
        assertThatThrownBy(call(1)::join).hasMessageContaining("The answer of b has 1048577 bytes");
    }

    @Test
    void theTextOfAFailureStaysOnItsMachine() {
        machine("b", Runnable::run, _ -> {
            throw new IllegalStateException("secret");
        });

        assertThatThrownBy(call(0)::join).cause()
                .hasMessage("b failed with a java.lang.IllegalStateException; see its log");
    }
}
