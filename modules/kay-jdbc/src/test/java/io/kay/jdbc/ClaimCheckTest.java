package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Slow;
import io.kay.internal.door.Lease;
import io.kay.remote.ClaimedDomain;

/** These claims have no writer, whose own check each second might notice a change first. */
@Slow
class ClaimCheckTest extends StoreFixture {

    private final ClaimCheck check = new ClaimCheck();
    private Session session;
    private List<Backlog> claims;

    @BeforeEach
    void claimTwoOfThreeDomains() {
        JdbcStore store = store(database, settings().domains(3));
        store.claim(1, 1).confirm();
        session = closing(store.session("test"));
        claims = List.of(claim(0), claim(2));
        assertThat(passes(true)).isTrue();
    }

    private Backlog claim(int domain) {
        return new Backlog(session.call("No claim", sql -> sql.transaction(_ -> Ownership.take(sql, domain, 1))),
                new Lease(Lease.Clocks.SYSTEM, false, false));
    }

    private boolean passes(boolean full) {
        List<Backlog.Step> steps = claims.stream().map(Backlog::next).toList();
        return session.call("No check", sql -> check.pass(sql, claims.getFirst().server(), steps, full));
    }

    @Test
    void aReadNoticesATakeover() {
        assertThat(passes(false)).isTrue();

        var _ = claim(2);

        assertThat(passes(false)).isFalse();
    }

    /** A pod closes the claims of its domains first when the cluster has removed it. */
    @Test
    void aClaimThatWasGivenUpDoesNotBlameAClosedStore() {
        JdbcStore store = store(database, settings().domains(3));
        ClaimedDomain givenUp = store.claim(0, 1);
        ClaimedDomain kept = store.claim(2, 1);

        givenUp.close();
        store.close();

        assertThatThrownBy(givenUp::confirm).hasMessageStartingWith("This process has given up domain 0");
        assertThatThrownBy(kept::confirm).hasMessageStartingWith("The store of domain 2 is closed");
    }

    /** A restore writes all rows anew, also those that it leaves equal. */
    @ParameterizedTest
    @ValueSource(strings = {"delete from kay_log where domain = 2", "update kay_store set version = version"})
    void aReadNoticesARestore(String loss) {
        sql("update kay_domain set granted = granted; " + loss);

        assertThat(passes(false)).isFalse();
    }

    @Test
    void aRowThatWasWrittenAgainWithoutALossPassesTheFullCheck() {
        sql("update kay_domain set granted = granted");

        assertThat(passes(false)).isTrue();
    }

    @Test
    void onlyAReadLeavesTheLogUnread() {
        sql("delete from kay_log where domain = 2");

        assertThat(passes(false)).isTrue();
        assertThat(passes(true)).isFalse();
        var _ = claims.getLast().requestCheck();
        assertThat(passes(false)).isFalse();
    }
}
