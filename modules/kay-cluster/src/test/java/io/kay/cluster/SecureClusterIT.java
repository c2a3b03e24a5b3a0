package io.kay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Certificates;
import io.kay.fixtures.Slow;

/** Machines as processes, with mutual TLS. */
@Slow
class SecureClusterIT {

    private static final int JOIN_SECONDS = 2 * MemberProcesses.DETECTION;

    private final Map<String, MemberProcess> members = new HashMap<>();
    private MemberProcesses processes;

    @TempDir private Path directory;

    @BeforeEach
    void startThreeMachinesWithCertificatesOfOneAuthority() throws IOException, InterruptedException {
        processes = new MemberProcesses(directory);
        String keys = new Certificates(directory.resolve("authority")).issue("machine").toString();
        for (String name : MemberProcesses.VOTERS) {
            members.put(name, processes.start(name, keys));
        }
    }

    @AfterEach
    void stop() {
        processes.close();
    }

    /** A handshake with a frozen process never ends by itself, and must not hold up what the others say to each other. */
    @Test
    void whileTheLeaderIsFrozenTheOthersKeepTheirMajority() throws IOException, InterruptedException {
        String leader = members.get("a").awaitUp("a", "b", "c");
        List<String> others = MemberProcesses.VOTERS.stream().filter(name -> !name.equals(leader)).toList();
        members.values().forEach(member -> member.awaitUp("a", "b", "c"));
        long start = System.nanoTime();
        members.get(leader).freeze();
        others.forEach(name -> members.get(name).awaitUp(others.toArray(String[]::new)));
        System.out.println("The frozen leader was removed after ms " + (System.nanoTime() - start) / 1_000_000);
        Map<String, Integer> changes = new HashMap<>();
        others.forEach(name -> changes.put(name, members.get(name).lines().size()));

        await().pollDelay(Duration.ofSeconds(5L * MemberProcesses.DETECTION))
                .atMost(Duration.ofMinutes(3))
                .until(() -> true);

        others.forEach(name -> assertThat(members.get(name).lines()).as("nothing changed for %s", name)
                .hasSize(changes.get(name)));
        members.get(others.getFirst()).command("move 99 a");
        assertThat(members.get(others.getFirst()).awaitLine("REFUSED")).as("agreed by two")
                .isEqualTo("REFUSED Domain 99 does not exist");

        long thawed = System.nanoTime();
        members.get(leader).thaw();
        assertThat(members.get(leader).awaitLine("REMOVED")).endsWith("was removed from the cluster. Start it again");
        System.out.println("The thawed leader knew it after ms " + (System.nanoTime() - thawed) / 1_000_000);
    }

    @Test
    void onlyWhoHasACertificateOfTheAuthorityGetsIn() throws IOException, InterruptedException {
        members.values().forEach(member -> member.awaitUp("a", "b", "c"));
        int before = members.get("a").lines().size();
        String foreign = new Certificates(directory.resolve("other")).issue("d").toString();

        MemberProcess stranger = processes.start("d", processes.port("d"), JOIN_SECONDS, foreign);
        MemberProcess plain = processes.start("e", processes.port("e"), JOIN_SECONDS);
        for (int i = 0; i < 20; i++) {
            sendNoise(processes.port("a") + 1, i);
        }

        assertThat(stranger.awaitLine("FAILED")).contains("Connected: nobody", "certificates");
        assertThat(plain.awaitLine("FAILED")).contains("Connected: nobody", "certificates");
        assertThat(members.get("a").lines().subList(before, members.get("a").lines().size()))
                .noneMatch(line -> line.startsWith("STATE") || line.startsWith("TABLE"));
    }

    private static void sendNoise(int port, long seed) throws IOException {
        byte[] noise = new byte[10_000];
        new Random(seed).nextBytes(noise);
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
                OutputStream out = socket.getOutputStream()) {
            out.write(noise);
        } catch (SocketException e) {
            assertThat(e).as("closed by the other side").hasMessageMatching("(?i).*(reset|broken pipe|abort).*");
        }
    }
}
