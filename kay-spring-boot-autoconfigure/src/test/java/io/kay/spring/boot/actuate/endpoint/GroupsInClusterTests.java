package io.kay.spring.boot.actuate.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

/** What pods of different versions say to each other about repairs. */
class GroupsInClusterTests {

    @Test
    void aPodWithoutGroupsIsNamedAndOneWithMoreFieldsIsUnderstood() {
        GroupsDescriptor merged = GroupsInCluster.merge(new DomainsDescriptor(
                List.of(Map.of("domain", 0, "machine", "new", "groups", List.of(), "notGrouped", 7, "unanswered",
                        List.of(Map.of("domain", 0, "reason", "busy")), "later", true)),
                List.of(new DomainsDescriptor.Unanswered(1, "old", "There is nothing at this path; try types"))), 10);

        assertThat(merged.notGrouped()).isEqualTo(7);
        assertThat(merged.unanswered()).map(one -> one.machine() + ": " + one.reason())
                .containsExactly("new: busy",
                        "old: Its machine runs a version of kay without groups. Repair its failures one by one");
    }

    @Test
    void theChangeOfAnOlderPodIsNotLoggedYet() {
        assertThat(Json.MAPPER.readValue("""
                {"domain":1, "path":["panics"], "action":"skip-message", "principal":"ada"}""", ChangeRequest.class)
                .logged()).isNull();
    }
}
