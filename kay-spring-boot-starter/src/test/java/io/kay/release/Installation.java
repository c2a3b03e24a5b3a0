package io.kay.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Does what {@code mvn install} does with the packaged modules, but leaves the user's repository alone. */
public final class Installation {

    private Installation() {}

    /** Fails if a jar is missing, as Maven might otherwise take an older one from another repository. */
    public static void into(Path repository) throws IOException {
        for (Pom pom : Pom.published()) {
            Path folder = repository.resolve("io/kay").resolve(pom.artifact()).resolve(pom.version());
            String name = pom.artifact() + "-" + pom.version();
            Files.copy(pom.file(), Files.createDirectories(folder).resolve(name + ".pom"));
            if (!pom.text("packaging").equals("pom")) {
                Files.copy(pom.target().resolve(name + ".jar"), folder.resolve(name + ".jar"));
            }
        }
    }
}
