package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

/** What pods say to each other about repairs. */
class GroupsInClusterTests {

    @Test
    void aPodThatGivesNoGroupsIsNamedWithItsReason() {
        GroupsDescriptor merged = GroupsInCluster.merge(new DomainsDescriptor(
                List.of(Map.of("domain", 0, "machine", "a", "groups", List.of(), "notGrouped", 7, "unanswered",
                        List.of(Map.of("domain", 0, "reason", "busy")))),
                List.of(new DomainsDescriptor.Unanswered(1, "b", "away"))), 10);

        assertThat(merged.notGrouped()).isEqualTo(7);
        assertThat(merged.unanswered()).map(one -> one.machine() + ": " + one.reason())
                .containsExactly("a: busy", "b: away");
    }
}
