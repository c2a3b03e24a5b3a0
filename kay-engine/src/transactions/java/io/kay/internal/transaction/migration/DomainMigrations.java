package io.kay.internal.transaction.migration;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.dispatch.plain.OnlineMigration;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.transaction.migration.MigrationProgress.State;
import io.kay.internal.turn.Bytes;

/**
 * Knows how far the online migrations of one domain are, and when each may begin: all domains have its method, and have
 * finished the earlier migrations of its type. Any thread.
 */
public final class DomainMigrations {

    private static final Logger LOG = LoggerFactory.getLogger(OnlineMigration.class);
    private static final String SERVICE = "migrations/1";
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final Registry registry;
    private final DomainCalls calls;
    private final boolean inCluster;
    private final List<Step> steps = new ArrayList<>();

    /** What a domain has answered, and the reason to wait for it if a migration is not among that. */
    private record Report(List<MigrationProgress> migrations, String ifMissing) {}

    public DomainMigrations(Registry registry, DomainCalls calls, boolean inCluster) {
        this.registry = registry;
        this.calls = calls;
        this.inCluster = inCluster;
        for (RegisteredType<?> type : registry.types()) {
            OnlineMigration.of(type.definition()).forEach(migration -> steps.add(new Step(type, migration)));
        }
        calls.serve(SERVICE, _ -> CompletableFuture.completedFuture(Bytes.of(out -> {
            for (Step step : steps) {
                step.here().write(out);
            }
        })));
    }

    /** The migrations of a type, in their order. */
    public List<Step> of(String type) {
        return steps.stream().filter(step -> step.type.equals(type)).toList();
    }

    /** The migrations of this build in all domains. None counts as finished while a domain does not answer. */
    public CompletableFuture<List<MigrationProgress>> everywhere() {
        return steps.isEmpty() ? CompletableFuture.completedFuture(List.of())
                : askOthers().thenApply(reports -> steps.stream().map(step -> step.with(reports)).toList());
    }

    private CompletableFuture<List<Report>> askOthers() {
        List<Integer> domains = inCluster ? registry.homes().all() : List.of(registry.domain());
        if (domains.isEmpty()) {
            return CompletableFuture.completedFuture(List.of(new Report(List.of(), "the cluster to form")));
        }
        List<CompletableFuture<Report>> reports =
                domains.stream().filter(domain -> domain != registry.domain()).map(this::ask).toList();
        return CompletableFuture.allOf(reports.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> reports.stream().map(CompletableFuture::resultNow).toList());
    }

    private CompletableFuture<Report> ask(int domain) {
        return calls.callBriefly(domain, SERVICE, Bytes.NONE, TIMEOUT)
                .thenApply(answer -> new Report(Bytes.parse(answer, MigrationProgress::readAll),
                        "the update of domain " + domain))
                .exceptionally(_ -> new Report(List.of(), "domain " + domain + ", which is away or not updated"));
    }

    /** One migration in this domain. */
    public final class Step {

        final String type;
        final OnlineMigration migration;
        private final MigrationProgress none;
        /** By partition. Guarded by this step, like the fields below. */
        private final MigrationProgress[] parts;
        private final List<Runnable> passes = new ArrayList<>();
        private String obstacle = "its start";
        private boolean asking;

        private Step(RegisteredType<?> type, OnlineMigration migration) {
            this.type = type.name();
            this.migration = migration;
            this.none = new MigrationProgress(type.name(), migration.number(), migration.method(), State.FINISHED, 0,
                    0, 0, List.of(), "");
            this.parts = new MigrationProgress[type.mailboxes().size()];
            Arrays.fill(parts, none.waitingFor(obstacle));
        }

        String name() {
            return type + "." + migration.method();
        }

        /** Notes how to wake the pass of a partition when the migration may be able to begin. */
        synchronized void join(Runnable wake) {
            passes.add(wake);
        }

        private synchronized List<Runnable> passes() {
            return List.copyOf(passes);
        }

        /** A partition reports that it has finished only when no crash can undo that. */
        void report(int partition, MigrationProgress progress) {
            MigrationProgress sum;
            synchronized (this) {
                parts[partition] = progress;
                sum = progress.state() == State.FINISHED ? here() : progress;
            }
            if (sum.state() == State.FINISHED) {
                if (sum.migrated() > 0) {
                    LOG.info("The migration {} is finished{}, after {} instances", name(),
                            inCluster ? " in domain " + registry.domain() : "", sum.migrated());
                }
                of(type).forEach(step -> step.passes().forEach(Runnable::run));
            }
        }

        private synchronized MigrationProgress here() {
            return Stream.of(parts).reduce(none, MigrationProgress::plus);
        }

        private Optional<MigrationProgress> in(Report report) {
            return report.migrations.stream().filter(each -> each.isOf(type, migration.number())).findFirst();
        }

        private MigrationProgress with(List<Report> reports) {
            return reports.stream()
                    .map(report -> in(report).orElseGet(() -> none.waitingFor(report.ifMissing)))
                    .reduce(here(), MigrationProgress::plus);
        }

        /** What the migration waits for, or an empty text. It asks the other domains, so that a later call may know. */
        String obstacle() {
            if (!inCluster) {
                return obstacleIn(List.of());
            }
            synchronized (this) {
                if (asking || obstacle.isEmpty()) {
                    return obstacle;
                }
                asking = true;
            }
            var _ = askOthers().thenApply(this::obstacleIn).thenAccept(this::heard);
            synchronized (this) {
                return obstacle;
            }
        }

        private synchronized void heard(String found) {
            obstacle = found;
            asking = false;
        }

        private String obstacleIn(List<Report> reports) {
            Stream<String> older = reports.stream().filter(report -> in(report).isEmpty()).map(Report::ifMissing);
            Stream<String> earlier = of(type).stream()
                    .filter(step -> step.migration.number() < migration.number()
                            && step.with(reports).state() != State.FINISHED)
                    .map(step -> "the migration " + step.name());
            return Stream.concat(older, earlier).findFirst().orElse("");
        }
    }
}
