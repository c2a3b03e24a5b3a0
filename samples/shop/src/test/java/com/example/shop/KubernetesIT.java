package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;

import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the Dockerfile and the manifests under a real kubelet, while customers buy through the Service. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@Timeout(3600)
class KubernetesIT {

    private record Pod(String name, String address, String image, String container, boolean ready, int restarts) {

        static Pod of(JsonNode json) {
            JsonNode status = json.at("/status/containerStatuses/0");
            return new Pod(json.at("/metadata/name").asString(), json.at("/status/podIP").asString(""),
                    json.at("/spec/containers/0/image").asString(),
                    status.path("containerID").asString("").replace("containerd://", ""),
                    status.path("ready").asBoolean(false), status.path("restartCount").asInt(0));
        }
    }

    private static final ConditionFactory PROBING =
            EVENTUALLY.atMost(Duration.ofMinutes(6)).pollInterval(Duration.ofSeconds(2));

    @RegisterExtension private final Faults faults = new Faults();
    private KubernetesNode node;
    private Trade trade;

    @Test
    void nothingAcknowledgedIsLostAndNoPlannedChangeFailsARequest(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder) throws Throwable {
        KubernetesNode.assumeItCanRun();
        node = new KubernetesNode(folder);
        try (var _ = node) {
            node.start();
            deploy();
            trade = new Trade(node);
            try (var _ = trade) {
                settleWithoutFailures("three pods");
                faults.run(2, this::renewCertificate, this::updateAndUndo, this::undoUpdateThatCannotStart,
                        this::deletePod, () -> kill(pods().getFirst()), () -> freeze(pods().getLast()));
                trade.assertNothingLostDoubledOrContradicted();
            }
        }
    }

    /**
     * As in the README, with three more settings. Carts expire soon. And as all pods share a small machine, a move may
     * take longer than a call waits by default, and the JIT does less.
     */
    private void deploy() {
        node.run("""
                kubernetes/make-certificate default ~/shop-tls
                kubectl create secret generic shop-tls --from-file=$HOME/shop-tls/{ca.crt,tls.crt,tls.key}
                kubectl create secret generic shop-database \
                    --from-literal=SPRING_DATASOURCE_URL=jdbc:postgresql://db/shop \
                    --from-literal=SPRING_DATASOURCE_USERNAME=shop --from-literal=SPRING_DATASOURCE_PASSWORD=shop \
                    --from-literal=SHOP_HOLD=5s --from-literal=KAY_ASK_TIMEOUT=25s \
                    --from-literal=JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1
                kubectl apply -f kubernetes/shop.yaml
                """);
        awaitRollout();
    }

    private void renewCertificate() {
        List<Pod> before = pods();
        String old = node.run("cat shop-tls/tls.crt");
        before.forEach(pod -> assertThat(certificate(pod)).isEqualTo(old));
        node.run("""
                kubernetes/make-certificate default ~/shop-tls
                kubectl create secret generic shop-tls --from-file=$HOME/shop-tls/{ca.crt,tls.crt,tls.key} \
                    --dry-run=client -o yaml | kubectl replace -f -
                """);
        String renewed = node.run("cat shop-tls/tls.crt");
        assertThat(renewed).isNotEqualTo(old);
        before.forEach(pod -> PROBING.until(() -> certificate(pod), renewed::equals));
        settleWithoutFailures("renewed certificate");
        assertThat(pods()).isEqualTo(before);
    }

    /** What the pod shows to other pods, checked against the authority and its DNS name. */
    private String certificate(Pod pod) {
        return node.run("""
                openssl s_client -connect %1$s:7400 -verify_hostname %1$s -verify_return_error -CAfile shop-tls/ca.crt \
                    -cert shop-tls/tls.crt -key shop-tls/tls.key 2>/dev/null | sed -n '/-BEGIN CERT/,/-END CERT/p'
                """.formatted(pod.address().replace('.', '-') + ".default.pod.cluster.local"));
    }

    private void updateAndUndo() {
        node.run("kubectl set image deployment/shop shop=shop:0.1.1");
        settleWithoutFailures("rolling update");
        assertThat(pods()).extracting(Pod::image).containsOnly("shop:0.1.1");
        node.run("kubectl rollout undo deployment/shop");
        settleWithoutFailures("undone update");
        assertThat(pods()).extracting(Pod::image).containsOnly("shop:0.1.0");
    }

    private void undoUpdateThatCannotStart() {
        List<Pod> before = pods();
        node.run("kubectl set env deployment/shop SPRING_DATASOURCE_URL=jdbc:postgresql://db/missing");
        PROBING.until(() -> pods().stream().anyMatch(pod -> pod.restarts() > 0));
        node.run("kubectl rollout undo deployment/shop");
        settleWithoutFailures("update that cannot start");
        assertThat(pods()).isEqualTo(before);
    }

    private void deletePod() {
        node.run("kubectl delete pod " + pods().getFirst().name());
        settleWithoutFailures("deleted pod");
    }

    /** The container comes back with the name, the address and the cache of its pod. */
    private void kill(Pod pod) {
        signal(pod, "KILL");
        PROBING.until(() -> now(pod).restarts() == 1);
        settle("killed container");
    }

    /** The readiness probe takes it out of the Service, and the liveness probe has it restarted. */
    private void freeze(Pod pod) {
        signal(pod, "STOP");
        assertThat(PROBING.until(() -> now(pod), found -> !found.ready()).restarts()).isZero();
        PROBING.until(() -> now(pod).restarts() == 1);
        settle("frozen container");
    }

    private void signal(Pod pod, String signal) {
        node.run("ctr --namespace k8s.io tasks kill --signal " + signal + " " + pod.container());
    }

    private void settleWithoutFailures(String event) {
        assertThat(settle(event)).as("Failed requests: %s", event).isEmpty();
        assertThat(pods()).as(event).extracting(Pod::restarts).containsOnly(0);
    }

    /** Waits until all is well, and returns the attempts that have failed since the last time. */
    private List<String> settle(String event) {
        List<Pod> pods = awaitRollout();
        PROBING.untilAsserted(() -> {
            assertThat(pods).map(pod -> actuator(pod, "metrics/kay.cluster.domains").at("/measurements/0/value"))
                    .map(share -> share.asInt(0))
                    .containsExactlyInAnyOrder(2, 3, 3);
            assertThat(pods).map(pod -> actuator(pod, "health").path("status").asString()).containsOnly("UP");
        });
        trade.awaitVisits();
        List<String> failed = List.copyOf(node.failures);
        node.failures.removeAll(failed);
        System.out.printf("%tT %s: %d attempts were repeated%n", LocalTime.now(), event, failed.size());
        return failed;
    }

    /** Until the old pods have ended too. */
    private List<Pod> awaitRollout() {
        PROBING.until(() -> {
            node.keepLogs();
            return node.run("kubectl rollout status deployment/shop --watch=false");
        }, status -> status.contains("successfully rolled out"));
        return PROBING.until(this::pods, pods -> pods.size() == 3 && pods.stream().allMatch(Pod::ready));
    }

    private List<Pod> pods() {
        node.keepLogs();
        return json("kubectl get pods --output json").get("items").valueStream().map(Pod::of).toList();
    }

    private Pod now(Pod pod) {
        return Pod.of(json("kubectl get pod --output json " + pod.name()));
    }

    private JsonNode actuator(Pod pod, String path) {
        return json("curl --no-progress-meter --max-time 30 http://" + pod.address() + ":8081/actuator/" + path);
    }

    private JsonNode json(String script) {
        return JsonMapper.shared().readTree(node.run(script));
    }
}
