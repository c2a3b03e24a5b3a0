package io.kay.runs;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

import io.kay.ActorSystem;
import io.kay.cluster.ClusteredSystem;

/** One start of a machine in this process, and the program that it runs on a thread of its own. */
record Machine(Flu flu, ClusteredSystem cluster) {

    ActorSystem system() {
        return cluster.system();
    }

    RunBuilder builder() {
        return flu.run(system());
    }

    CompletableFuture<Void> runs(Consumer<Machine> program) {
        return Gate.inBackground(() -> program.accept(this));
    }

    /** The open run. */
    Run run() {
        return Runs.of(system()).getFirst();
    }
}
