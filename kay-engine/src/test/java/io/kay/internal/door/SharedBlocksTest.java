package io.kay.internal.door;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.CutProbe;
import io.kay.engine.Engine;
import io.kay.internal.turn.run.Partition;
import io.kay.message.Block;

/** Calls from outside gather in one block while no worker takes it. The system starts only after the count. */
class SharedBlocksTest {

    private static final int CALLS = 10;

    enum Party {
        SINGLE, COUPLE
    }

    @ActorType
    static class Turnstile {

        @Key private long number;
        private int passed;

        public int pass() {
            return ++passed;
        }

        public void passAs(Party party) {
            passed += party == Party.COUPLE ? 2 : 1;
        }
    }

    @AutoClose private final Engine system = new ActorSystemBuilder().partitions(1).actorType(Turnstile.class).build();
    private final Actors<Turnstile> turnstiles = system.actors(Turnstile.class);

    private int queuedBlocks() {
        Partition partition = CutProbe.partition(system, "Turnstile");
        partition.fetchFromIngress();
        Set<Block> blocks = Collections.newSetFromMap(new IdentityHashMap<>());
        partition.turn().user().walk((block, _) -> {
            blocks.add(block);
            return true;
        });
        return blocks.size();
    }

    @Test
    void sendsThatCarryABirthShareABlock() {
        for (int i = 0; i < CALLS; i++) {
            turnstiles.send(7L, Turnstile::pass);
        }

        assertThat(queuedBlocks()).isOne();
        system.start();
        assertThat(turnstiles.existing(7L).pass()).isEqualTo(CALLS + 1);
    }

    @Test
    void aCallThatCannotBeWrittenLeavesNoBirthInTheBlock() {
        turnstiles.send(1L, Turnstile::pass);
        assertThatIllegalArgumentException().isThrownBy(() -> turnstiles.send(2L, it -> it.passAs(null)));
        turnstiles.send(3L, it -> it.passAs(Party.COUPLE));

        system.start();
        assertThat(turnstiles.existing(1L).pass()).isEqualTo(2);
        assertThat(turnstiles.existing(3L).pass()).isEqualTo(3);
        assertThat(turnstiles.find(2L).join()).isEmpty();
    }

    @Test
    void questionsThatCarryABirthShareABlock() {
        List<CompletableFuture<Integer>> answers = new ArrayList<>();
        for (long key = 0; key < CALLS; key++) {
            answers.add(turnstiles.ask(key, Turnstile::pass));
        }

        assertThat(queuedBlocks()).isOne();
        system.start();
        assertThat(answers).map(CompletableFuture::join).containsOnly(1);
    }
}
