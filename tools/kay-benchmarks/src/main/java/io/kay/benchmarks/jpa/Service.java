package io.kay.benchmarks.jpa;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.context.ConfigurableApplicationContext;

import io.kay.CommitStatistics;
import io.kay.Snapshot;
import io.kay.benchmarks.harness.Libraries;
import io.kay.benchmarks.harness.ResidentJvm;
import io.kay.cluster.ClusteredSystem;
import io.kay.engine.Engine;
import io.kay.internal.storage.save.Snapshots;

/** The main class of a side's JVM. Its commands prepare and examine the service; all load comes by HTTP. */
final class Service implements ResidentJvm.Commands {

    enum Command {
        START, FILL, ARTICLES, EDITS, SNAPSHOT_BYTES, LOG_BYTES, SNAPSHOT, UNDER_WAY, AWAIT_SNAPSHOT, SNAPSHOTS, STOP
    }

    private final List<CompletableFuture<Snapshot>> requested = new ArrayList<>();
    private @Nullable ConfigurableApplicationContext context;

    public static void main(String[] arguments) {
        ResidentJvm.serve(new Service());
    }

    @Override
    public long obey(String[] words) throws InterruptedException {
        return switch (Command.valueOf(words[0])) {
            case START -> start(words[1], words[2], Kind.valueOf(words[3]));
            case FILL -> {
                blog().fill(Integer.parseInt(words[1]));
                yield 0;
            }
            case ARTICLES -> blog().count();
            case EDITS -> blog().edits();
            case SNAPSHOT_BYTES -> snapshots().flatMap(one -> one.last().stream()).mapToLong(Snapshot::bytes).sum();
            case LOG_BYTES -> snapshots().flatMap(one -> one.commits().stream())
                    .mapToLong(CommitStatistics::logBytes)
                    .sum();
            case SNAPSHOT -> {
                snapshots().map(Snapshots::take).forEach(requested::add);
                yield requested.size();
            }
            case UNDER_WAY -> isUnderWay() ? 1 : 0;
            case AWAIT_SNAPSHOT -> {
                while (isUnderWay()) {
                    Thread.sleep(20);
                }
                yield 0;
            }
            case SNAPSHOTS -> snapshots().mapToLong(Snapshots::taken).sum();
            case STOP -> {
                snapshots().forEach(Snapshots::requireLast);
                long begin = System.nanoTime();
                Objects.requireNonNull(context).close();
                yield System.nanoTime() - begin;
            }
        };
    }

    /** Throws if a snapshot that was asked for has failed. */
    private boolean isUnderWay() {
        requested.removeIf(snapshot -> snapshot.getNow(null) != null);
        return !requested.isEmpty() || snapshots().anyMatch(Snapshots::isUnderWay);
    }

    /** Returns the port, once all domains run. */
    private int start(String url, String directory, Kind kind) throws InterruptedException {
        String[] properties = {"spring.main.web-application-type=servlet", "server.port=0", "server.address=127.0.0.1",
                "spring.threads.virtual.enabled=true", "server.tomcat.max-keep-alive-requests=-1",
                "server.tomcat.keep-alive-timeout=1d", "server.tomcat.basedir=" + directory + "/tomcat",
                "logging.level.root=warn", "kay.snapshot.on-shutdown=false",
                "kay.storage=" + (kind == Kind.DIRECTORY ? "file:" + directory + "/state" : "jdbc"),
                Libraries.SPRING_DATA + "=" + (kind == Kind.JPA ? "org.springframework." : Libraries.KAY)};
        context = kind == Kind.JPA ? JpaBlog.start(url, properties)
                : KayBlog.start(url, directory, kind.domains, properties);
        while (snapshots().count() < kind.domains) {
            Thread.sleep(20);
        }
        return context.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
    }

    private Blog blog() {
        return Objects.requireNonNull(context).getBean(Blog.class);
    }

    /** Those of each domain; none for JPA. */
    private Stream<Snapshots> snapshots() {
        ConfigurableApplicationContext beans = Objects.requireNonNull(context);
        ClusteredSystem pod = beans.getBeanProvider(ClusteredSystem.class).getIfAvailable();
        return (pod == null ? beans.getBeanProvider(Engine.class).stream() : pod.systems().stream())
                .flatMap(system -> system.snapshots().stream());
    }
}
