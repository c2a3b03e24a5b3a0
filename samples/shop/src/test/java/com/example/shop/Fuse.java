package com.example.shop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Halts one pod in the middle of a migration, as a kill would. A file in the folder of the deployment arms it. */
final class Fuse {

    private static final int CALLS = 10;
    private static final Map<String, Integer> BURNT = new ConcurrentHashMap<>();

    private Fuse() {}

    static void arm(Path deployment, String migration) throws IOException {
        Files.createFile(deployment.resolve(migration));
    }

    /** Runs in a pod, whose working directory lies in that folder. Only one pod can delete the file. */
    static void burn(String migration) {
        if (BURNT.merge(migration, 1, Integer::sum) == CALLS && Path.of("..", migration).toFile().delete()) {
            Runtime.getRuntime().halt(1);
        }
    }
}
