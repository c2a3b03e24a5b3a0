package io.kay.internal.turn;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.CutProbe;
import io.kay.engine.Engine;
import io.kay.internal.turn.run.Partition;
import io.kay.turn.Account;
import io.kay.turn.Bank;

class PartitionTest {

    /** As a snapshot does, which asks for the next copy as soon as it has one. */
    @Test
    void messagesDoNotWaitUntilEverythingIsCopied() {
        try (Engine system = new ActorSystemBuilder().workers(1)
                .partitions(1)
                .actorType(Account.class)
                .actorType(Bank.class)
                .start()) {
            Id<Account> account = system.spawn(new Account.Open(7));
            Partition partition = CutProbe.partition(system, "Account");

            new Copying(partition).run();

            assertThat(system.ask(account, new Account.Limit()).join()).isEqualTo(7);
            assertThat(system.collect(system.all(Account.class), new Account.Limit(), Collectors.toList()).join())
                    .containsExactly(7);
        }
    }

    private record Copying(Partition partition) implements Runnable {

        @Override
        public void run() {
            partition.mailbox().executeSoon(this, _ -> {});
        }
    }
}
