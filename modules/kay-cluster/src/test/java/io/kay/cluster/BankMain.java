package io.kay.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.kay.ActorSystemStoppedException;
import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.SnapshotSettings;
import io.kay.cluster.Account.Statement;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.link.DomainIdentity;
import io.kay.link.LinkView;

/**
 * A machine with accounts as a process of its own. It does what it reads, and leaves the cluster in an orderly way when it
 * is told to end.
 */
final class BankMain implements Commands {

    private static final Duration SNAPSHOTS = Duration.ofSeconds(1);
    private static final Duration DRAIN = Duration.ofSeconds(20);
    /** Longer than any test, so that a question that nobody answers is found. */
    private static final Duration FOREVER = Duration.ofHours(1);
    private static final int PAUSE = 50;

    private final ClusteredSystem clustered;
    private final Path ids;
    private final List<Id<Account>> accounts = new CopyOnWriteArrayList<>();
    private final AtomicInteger open = new AtomicInteger();
    private final Map<String, Integer> outcomes = new TreeMap<>();
    private int turn; // of the thread that works

    private BankMain(ClusteredSystem clustered, Path ids) {
        this.clustered = clustered;
        this.ids = ids;
    }

    /**
     * Name, voters, address, seeds, directory, join timeout, detection time in seconds, storage, file of ids, failover,
     * recovery.
     */
    public static void main(String[] args) throws IOException {
        Recovery recovery = Recovery.valueOf(args[10]);
        ClusterSettings settings = MemberProcesses.settings(args)
                .failover(Boolean.parseBoolean(args[9]))
                .snapshots(recovery == Recovery.CLUSTER ? SNAPSHOTS : Duration.ZERO, recovery);
        ClusteredSystem clustered = ClusteredSystem.join(settings,
                List.of(ActorTypeDefinitions.of(Account.class), ActorTypeDefinitions.of(Customer.class)),
                List.of(), Optional.of(Path.of(args[7])), DRAIN, BankMain::build);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            clustered.system().stop(DRAIN);
            clustered.close();
            Commands.say("CLOSED");
        }));
        clustered.start();
        Commands.say("JOINED " + clustered.system().domain());
        new BankMain(clustered, Path.of(args[8])).run();
    }

    private static Engine build(DomainIdentity identity, Optional<Path> directory) {
        Engine engine = new ActorSystemBuilder().name("domain-" + identity.number())
                .domain(identity)
                .workers(1)
                .askTimeout(FOREVER)
                .actorType(Account.class)
                .actorType(Customer.class)
                .snapshots(SnapshotSettings.in(directory.orElseThrow()).interval(SNAPSHOTS))
                .build();
        Account.INCARNATIONS.put(identity.number(), identity.incarnation());
        Commands.say("BUILT " + identity.number() + " incarnation " + identity.incarnation());
        return engine;
    }

    private void run() throws IOException {
        clustered.cluster().addListener(new Cluster.Listener() {

            @Override
            public void changed(ClusterTable table) {
                Commands.say("DOMAINS " + table.domains()
                        .values()
                        .stream()
                        .map(domain -> domain.number() + ":" + domain.state() + ":" + domain.owner())
                        .collect(Collectors.joining(" ")));
            }

            @Override
            public void removed(String reason) {
                Commands.say("REMOVED " + reason);
                Thread.ofPlatform().start(() -> System.exit(1));
            }
        });
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory())
                .scheduleWithFixedDelay(this::work, PAUSE, PAUSE, TimeUnit.MILLISECONDS);
        Commands.follow(this);
    }

    @Override
    public String obey(String command, String[] arguments) {
        Engine system = clustered.system();
        return switch (command) {
            case "open" -> {
                List<String> opened = new ArrayList<>();
                for (int i = 0; i < Integer.parseInt(arguments[0]); i++) {
                    opened.add(system.spawn(new Account.Open()).toString());
                }
                yield String.join(" ", opened);
            }
            case "begin" -> {
                system.send(account(arguments[0]), new Account.Begin(account(arguments[1])));
                yield "";
            }
            case "occupy" -> {
                SharedThreads.occupy();
                yield "";
            }
            case "end" -> {
                system.send(system.all(Account.class), new Account.End());
                yield "";
            }
            case "watch" -> {
                Arrays.stream(arguments).map(this::account).forEach(accounts::add);
                yield "";
            }
            case "snapshot" -> system.snapshot().join().name();
            case "cluster-snapshot" -> Long.toString(clustered.cluster().snapshots().complete().number());
            case "tell" -> statement(account(arguments[0])).toString();
            case "sum" -> system.collect(system.all(Account.class), new Account.Ask(),
                    Collectors.reducing(Statement.NONE, Statement::plus)).join().toString();
            case "asks" -> asks();
            case "enter" -> enter(Integer.parseInt(arguments[0]));
            case "customers" -> {
                List<Customer.Visits> all = system.collect(system.all(Customer.class), new Customer.Tell(),
                        Collectors.<Customer.Visits>toList()).join();
                yield all.stream().map(Customer.Visits::name).distinct().count() + " names of " + all.size();
            }
            case "move" -> {
                clustered.cluster().move(Integer.parseInt(arguments[0]), arguments[1]);
                yield "";
            }
            case "delay" -> Long.toString(
                    clustered.links().stream().mapToLong(LinkView::roundTripNanos).max().orElse(0) / 1_000_000);
            case "leader" -> clustered.cluster().leader().orElse("");
            default -> throw new IllegalArgumentException(command);
        };
    }

    /** Asks again if a machine fails meanwhile. */
    private Statement statement(Id<Account> account) {
        while (true) {
            try {
                return clustered.system().ask(account, new Account.Ask(), FOREVER).join();
            } catch (CompletionException e) {
                if (!(e.getCause() instanceof DomainLostException)) {
                    throw e;
                }
            }
        }
    }

    /** Lets customers enter who may be here already. Returns a hash of their ids, and how many live in each domain. */
    private String enter(int count) {
        List<CompletableFuture<Id<Customer>>> customers =
                IntStream.range(0, count).mapToObj(number -> customer("C" + number)).toList();
        List<Id<Customer>> ids = customers.stream().map(CompletableFuture::join).toList();
        return ids.hashCode() + " " + ids.stream()
                .collect(Collectors.groupingBy(id -> Id.domain(id.bits()), TreeMap::new, Collectors.counting()));
    }

    /** Asks again if a machine fails meanwhile. */
    private CompletableFuture<Id<Customer>> customer(String name) {
        return clustered.system()
                .findOrSpawn(new Customer.Enter(name))
                .exceptionallyCompose(failure -> failure.getCause() instanceof DomainLostException
                        || failure instanceof DomainLostException
                                ? customer(name)
                                : CompletableFuture.failedFuture(failure));
    }

    private Id<Account> account(String text) {
        return clustered.system().parse(Account.class, text);
    }

    private synchronized String asks() {
        return open.get() + " " + outcomes;
    }

    private synchronized void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }

    /** Asks accounts, and opens and closes others, in all domains of this machine. */
    private void work() {
        try {
            for (Engine system : clustered.systems()) {
                visit(system, turn);
            }
        } catch (ActorSystemStoppedException e) {
            // has left this machine
        } catch (IOException | RuntimeException e) {
            Commands.say("FAILED " + e);
            throw new IllegalStateException(e); // ends the work
        }
        turn++;
    }

    private void visit(Engine system, int turn) throws IOException {
        Id<Account> guest = system.spawn(new Account.Open());
        Files.writeString(ids, guest + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        if (turn % 4 > 0) {
            system.send(guest, new Account.Close());
        }
        if (!accounts.isEmpty()) {
            open.incrementAndGet();
            CompletableFuture<Statement> answer =
                    system.ask(accounts.get(turn % accounts.size()), new Account.Ask(), FOREVER);
            var _ = answer.whenComplete((_, failure) -> {
                open.decrementAndGet();
                Throwable reason = failure instanceof CompletionException ? failure.getCause() : failure;
                count(reason == null ? "answered"
                        : reason instanceof DomainLostException ? "lost" : reason.getClass().getSimpleName());
            });
        }
    }
}
