package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.PanickedException;
import io.kay.engine.Voter.Count;
import io.kay.engine.Voter.Register;
import io.kay.failure.FailurePolicy;
import io.kay.link.DomainIdentity;

/** Two domains with two partitions each merge their answers. */
class MergingQuestionTest {

    private static final int VOTERS = 50;
    private static final int PARTITIONS = 2;
    private static final Count ALL = new Count(Long.MAX_VALUE);

    private final List<Engine> domains = List.of(domain(0), domain(1));
    private final Wire wire = new Wire(domains.toArray(Engine[]::new));

    private static Engine domain(int number) {
        return new ActorSystemBuilder().domain(new DomainIdentity(number, 1, number, Map.of()))
                .failurePolicy(FailurePolicy.PANIC)
                .actorType(Voter.class)
                .workers(PARTITIONS)
                .partitions(PARTITIONS)
                .askTimeout(Duration.ofMinutes(1))
                .start();
    }

    @AfterEach
    void stop() {
        domains.forEach(Engine::close);
        wire.close();
    }

    private List<Id<Voter>> register(int domain) {
        List<Id<Voter>> voters =
                IntStream.range(0, VOTERS).mapToObj(votes -> domains.get(domain).spawn(new Register(votes))).toList();
        voters.forEach(voter -> domains.get(domain).ask(voter, ALL).join());
        return voters;
    }

    @Test
    void aCollectorGetsOneAnswerOfEachPartition() {
        register(0);
        register(1);
        int merges = Voter.MERGES.get();
        Engine system = domains.getFirst();

        List<Long> answers = system.collect(system.all(Voter.class), ALL, Collectors.<Long>toList()).join();

        assertThat(answers).hasSize(2 * PARTITIONS);
        assertThat(answers.stream().mapToLong(votes -> votes).sum()).isEqualTo(VOTERS * (VOTERS - 1L));
        assertThat(Voter.MERGES.get() - merges).isEqualTo(2 * (VOTERS - PARTITIONS));
    }

    @Test
    void aPartitionWithoutInstancesAnswersNothing() {
        Engine system = domains.getFirst();

        assertThat(system.collect(system.all(Voter.class), ALL, Collectors.reducing(ALL::merge)).join()).isEmpty();
    }

    @Test
    void whatMergingThrowsIsAPanicOfTheHandlerBefore() {
        register(1);
        Engine system = domains.getFirst();

        assertThatThrownBy(() -> system.collect(system.all(Voter.class), new Count(100), Collectors.counting()).join())
                .hasCauseInstanceOf(PanickedException.class);
        assertThat(domains.get(1).inspector().panics()).isNotEmpty()
                .allSatisfy(panic -> assertThat(panic.cause()).hasMessage("more than 100"));
    }
}
