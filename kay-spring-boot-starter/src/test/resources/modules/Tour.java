package com.example;

import io.kay.*;
import io.kay.cluster.*;
import io.kay.engine.ActorSystemBuilder;
import io.kay.reactive.ReactiveActorSystem;
import io.kay.test.ActorTestKit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import library.Tally;

/** Runs a library of actor types in the ways that its arguments name, after a port. */
public class Tour {

    public static void main(String[] args) {
        Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> {
            thrown.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        for (int i = 1; i < args.length; i++) {
            System.out.println(args[i] + " counted " + switch (args[i]) {
                case "kit" -> kit();
                case "cluster" -> cluster(Integer.parseInt(args[0]));
                default -> engine();
            });
        }
    }

    static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(Tally.class);
    }

    static int count(ActorSystem system) {
        Id<Tally> tally = system.spawn(new Tally.Start(40));
        system.send(tally, new Tally.Add(2));
        return new ReactiveActorSystem(system).ask(tally, new Tally.Read(), Duration.ofMinutes(1)).block();
    }

    static int engine() {
        try (ActorSystem system = builder().snapshots(SnapshotSettings.in(Path.of("single"))).start()) {
            return count(system);
        }
    }

    static int kit() {
        try (ActorTestKit kit = ActorTestKit.of(Tally.class).machines(2).inOrder()) {
            Id<Tally> tally = kit.spawn(new Tally.Start(40));
            kit.send(tally, new Tally.Add(2));
            return kit.ask(tally, new Tally.Read());
        }
    }

    static int cluster(int port) {
        ClusterSettings settings = ClusterSettings.of("only", List.of("only"), "127.0.0.1", port,
                Discovery.seeds(List.of("127.0.0.1:" + (port + 1))), Path.of("raft"));
        try (ClusteredSystem node = ClusteredSystem.join(settings, List.of(Tally.class), Optional.empty(),
                Duration.ofSeconds(20), (identity, _) -> builder().domain(identity).build(), "")) {
            node.start();
            return count(node.system());
        }
    }
}
