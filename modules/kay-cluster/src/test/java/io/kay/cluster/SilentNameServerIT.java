package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.net.spi.InetAddressResolverProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Certificates;
import io.kay.fixtures.FreePorts;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;

/** Runs {@link SilentNameServerMain}, as a process has only one resolver. It has to end by itself. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "Needs the address 127.0.0.2")
@Slow
class SilentNameServerIT {

    @TempDir private Path directory;

    @Test
    void machinesThatMetBySeedsDecideAndStopWithoutTheNameServer() throws Exception {
        assertThat(run("seeds")).noneMatch(line -> line.startsWith("WARNING"));
    }

    @Test
    void soDoMachinesThatMetByDnsAndTheirNetworkLogsNoWarning() throws Exception {
        assertThat(run("dns")).noneMatch(line -> line.matches("(?i).*(WARN|ERROR) \\S*(jgroups|tls|poller).*"));
    }

    private List<String> run(String discovery) throws IOException, InterruptedException {
        Path keys = new Certificates(directory).issue("all", "-ext", "san=dns:a.test,dns:b.test,dns:unknown.test");
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(InetAddressResolverProvider.class.getName()),
                MockNameServer.class.getName());
        Path log = directory.resolve("log");
        Process process = Jvm
                .quick("-Xmx128m", "--sun-misc-unsafe-memory-access=deny",
                        "-Dorg.slf4j.simpleLogger.log.org.jgroups=warn")
                .classPath(directory + File.pathSeparator + System.getProperty("java.class.path"))
                .main(SilentNameServerMain.class, directory.toString(), keys.toString(),
                        Integer.toString(FreePorts.two()), discovery)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            boolean ended = process.waitFor(5, TimeUnit.MINUTES);
            System.out.println(Files.readString(log));
            assertThat(ended).isTrue();
            assertThat(process.exitValue()).isZero();
            return Files.readAllLines(log);
        } finally {
            process.destroyForcibly();
        }
    }
}
