package io.kay.spring.boot.actuate.endpoint;

import static io.kay.spring.boot.actuate.endpoint.EndpointClient.build;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Id;
import io.kay.city.RunningCity;
import io.kay.city.RunningCluster;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

@Slow
@Timeout(600)
class ClusterConditionsTests {

    @Test
    void allDomainsGetOneNowAndOneThatRefusesTheTextIsUnanswered(@TempDir Path directory) throws Exception {
        try (RunningCluster cluster = new RunningCluster(directory, "kay.packages=io.kay.vault",
                "kay.cluster.detection=1m", "management.endpoint.kay.show-values=always")) {
            RunningCity first = cluster.cities().getFirst();
            EndpointClient kay = new EndpointClient(first);
            await().atMost(Duration.ofMinutes(2)).until(() -> kay.json("cluster/system").get("domains").size() == 3);
            Set<Integer> domains = new HashSet<>();
            int safes = 0;
            for (; domains.size() < 3; safes++) {
                domains.add(Id.domain(build(first, "s" + safes, safes).bits()));
            }
            String where = "where=check > now - 1h and door in (open, shut) and (byText%5B's0'%5D = 0 or weight > 0)";
            assertThat(kay.json("types/Safe/find?" + where).get("count").asInt()).isEqualTo(safes);
            assertThat(kay.column("types/Safe/column?" + where).alive()).isEqualTo(safes);

            List<String> texts = new CopyOnWriteArrayList<>();
            cluster.cities().subList(1, 3).forEach(city -> refuseAsAnOlderVersion(city, texts));
            var unanswered = kay.column("types/Safe/column?shared=false&" + where).header().get("unanswered");

            assertThat(unanswered.findValuesAsString("reason")).hasSize(2).allMatch(why -> why.contains("updated"));
            assertThat(texts).hasSize(2).containsOnly(texts.getFirst());
            assertThat(texts.getFirst()).matches("check > 2\\S+Z and door in \\(OPEN, SHUT\\) .*");
        }
    }

    private static void refuseAsAnOlderVersion(RunningCity city, List<String> texts) {
        city.context().getBean(Engine.class).endpoint().calls().serve(DomainService.NAME, request -> {
            texts.add(Json.MAPPER.readTree(request).at("/request/where").asString());
            ProblemDescriptor problem = ProblemDescriptor.of(new IllegalArgumentException("Expected a comparison"));
            return CompletableFuture.completedFuture(Packet.of(new DomainService.Outcome(null, problem)).encode());
        });
    }
}
