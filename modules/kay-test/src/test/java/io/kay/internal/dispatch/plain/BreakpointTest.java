package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.VirtualMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actors;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.query.Query;
import io.kay.transaction.Transactions;

/** Calls wait for a handler as long as a debugger is attached, and only then. */
@Slow
@Timeout(180)
@Promise(page = "docs/troubleshooting.md#debug-a-handler",
        value = "Calls, queries and transactions wait under a debugger")
class BreakpointTest {

    private static final Duration TIMEOUT = Duration.ofMillis(200);
    private static final int ATTACHED = 1;
    private static final int DETACHED = 0;

    /** Holds the handler as a breakpoint does that suspends only its thread. */
    private static volatile CountDownLatch resumed = new CountDownLatch(0);
    private static volatile CompletableFuture<Boolean> reached = new CompletableFuture<>();

    @ActorType
    static class Till {
        private World world;
        @Key private int number;
        private int sum;

        public int add() {
            reached.complete(true);
            try {
                resumed.await();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            return ++sum;
        }

        public int pass() { return world.of(Till.class, 9).add(); }
    }

    /** Makes calls of each kind for each byte of its input, and prints how many have succeeded. */
    static void main(String[] arguments) throws IOException {
        try (Engine system = new ActorSystemBuilder().actorType(Till.class)
                .workers(1)
                .failurePolicy(FailurePolicy.UNDO)
                .snapshots(SnapshotSettings.in(Path.of(arguments[0])))
                .commits(true)
                .askTimeout(TIMEOUT)
                .inboxWait(TIMEOUT)
                .start(); var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Actors<Till> tills = system.actors(Till.class);
            List<Supplier<Object>> calls = List.of(() -> tills.of(1).add(), () -> tills.of(2).pass(),
                    () -> Transactions.of(system).get(() -> tills.of(3).add() + tills.of(4).add()), () -> {
                        reached.join(); // from now on, a handler holds up the commit
                        tills.send(5, Till::add);
                        return "sent";
                    }, () -> {
                        reached.join();
                        return Query.from(tills).within(TIMEOUT).count().join();
                    });
            for (int state = System.in.read(); state >= 0; state = System.in.read()) {
                reached = new CompletableFuture<>();
                resumed = new CountDownLatch(1);
                var results = calls.stream()
                        .map(call -> CompletableFuture.supplyAsync(call, threads).handle((value, _) -> value != null))
                        .toList();
                var failed = CompletableFuture.allOf(results.toArray(CompletableFuture[]::new));
                if (state == ATTACHED) { // no event says that a call has outlived its timeout
                    failed.completeOnTimeout(null, 8 * TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                }
                failed.join();
                resumed.countDown();
                System.out.println("succeeded " + results.stream().map(CompletableFuture::join).toList());
            }
        }
    }

    @Test
    void noCallTimesOutWhileADebuggerIsAttached(@TempDir Path data) throws Exception {
        Process program = Jvm.quick("-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0")
                .main(BreakpointTest.class, data.toString())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = program.inputReader()) {
            var connector = Bootstrap.virtualMachineManager()
                    .attachingConnectors()
                    .stream()
                    .filter(each -> each.transport().name().equals("dt_socket"))
                    .findFirst()
                    .orElseThrow();
            var arguments = connector.defaultArguments();
            arguments.get("hostname").setValue("127.0.0.1");
            arguments.get("port").setValue(after("Listening for transport dt_socket at address: ", output));
            VirtualMachine debugger = connector.attach(arguments);

            assertThat(round(program, output, ATTACHED)).isEqualTo("[true, true, true, true, true]");

            debugger.dispose();
            assertThat(round(program, output, DETACHED)).isEqualTo("[false, false, false, false, false]");
        } finally {
            program.destroyForcibly().waitFor();
        }
    }

    private static String round(Process program, BufferedReader output, int state) throws IOException {
        program.getOutputStream().write(state);
        program.getOutputStream().flush();
        return after("succeeded ", output);
    }

    private static String after(String start, BufferedReader output) {
        return output.lines()
                .filter(line -> line.startsWith(start))
                .findFirst()
                .orElseThrow()
                .substring(start.length());
    }
}
