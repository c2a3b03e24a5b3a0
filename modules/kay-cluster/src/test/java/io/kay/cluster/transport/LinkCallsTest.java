package io.kay.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.kay.internal.link.DomainCallException;

/** Calls between domains, with real sockets. */
@Timeout(300)
class LinkCallsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final TestMachine one = TestMachine.plain("m1", 1);
    private final TestMachine two = TestMachine.plain("m2", 2);

    @AfterEach
    void close() {
        one.close();
        two.close();
    }

    private CompletableFuture<byte[]> call(int domain, String service, byte... request) {
        return one.domain.calls().call(domain, service, request, PATIENCE);
    }

    private static String failure(CompletableFuture<byte[]> call) {
        DomainCallException failure = (DomainCallException) catchThrowable(call::join).getCause();
        return failure.reason() + " " + failure.getMessage();
    }

    @Test
    void callsOfAnySizeWaitForTheirDomainAndGetTheirOwnResponse() {
        one.domain.calls().serve("echo", CompletableFuture::completedFuture);
        two.domain.calls().serve("echo", CompletableFuture::completedFuture);
        Map<CompletableFuture<byte[]>, byte[]> calls = new HashMap<>();
        for (int size : new int[] {0, 1, CallPiece.MOST_BYTES, CallPiece.MOST_BYTES + 1, 3 << 20}) {
            byte[] request = new byte[size];
            new Random(size).nextBytes(request);
            calls.put(call(1, "echo", request), request);
            calls.put(call(2, "echo", request), request);
        }

        TestMachine.connect(one, two);

        calls.forEach((response, request) -> assertThat(response.join()).isEqualTo(request));
    }

    @Test
    void aCancelledCallIsNotTriedAgain() {
        List<Byte> served = new CopyOnWriteArrayList<>();
        one.domain.calls().serve("note", request -> {
            served.add(request[0]);
            return CompletableFuture.completedFuture(request);
        });
        call(1, "note", (byte) 1).cancel(false);
        CompletableFuture<byte[]> wanted = call(1, "note", (byte) 2);

        TestMachine.connect(one, two);

        wanted.join();
        assertThat(served).containsExactly((byte) 2);
    }

    @Test
    void aFailureNamesTheMachineAndKeepsItsTextThere() {
        two.domain.calls().serve("broken", _ -> {
            throw new IllegalStateException("secret");
        });
        TestMachine.connect(one, two);

        assertThat(failure(call(2, "broken")))
                .isEqualTo("FAILED m2 failed with a java.lang.IllegalStateException; see its log");
        assertThat(failure(call(2, "other"))).startsWith("UNSUPPORTED m2 does not offer other");
        assertThat(failure(one.domain.calls().call(7, "other", new byte[0], Duration.ofMillis(1))))
                .startsWith("UNREACHABLE Domain 7");
    }

    @Test
    void aCallEndsWithItsTimeOrItsConnection() {
        CompletableFuture<byte[]> seen = new CompletableFuture<>();
        two.domain.calls().serve("silent", request -> {
            seen.complete(request);
            return new CompletableFuture<>();
        });
        TestMachine.connect(one, two);
        CompletableFuture<byte[]> open = call(2, "silent");
        seen.join();

        assertThat(failure(one.domain.calls().call(2, "silent", new byte[0], Duration.ofMillis(1))))
                .startsWith("FAILED m2 did not answer within 1 ms");
        two.links.close();
        assertThat(failure(open)).startsWith("FAILED The link to m2 broke");
    }
}
