package com.example.shop;

import static com.example.shop.ShopProcess.EVENTUALLY;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.example.shop.ShopProcess.Outcome;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Plays Kubernetes: each pod is a process with a new name, address and disk, and requests go to the pods in turn. */
final class Deployment implements Shop, AutoCloseable {

    record Pod(String name, Process process, String url, Path log, AtomicInteger openRequests) {}

    /** An image, and the settings that its pods get: options, or else variables of the environment. */
    private record Template(String classPath, List<String> settings) {}

    /** A pod logs this shortly before it joins the others. */
    private static final String BOOTED = "The inspector is at";

    /** The requests of customers, with their repetitions. */
    final AtomicInteger attempts = new AtomicInteger();
    /** The attempts that had to be repeated. */
    final Queue<String> failures = new ConcurrentLinkedQueue<>();

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<Pod> started = new ArrayList<>();
    private final List<Pod> serving = new ArrayList<>();
    private final Path folder;
    private final String database;
    private final Map<String, Template> templates = new HashMap<>();
    private Template template = new Template(System.getProperty("java.class.path"), List.of());
    private int turn;
    private volatile boolean booting;

    Deployment(Path folder, String database) throws IOException {
        this.folder = folder;
        this.database = database;
        Files.writeString(folder.resolve("hosts"), "127.0.0.1 localhost\n");
        run("bash", "kubernetes/make-certificate", "shop", folder.toString());
    }

    /** Starts them side by side, and waits until they are ready. */
    void add(int count) throws IOException {
        add(IntStream.range(0, count).mapToObj(i -> "shop-" + (started.size() + 2 + i)).toList());
    }

    /** New pods prefer these classes to those of the first version, and have these settings. */
    void update(Path classes, String... settings) {
        update(classes + File.pathSeparator + System.getProperty("java.class.path"), settings);
    }

    void update(String classPath, String... settings) { template = new Template(classPath, List.of(settings)); }

    /** Starts a new pod, and returns it when it is ready or its start has failed. */
    Pod tryAdd() throws IOException {
        return tryStart("shop-" + (started.size() + 2));
    }

    /** The same for the container of a killed pod, which has the pod's name and version. */
    Pod tryRestart(Pod killed) throws IOException {
        return tryStart(killed.name);
    }

    private Pod tryStart(String name) throws IOException {
        started.add(start(name, started.size() + 2));
        admit(started.getLast());
        return started.getLast();
    }

    private void admit(Pod pod) {
        ConditionFactory probing = EVENTUALLY.pollInterval(Duration.ofMillis(200));
        probing.until(() -> !pod.process.isAlive() || Files.readString(pod.log, ISO_8859_1).contains(BOOTED));
        booting = false;
        probing.ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> !pod.process.isAlive() || actuator(pod, "health/readiness").status() == 200);
        synchronized (this) {
            if (pod.process.isAlive()) {
                serving.add(pod);
                Jvm.serves(pod.process);
            }
        }
    }

    /** A container that crashes comes back with the name of its pod. */
    void crashAndRestartAll() throws IOException {
        List<Pod> crashed = pods();
        crashed.forEach(this::kill);
        add(crashed.stream().map(Pod::name).toList());
    }

    private void add(List<String> names) throws IOException {
        for (String name : names) {
            started.add(start(name, started.size() + 2));
        }
        for (Pod pod : started.subList(started.size() - names.size(), started.size())) {
            admit(pod);
            assertThat(pod.process.isAlive()).as("Alive; see %s", pod.log).isTrue();
        }
    }

    private Pod start(String name, int number) throws IOException {
        booting = true;
        String address = "127.0.0." + number;
        String host = address.replace('.', '-') + ".shop.pod.cluster.local";
        Files.writeString(folder.resolve("hosts"), address + " " + host + "\n", StandardOpenOption.APPEND);
        int http;
        int link;
        try (var first = new ServerSocket(0, 1, InetAddress.ofLiteral(address));
                var second = new ServerSocket(0, 1, InetAddress.ofLiteral(address))) {
            http = first.getLocalPort();
            link = second.getLocalPort();
        }
        Path disk = Files.createDirectory(folder.resolve("shop-" + number));
        Path log = folder.resolve("shop-" + number + ".log");
        Template own = templates.computeIfAbsent(name, _ -> template);
        String bundle = "--spring.ssl.bundle.pem.pods.";
        List<String> options = List.of("-Xmx256m", "-Djava.io.tmpdir=" + disk,
                "-Dshop.hold=5s", // a system property, so that a setting can override it
                "-Djdk.net.hosts.file=" + folder.resolve("hosts"));
        List<String> arguments = new ArrayList<>(List.of("--spring.profiles.active=pods,kubernetes",
                "--spring.datasource.url=" + database + "&options=-c%20shop.pod=" + name, // a view can tell who asks
                "--spring.datasource.username=test", "--spring.datasource.password=test",
                "--server.address=" + address, "--server.port=" + http,
                "--management.server.port=" + http, "--kay.cluster.machine=" + name,
                "--kay.cluster.host=" + host, "--kay.cluster.port=" + link,
                bundle + "keystore.certificate=" + folder.resolve("tls.crt"),
                bundle + "keystore.private-key=" + folder.resolve("tls.key"),
                bundle + "truststore.certificate=" + folder.resolve("ca.crt"),
                "--kay.snapshot.interval=" + (number % 3 == 0 ? "5s" : "1h")));
        Map<String, String> environment = new HashMap<>();
        for (String setting : own.settings) {
            if (setting.startsWith("--")) {
                arguments.add(setting);
            } else {
                environment.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
            }
        }
        Process process = Jvm.startShop(own.classPath, options, arguments, log,
                java -> java.directory(disk.toFile()).environment().putAll(environment));
        return new Pod(name, process, "http://" + address + ":" + http, log, new AtomicInteger());
    }

    @Override
    public boolean isBooting() {
        return booting;
    }

    /** The oldest first. */
    synchronized List<Pod> pods() {
        return List.copyOf(serving);
    }

    void kill(Pod pod) {
        synchronized (this) {
            serving.remove(pod);
        }
        pod.process.destroyForcibly().onExit().join();
    }

    /** Their requests end first, as the manifest's {@code preStop} lets them. */
    void stop(List<Pod> pods) {
        synchronized (this) {
            serving.removeAll(pods);
        }
        EVENTUALLY.until(() -> pods.stream().allMatch(pod -> pod.openRequests.get() == 0));
        pods.forEach(pod -> pod.process.destroy());
        EVENTUALLY.until(() -> pods.stream().noneMatch(pod -> pod.process.isAlive()));
    }

    /** A frozen pod still gets requests, which it finds when it wakes. */
    void signal(Pod pod, String signal) throws IOException {
        run("bash", "-c", "kill -" + signal + " " + pod.process.pid());
    }

    private static void run(String... command) throws IOException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = process.inputReader().readAllAsString();
        assertThat(process.onExit().join().exitValue()).as(output).isZero();
    }

    Outcome actuator(Pod pod, String path) throws IOException, InterruptedException {
        return send(pod, "/actuator/" + path, HttpRequest.newBuilder());
    }

    /** One attempt on one pod. */
    Outcome postOnce(Pod pod, String path) throws IOException, InterruptedException {
        return send(pod, path, HttpRequest.newBuilder().POST(HttpRequest.BodyPublishers.noBody()));
    }

    @Override
    public JsonNode get(String path) {
        return EVENTUALLY.until(() -> attempt(path, HttpRequest.newBuilder()), Objects::nonNull).body();
    }

    @Override
    public Outcome post(String path, String key, String json) {
        return EVENTUALLY.until(() -> attempt(path, HttpRequest.newBuilder()
                .header("Idempotency-Key", key)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json))), Objects::nonNull);
    }

    /** Returns null if the outcome is unknown. */
    private Outcome attempt(String path, HttpRequest.Builder request) throws InterruptedException {
        Pod pod;
        synchronized (this) {
            if (serving.isEmpty()) {
                return null;
            }
            pod = serving.get(turn++ % serving.size());
            pod.openRequests.incrementAndGet();
            attempts.incrementAndGet();
        }
        try {
            Outcome outcome = send(pod, path, request);
            if (outcome.status() == 503 || outcome.status() == 504) {
                throw new IOException(outcome.toString());
            }
            return outcome;
        } catch (IOException e) {
            failures.add(LocalTime.now() + " " + pod.url + path + ": " + e);
            return null;
        } finally {
            pod.openRequests.decrementAndGet();
        }
    }

    private Outcome send(Pod pod, String path, HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response =
                client.send(request.uri(URI.create(pod.url + path)).timeout(Duration.ofSeconds(30)).build(),
                        HttpResponse.BodyHandlers.ofString());
        return new Outcome(response.statusCode(), JsonMapper.shared().readTree(response.body()));
    }

    @Override
    public void close() {
        started.forEach(this::kill);
        client.shutdownNow();
    }
}
