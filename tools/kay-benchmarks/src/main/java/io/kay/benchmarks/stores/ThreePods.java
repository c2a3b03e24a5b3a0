package io.kay.benchmarks.stores;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.kay.benchmarks.harness.Forks;
import io.kay.cluster.ClusteredSystem;

/** A cluster of accounts with the default times. Two pods are processes, and the youngest runs in this one. */
final class ThreePods implements AutoCloseable {

    private final List<Process> processes = new ArrayList<>();
    private final Pod own;

    ThreePods(Site site) throws IOException {
        for (String name : List.of("first", "second")) {
            List<String> command = Forks.command("-Xmx512m", "-cp", System.getProperty("java.class.path"),
                    ThreePods.class.getName(), name, site.database.url(), site.directory.toString());
            Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
            processes.add(process);
            if (process.getInputStream().read() < 0) {
                throw new IllegalStateException("The pod " + name + " has not started");
            }
        }
        own = start("third", site.database.url(), site.directory);
    }

    /** Takes the pod's name, the database's URL, and a directory. It runs until its input ends. */
    public static void main(String[] arguments) throws IOException {
        var _ = start(arguments[0], arguments[1], Path.of(arguments[2]));
        System.out.println("started");
        var _ = System.in.read();
        Runtime.getRuntime().halt(0);
    }

    private static Pod start(String name, String url, Path directory) {
        return Pod.start(url, "benchmark", name, directory, Account.class);
    }

    ClusteredSystem own() {
        return own.clustered();
    }

    /** Signals the oldest pod. It leads, so the others also have to take over its duties. */
    void signalLeader(String signal) throws IOException, InterruptedException {
        new ProcessBuilder("sh", "-c", "kill -s " + signal + " " + processes.getFirst().pid()).start().waitFor();
    }

    @Override
    public void close() {
        try {
            own.close();
        } finally {
            processes.forEach(process -> process.destroyForcibly().onExit().join());
        }
    }
}
