package io.kay.cluster;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import com.sun.management.UnixOperatingSystemMXBean;

import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.cluster.Ledger.Content;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.link.DomainIdentity;

/** A machine with ledgers and with threads that write into them, as a process of its own. */
final class LedgerMain implements Commands {

    private static final Duration SNAPSHOTS = Duration.ofSeconds(5);
    /** Longer than any test. */
    private static final Duration FOREVER = Duration.ofHours(1);

    private final ClusteredSystem clustered;
    private final List<CompletableFuture<Void>> writers = new ArrayList<>();
    private volatile boolean over;

    private LedgerMain(ClusteredSystem clustered) {
        this.clustered = clustered;
    }

    /** Name, voters, port, seeds, directory, join timeout, detection time in seconds, storage. */
    public static void main(String[] args) throws IOException {
        ClusteredSystem clustered = ClusteredSystem.join(MemberProcesses.settings(args).failover(true),
                List.of(ActorTypeDefinitions.of(Ledger.class)), List.of(), Optional.of(Path.of(args[7])), Duration.ZERO,
                LedgerMain::build);
        clustered.start();
        Commands.say("JOINED");
        Commands.follow(new LedgerMain(clustered));
    }

    private static Engine build(DomainIdentity identity, Optional<Path> directory) {
        return new ActorSystemBuilder().name("domain-" + identity.number())
                .domain(identity)
                .workers(1)
                .askTimeout(FOREVER)
                .inboxWait(FOREVER)
                .actorType(Ledger.class)
                .snapshots(SnapshotSettings.in(directory.orElseThrow()).interval(SNAPSHOTS))
                .commits(true)
                .build();
    }

    @Override
    public String obey(String command, String[] arguments) {
        return switch (command) {
            case "open" -> clustered.system().spawn(new Ledger.Open()).toString();
            case "write" -> {
                Id<Ledger> ledger = ledger(arguments[0]);
                long last = read(ledger).last();
                writers.add(CompletableFuture.runAsync(() -> write(ledger, last, Path.of(arguments[1])),
                        task -> new Thread(task).start()));
                yield "";
            }
            case "end" -> {
                over = true;
                writers.forEach(CompletableFuture::join);
                yield "";
            }
            case "read" -> {
                Content content = read(ledger(arguments[0]));
                yield content.last() + " " + content.missed() + " " + content.repeated();
            }
            case "needs" -> needs();
            default -> throw new IllegalArgumentException(command);
        };
    }

    /** Of this process: MiB of heap after a collection, threads, open files and sockets. */
    private static String needs() {
        System.gc();
        return (ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20) + " "
                + ManagementFactory.getThreadMXBean().getThreadCount() + " "
                + ManagementFactory.getPlatformMXBean(UnixOperatingSystemMXBean.class).getOpenFileDescriptorCount();
    }

    private Id<Ledger> ledger(String text) {
        return clustered.system().parse(Ledger.class, text);
    }

    /** Asks again if a machine fails meanwhile. */
    private Content read(Id<Ledger> ledger) {
        while (true) {
            try {
                return clustered.system().ask(ledger, new Ledger.Read(), FOREVER).join();
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof DomainLostException)) {
                    throw e;
                }
            }
        }
    }

    /** Notes each entry in a file as soon as {@code send} has returned. The file survives this process. */
    private void write(Id<Ledger> ledger, long last, Path acknowledged) {
        try (RandomAccessFile file = new RandomAccessFile(acknowledged.toFile(), "rw")) {
            for (long number = last + 1; !over; number++) {
                clustered.system().send(ledger, new Ledger.Entry(number));
                file.seek(0);
                file.writeLong(number);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
