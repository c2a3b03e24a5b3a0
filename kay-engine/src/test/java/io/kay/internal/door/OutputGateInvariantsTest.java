package io.kay.internal.door;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.KayException;
import io.kay.internal.commit.Commits;
import io.kay.internal.worker.Workers;

/** The gate alone, driven as a committer does, and as a faulty one would. */
class OutputGateInvariantsTest {

    /** The gate only reads the time from it, which stands still. */
    private final IngressExecution execution = (IngressExecution) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {IngressExecution.class}, (_, _, _) -> 0L);
    private final Commits commits = new Commits();
    private final OutputGate gate = new OutputGate(commits, execution, new Workers(), Duration.ofMinutes(1));
    private final List<String> released = new ArrayList<>();

    private void hold(long commit, String name) {
        var _ = gate.hold(commit, new OutputGate.Output() {
            @Override
            public void release() {
                released.add(name);
            }

            @Override
            public void fail(KayException reason) {
                throw reason;
            }
        });
    }

    @Test
    void outputsLeaveCommitByCommitInTheOrderInWhichTheyCame() {
        hold(1, "first");
        commits.endCut(1);
        hold(2, "later");
        hold(1, "second");
        commits.endCut(2);
        assertThat(released).isEmpty();

        commits.becameDurable(1);
        assertThat(released).containsExactly("first", "second");
        commits.becameDurable(2);
        assertThat(released).containsExactly("first", "second", "later");
        assertThat(gate.isIdle()).isTrue();
    }

    @Test
    void aCommitThatIsNotDurableReleasesNothing() {
        hold(1, "early");

        assertThatThrownBy(() -> gate.durable(1)).hasMessageContaining("above the durable commit");
        assertThat(released).isEmpty();
    }

    @Test
    void commitsOutOfOrderAreNoticed() {
        commits.endCut(1);
        commits.becameDurable(1);
        commits.endCut(2);
        commits.becameDurable(2);

        assertThatThrownBy(() -> gate.durable(1)).hasMessageContaining("in their order");
    }

    @Test
    void anOutputThatWaitsForACommitYetToOpenIsNoticed() {
        assertThatThrownBy(() -> hold(2, "lost")).hasMessageContaining("the open commit or an earlier one");
    }
}
