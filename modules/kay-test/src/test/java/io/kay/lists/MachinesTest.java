package io.kay.lists;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.link.stream.Domains;
import io.kay.internal.link.stream.Location;
import io.kay.internal.link.stream.Topology;
import io.kay.query.Query;
import io.kay.query.Row;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.Simulation;

/** Four domains, of which two run on each machine. The first one asks. */
@Slow
class MachinesTest {

    private final Simulation simulation = Simulation.inOrder();
    @AutoClose private final CrashingDomains domains =
            new CrashingDomains(simulation, 4, builder -> builder.actorType(Post.class).actorType(Writer.class));
    private final Domains here = new Domains("here");
    private final Domains there = new Domains("there");
    private final List<String> calls = new ArrayList<>();
    private final Query<Post> all = Query.from(engine(0).actors(Post.class));

    MachinesTest() throws IOException {
        IntStream.range(0, 40).forEach(number -> engine(0).actors(Post.class).of(Post.code(number)).write());
        for (int domain = 0; domain < 4; domain++) {
            Domains machine = domain < 2 ? here : there;
            machine.update(new Topology(1, List.of(), IntStream.range(0, 4)
                    .boxed()
                    .collect(Collectors.toMap(each -> each, each -> new Location(each < 2 ? "here" : "there", 0, 0)))));
            machine.add(engine(domain).streams());
            engine(domain).endpoint().calls().connect(new DomainCalls.Carrier() {
                @Override
                public CompletableFuture<byte[]> call(int to, String service, byte[] request, Duration timeout) {
                    calls.add(service + " to " + to);
                    return (to < 2 ? here : there).answer(to, service, request);
                }

                @Override
                public Domains domains() {
                    return machine;
                }
            });
        }
    }

    private Engine engine(int domain) {
        return domains.all().get(domain).engine();
    }

    @Test
    void eachOtherMachineGetsOneCallForAScanAndForALookup() {
        // A query needs more rounds while the last changes are too recent for two clocks to tell, and so does the next.
        IntStream.range(0, 3).forEach(_ -> all.count().join());
        calls.clear();

        assertThat(all.count().join()).isEqualTo(40);
        assertThat(all.where(Post__Fields.TAGS.contains("all")).count().join()).isEqualTo(40);

        assertThat(calls).containsExactly("query-machine/2 to 2", "query-machine/2 to 2");
    }

    @Test
    void aMachineThatHasLostADomainDoesNotAnswerForIt() {
        there.remove(3);

        CompletableFuture<Long> count = all.count();
        run();

        assertThat(count).isNotDone();
        assertThat(calls).contains("query/2 to 3");
    }

    @Test
    void aLookupWaitsForTheCommitOfANeighbour() {
        Row<Post> post = all.in(1).limit(1).list().join().getFirst();
        domains.all().get(1).stallCommits();
        var _ = engine(1).actors(Post.class).run(post.id(), one -> one.review(Id.none(), List.of()));

        CompletableFuture<Long> count = all.where(Post__Fields.TAGS.contains("reviewed")).count();
        run();

        assertThat(count).isNotDone();
        domains.all().get(1).commitOnce();
        assertThat(count.join()).isOne();
    }

    private void run() {
        while (simulation.step()) {
            assertThat(simulation.steps()).isLessThan(1_000_000);
        }
    }
}
