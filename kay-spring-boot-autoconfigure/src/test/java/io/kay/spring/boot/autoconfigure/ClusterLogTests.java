package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;

import io.kay.cluster.AgreedNumbers;
import io.kay.cluster.ClusterEntry;
import io.kay.cluster.ClusterTable;

class ClusterLogTests {

    private static ClusterTable join(ClusterTable table, String machine) {
        return table.apply(new ClusterEntry.Join(machine, 1, "10.0.0.1", 7400, List.of("city-0"), AgreedNumbers.NONE,
                ClusterEntry.NO_DOMAIN, 0)).table();
    }

    @Test
    void anObstacleIsWarnedOfOnceAndAnOrdinaryStopNever() throws ClassNotFoundException {
        ClusterTable two = join(join(ClusterTable.EMPTY, "city-0"), "city-1");
        ClusterTable left = two.apply(new ClusterEntry.Remove("city-1", 1, true)).table();
        var entry = Class.forName("io.kay.cluster.HostEntry$Blocked").getDeclaredConstructors()[0]; // not public
        ClusterTable blocked =
                left.apply((ClusterEntry) BeanUtils.instantiateClass(entry, 1, 1, "Process 7 has the lock")).table();

        assertThat(ClusterLog.problems(two, left)).isEmpty();
        assertThat(ClusterLog.problems(left, blocked)).containsExactly("Process 7 has the lock");
        assertThat(ClusterLog.problems(blocked, blocked)).isEmpty();
    }

    @Test
    void changesAreToldInWords() {
        ClusterTable one = join(ClusterTable.EMPTY, "city-0");
        ClusterTable two = join(one, "city-1");
        ClusterTable up = two.apply(new ClusterEntry.Up("city-1", 1)).table();
        ClusterTable moving = up.apply(new ClusterEntry.Move(0, 1, "city-1", true)).table();
        ClusterTable removed = moving.apply(new ClusterEntry.Remove("city-0", 1, false)).table();

        assertThat(ClusterLog.changes(one, two)).containsExactly("city-1 joins the cluster", "domain 1 runs on city-1");
        assertThat(ClusterLog.changes(two, up)).containsExactly("city-1 is up");
        assertThat(ClusterLog.changes(up, moving)).containsExactly("domain 0 moves from city-0 to city-1");
        assertThat(ClusterLog.changes(moving, moving.apply(new ClusterEntry.Abort(0, 1)).table()))
                .containsExactly("domain 0 stays on city-0");
        assertThat(ClusterLog.changes(moving, removed)).containsExactly("city-0 no longer belongs to the cluster",
                "domain 0 waits for a machine; it resumes from its last snapshot, and its commits if any");
        assertThat(ClusterLog.changes(removed, removed)).isEmpty();
    }
}
