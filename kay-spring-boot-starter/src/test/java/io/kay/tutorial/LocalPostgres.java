package io.kay.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/** Debian's PostgreSQL in place of the tutorial's container, with the port and the password of its command. */
final class LocalPostgres implements AutoCloseable {

    private static final Pattern RUN =
            Pattern.compile("docker run .* -p 127\\.0\\.0\\.1:(\\d+):\\d+ -e POSTGRES_PASSWORD=(\\S+) postgres:\\d+");
    private static final Path VERSIONS = Path.of("/usr/lib/postgresql");
    private static final String NOBODY = "65534";

    private final Path folder;
    private @Nullable Process server;

    LocalPostgres(Path folder) {
        this.folder = folder;
    }

    /** Like Docker, it returns before a new server is ready. */
    void insteadOf(String dockerCommand) throws IOException, InterruptedException {
        if (dockerCommand.startsWith("docker stop ")) {
            close();
            return;
        }
        Matcher run = RUN.matcher(dockerCommand);
        assertThat(run.matches()).as("%s starts PostgreSQL", dockerCommand).isTrue();
        Files.writeString(folder.resolve("password"), run.group(2));
        int status = start("initdb", "-D data -U postgres --pwfile password -A scram-sha-256 --no-locale --no-sync")
                .waitFor();
        assertThat(status).as(Files.readString(folder.resolve("log"))).isZero();
        server = start("postgres", "-D data -h 127.0.0.1 -c unix_socket_directories= -p " + run.group(1));
    }

    private Process start(String program, String arguments) throws IOException {
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) { // for whom PostgreSQL does not work
            Files.setOwner(folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(NOBODY));
            command.addAll(List.of("setpriv", "--reuid", NOBODY, "--regid", NOBODY, "--clear-groups"));
        }
        try (Stream<Path> versions = Files.list(VERSIONS)) {
            command.add(versions.map(version -> version.resolve("bin"))
                    .filter(programs -> Files.isExecutable(programs.resolve("postgres")))
                    .max(Path::compareTo)
                    .orElseThrow(() -> new IllegalStateException("Needs Debian's package postgresql"))
                    .resolve(program)
                    .toString());
        }
        command.addAll(List.of(arguments.split(" ", -1)));
        return new ProcessBuilder(command).directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    /** The server waits for its clients, so end those first. */
    @Override
    public void close() {
        if (server != null) {
            server.destroy();
            server.onExit().join();
        }
    }
}
