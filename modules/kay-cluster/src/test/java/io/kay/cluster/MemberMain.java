package io.kay.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

import io.kay.cluster.ClusterMember.Luggage;
import io.kay.fixtures.Certificates;

/**
 * A machine of a cluster as a process of its own. It writes a line for each change that it sees, and does what it reads.
 * Its application never gives back the {@link SharedThreads}, so membership must work without them.
 */
final class MemberMain {

    private final ClusterMember member;
    /** The last table that was written: a state never comes before its table. Written by the thread of the events. */
    private volatile ClusterTable told = ClusterTable.EMPTY;
    private String last = "";

    private MemberMain(ClusterMember member) {
        this.member = member;
    }

    /** Name, voters, address, seeds, directory, join timeout in seconds, detection time in seconds, key store or nothing. */
    public static void main(String[] args) throws IOException {
        SharedThreads.occupy();
        ClusterSettings settings = MemberProcesses.settings(args);
        if (args.length > 7) {
            SSLContext context = Certificates.context(Path.of(args[7]));
            settings = settings.tls(() -> context);
        }
        new MemberMain(new ClusterMember(settings, new Random().nextLong())).run();
    }

    private static synchronized void say(String line) {
        System.out.println(line);
    }

    private void run() throws IOException {
        member.addListener(new Cluster.Listener() {

            @Override
            public void changed(ClusterTable table) {
                say("TABLE " + table.version());
                told = table;
            }

            @Override
            public void removed(String reason) {
                say("REMOVED " + reason);
            }
        });
        try {
            ClusterDomain home = member.join(new Luggage(
                    new AgreedNumbers(Map.of("Car", AgreedNumbers.ANY), Map.of()), ClusterEntry.NO_DOMAIN, 0));
            member.up();
            say("JOINED " + home.number());
        } catch (ClusterException e) {
            say("FAILED " + e.getMessage());
            member.close();
            return;
        }
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory())
                .scheduleWithFixedDelay(this::watch, 0, 20, TimeUnit.MILLISECONDS);
        BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = commands.readLine(); line != null; line = commands.readLine()) {
            if (!obey(line.split(" "))) {
                return;
            }
        }
    }

    private boolean obey(String[] command) {
        try {
            switch (command[0]) {
                case "move" -> member.move(Integer.parseInt(command[1]), command[2]);
                case "leave" -> {
                    member.leave();
                    member.close(true);
                    say("LEFT");
                    return false;
                }
                default -> throw new IllegalArgumentException(command[0]);
            }
            say("DONE");
        } catch (ClusterException e) {
            say("REFUSED " + e.getMessage());
        }
        return true;
    }

    private void watch() {
        String now = "STATE " + member.leader().orElse("-") + " " + told.machines()
                .values()
                .stream()
                .map(machine -> machine.name() + ":" + machine.state())
                .collect(Collectors.joining(","));
        if (!now.equals(last)) {
            last = now;
            say(now);
        }
    }
}
