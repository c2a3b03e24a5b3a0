package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.JournalException;
import io.kay.SnapshotSettings;
import io.kay.commits.CommitException;
import io.kay.crash.Account;
import io.kay.crash.Loan;

/** How long a sender waits for its commit, and what it gets then. */
class CommitTimeoutTest {

    @TempDir private Path directory;

    private ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(Account.class)
                .actorType(Loan.class)
                .workers(1)
                .snapshots(SnapshotSettings.in(directory))
                .commits(true);
    }

    private static Duration timeoutOf(ActorSystemBuilder builder) {
        try (Engine system = builder.build()) {
            return system.parts().ingress.gate().timeout();
        }
    }

    @Test
    void aLateCommitNamesItsProperty() {
        Id<Account> account;
        try (Engine system = builder().commitTimeout(Duration.ofMinutes(1)).start()) {
            account = system.spawn(new Account.Open(1, 0));
        }
        try (Engine system = builder().inboxWait(Duration.ofDays(1)).commitTimeout(Duration.ofMillis(20)).start();
                HeldCommits _ = new HeldCommits(system)) {
            assertThatThrownBy(() -> system.send(account, new Account.Note(1))).isInstanceOf(CommitException.class)
                    .isInstanceOf(JournalException.class)
                    .hasMessageContaining("No commit within PT0.02S (kay.commits.timeout)");
        }
    }

    @Test
    void theDefaultIsTheWaitForAnInboxButAtLeastASecond() {
        assertThat(timeoutOf(builder().inboxWait(Duration.ofSeconds(42)))).hasSeconds(42);
        assertThat(timeoutOf(builder().inboxWait(Duration.ZERO))).hasSeconds(1);
    }

    @Test
    void noTimeAtAllIsRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> builder().commitTimeout(Duration.ZERO))
                .withMessage("commitTimeout is PT0S; use more than zero");
    }
}
