package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import com.example.shop.ShopProcess.Outcome;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code src/test/kubernetes/node}. No route leads into its network, so requests are made by its curl. */
final class KubernetesNode implements Shop, AutoCloseable {

    private record Result(int status, String output) {}

    /** The attempts that had to be repeated. */
    final Queue<String> failures = new ConcurrentLinkedQueue<>();

    private final Path folder;
    private Process process;
    private String pid;

    KubernetesNode(Path folder) {
        this.folder = folder;
    }

    static void assumeItCanRun() {
        assume("hash kubelet kube-apiserver kubectl etcd coredns",
                "needs Kubernetes, etcd and CoreDNS, which .ci/run installs where it finds micromamba");
        assume("hash containerd catatonit curl iptables openssl && ls /usr/lib/cni/bridge /usr/lib/postgresql",
                "needs the packages of Debian that .ci/run installs");
        assume("docker version", "needs Docker");
        assume("[[ $EUID = 0 ]] && unshare --mount unshare --user true", "needs root, and the right to namespaces");
        assume("[[ -w /sys/fs/cgroup/memory/cgroup.procs ]]", "needs cgroup v1, and the right to write to it");
    }

    private static void assume(String script, String reason) {
        assumeTrue(execute(List.of("bash", "-c", script)).status() == 0, reason);
    }

    /** The node gets the images {@code shop:0.1.0} and {@code shop:0.1.1}, which differ only in a label. */
    void start() throws IOException {
        output(List.of("bash", "-euo", "pipefail", "-c", """
                docker build --tag shop:0.1.0 .
                docker build --tag shop:0.1.1 --label version=0.1.1 .
                tar -ch -C /usr/bin catatonit | docker import --change 'ENTRYPOINT ["/catatonit", "-P"]' - pause:local
                docker save --output "$0/images.tar" shop:0.1.0 shop:0.1.1 pause:local
                docker image rm shop:0.1.0 shop:0.1.1 pause:local
                cp -r kubernetes "$0"
                """, folder.toString()));
        Path log = folder.resolve("node.log");
        process = new ProcessBuilder("bash", "src/test/kubernetes/node", folder.toString()).redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        pid = EVENTUALLY.atMost(Duration.ofMinutes(10)).until(() -> {
            assertThat(process.isAlive()).as("Alive; see %s", log).isTrue();
            return Files.exists(folder.resolve("pid")) ? Files.readString(folder.resolve("pid")).strip() : "";
        }, found -> !found.isEmpty());
    }

    /** Runs a script on the node, in the folder, and returns what it has printed. */
    String run(String script) {
        return output(inside("bash", "-euo", "pipefail", "-c", "cd; " + script));
    }

    /** The kubelet deletes the log of a pod with the pod. */
    void keepLogs() {
        run("mkdir -p kept; cp --recursive --link --force log/pods/. kept 2>/dev/null || true");
    }

    @Override
    public JsonNode get(String path) {
        return call(path).body();
    }

    @Override
    public Outcome post(String path, String key, String json) {
        return call(path, "--header", "Idempotency-Key: " + key, "--json", json);
    }

    private Outcome call(String path, String... options) {
        return EVENTUALLY.until(() -> attempt("http://shop.default.svc.cluster.local" + path, options),
                Objects::nonNull);
    }

    /** Returns null if the outcome is unknown. */
    private Outcome attempt(String url, String... options) {
        List<String> curl = inside("curl", "--no-progress-meter", "--max-time", "30", "-w", "\n%{http_code}", url);
        curl.addAll(List.of(options));
        Result result = execute(curl);
        String text = result.output();
        if (result.status() != 0 || text.endsWith("503") || text.endsWith("504")) {
            failures.add(LocalTime.now() + " " + url + ": " + text);
            return null;
        }
        int end = text.lastIndexOf('\n');
        return new Outcome(Integer.parseInt(text.substring(end + 1)),
                JsonMapper.shared().readTree(text.substring(0, end)));
    }

    private List<String> inside(String... command) {
        List<String> all = new ArrayList<>(List.of("nsenter", "--all", "--target", pid, "env", "--ignore-environment",
                "PATH=" + System.getenv("PATH"), "HOME=" + folder));
        all.addAll(List.of(command));
        return all;
    }

    private static String output(List<String> command) {
        Result result = execute(command);
        assertThat(result.status()).as("%s%n%s", command.getLast(), result.output()).isZero();
        return result.output().strip();
    }

    private static Result execute(List<String> command) {
        try {
            Process started = new ProcessBuilder(command).redirectErrorStream(true).start();
            started.getOutputStream().close();
            String output = started.inputReader().readAllAsString();
            return new Result(started.onExit().join().exitValue(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        if (process != null) {
            process.getOutputStream().close();
            process.onExit().join();
        }
    }
}
