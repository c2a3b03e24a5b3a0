package io.kay.internal.query;

import static io.kay.internal.query.Article__Fields.PRICE;
import static io.kay.internal.query.Article__Fields.RANK;
import static io.kay.internal.query.Article__Fields.TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.SuppressWarnings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.ResumeAction;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Jvm;
import io.kay.fixtures.Slow;
import io.kay.internal.query.pass.QueryHost;
import io.kay.query.Query;
import io.kay.query.QuerySource;

/** Queries in a process of its own with a heap of 128 MB. */
@Slow
class SmallHeapQueriesTest {

    private static final int ARTICLES = 99_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private static final List<Thread> WORKERS = new CopyOnWriteArrayList<>();
    /** Keeps the heap full. */
    private static Object @Nullable [] ballast;
    private static volatile @Nullable Thread filler;

    @TempDir Path directory;

    @ActorType
    public static class Bookmark {

        @SuppressWarnings("UnusedVariable") private Id<Article> article;

        @Spawn
        public void set(Id<Article> marked) {
            article = marked;
        }
    }

    record Content(String text) {}

    record Marked(Content article) {}

    @Test
    void aResultThatRefersToMoreThanTheHeapIsRefused() throws Exception {
        assertThat(run("references", "-XX:+ExitOnOutOfMemoryError")).containsSubsequence("few 2000",
                "all InvalidQueryException", "rank 7");
    }

    @Test
    void anyPageAndEightGroupingsAtOnceAreAnsweredOrRefusedAndAsksGoOn() throws Exception {
        assertThat(run("many", "-XX:+ExitOnOutOfMemoryError")).containsSubsequence("page 0", "page 50000", "page 98980",
                "page 25000", "list InvalidQueryException", "groups 99000", "groups InvalidQueryException",
                "groups InvalidQueryException", "groups 50000", "groups 99000", "groups InvalidQueryException",
                "groups InvalidQueryException", "groups 50000", "panics 0", "workers 2", "rank 7");
    }

    @Test
    void theWorkersOutliveAQueryThatRunsOutOfHeap() throws Exception {
        assertThat(run("unbounded", "-XX:+UseG1GC", "-Dio.kay.query.heap=120m"))
                .containsSubsequence("list InspectionException", "workers 2", "rank 7");
    }

    @Test
    void theWorkersOutliveAHeapThatIsTooFullToRecordAPanic() throws Exception {
        assertThat(run("full", "-XX:+UseSerialGC", "-Xmx32m")).containsSubsequence("workers 2", "rank 7")
                .doesNotContain("panics 0");
    }

    private List<String> run(String scenario, String... options) throws Exception {
        Path output = directory.resolve("output");
        // Some scenarios choose their collector.
        Process process = Jvm.ordinary("-Xmx128m", "-XX:MaxDirectMemorySize=1g", "-XX:TieredStopAtLevel=1")
                .options(options)
                .main(SmallHeapQueriesTest.class, scenario)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(TIMEOUT)).as("it has ended").isTrue();
            return Files.readAllLines(output);
        } finally {
            process.destroyForcibly();
        }
    }

    public static void main(String[] scenario) {
        ActorSystem system = new ActorSystemBuilder().actorType(Article.class)
                .actorType(Bookmark.class)
                .workers(2)
                .askTimeout(TIMEOUT)
                .threads(task -> {
                    WORKERS.add(new Thread(task));
                    return WORKERS.getLast();
                })
                .start();
        Id<Article> asked = system.spawn(new Article.Write(7, "00007", 1500));
        IntStream.range(0, scenario[0].equals("full") ? 1000 : ARTICLES)
                .filter(rank -> rank != 7)
                .forEach(rank -> system.spawn(new Article.Write(rank, "%05d".formatted(rank), 1500)));
        Query<Article> all = Query.from(system.actors(Article.class)).within(TIMEOUT);
        var _ = all.count().join();
        switch (scenario[0]) {
            case "many" -> many(system, all, asked);
            case "references" -> references(system.actors(Bookmark.class), all);
            case "unbounded" -> {
                ballast = IntStream.range(0, 700).mapToObj(_ -> new byte[100_000]).toArray();
                System.out.println(told("list", all.list().thenApply(List::size)).join());
            }
            default -> fillHeapOnAWorker(system);
        }
        ballast = null;
        while (filler != null && filler.isAlive() && system.panics().isEmpty()) {
            Thread.yield();
        }
        System.out.println("panics " + system.panics().size());
        System.out.println("workers " + WORKERS.stream()
                .filter(thread -> thread.getName().contains("-worker-") && thread.isAlive())
                .count());
        system.resume(_ -> true, ResumeAction.SKIP_MESSAGE).join();
        System.out.println("rank " + system.ask(asked, new Article.WhichRank()).join());
        Runtime.getRuntime().halt(0);
    }

    private static void many(ActorSystem system, Query<Article> all, Id<Article> asked) {
        List<CompletableFuture<String>> results = new ArrayList<>();
        for (int skip : List.of(0, 50_000, 98_980)) {
            results.add(page(all.orderBy(RANK.ascending()).skip(skip)));
        }
        results.add(page(all.orderBy(TEXT.ascending()).skip(25_000)));
        results.add(told("list", all.list().thenApply(List::size)));
        for (int i = 0; i < 2; i++) {
            results.add(told("groups", all.countBy(RANK).thenApply(Map::size)));
            results.add(told("groups", all.countBy(TEXT).thenApply(Map::size)));
            results.add(told("groups", all.summaryBy(RANK, TEXT).thenApply(Map::size)));
            results.add(told("groups", all.where(RANK.lessThan(50_000)).summaryBy(RANK, PRICE).thenApply(Map::size)));
        }
        while (!results.stream().allMatch(CompletableFuture::isDone)) {
            var _ = system.ask(asked, new Article.WhichRank()).join();
        }
        results.forEach(result -> System.out.println(result.join()));
    }

    private static CompletableFuture<String> page(Query<Article> query) {
        return told("page", query.limit(20).list().thenApply(rows -> rows.getFirst().get(RANK)));
    }

    private static CompletableFuture<String> told(String what, CompletableFuture<?> result) {
        return result.handle(
                (value, failure) -> what + " "
                        + (failure == null ? value : failure.getCause().getClass().getSimpleName()));
    }

    /** Has a worker fill the heap to the last byte, and returns once it has ended or waits for room. */
    private static void fillHeapOnAWorker(ActorSystem system) {
        QueryHost host = ((TypeQueries) ((QuerySource.Provider) system.actors(Article.class)).querySource()).host();
        Thread.State waits = Thread.State.TIMED_WAITING;
        var _ = Thread.currentThread().isAlive() && Thread.currentThread().getState() != waits; // links these calls
        Thread.yield();
        host.partitions.all().getFirst().mailbox().execute(SmallHeapQueriesTest::fillHeap, _ -> {});
        while (filler == null || (filler.isAlive() && filler.getState() != waits)) {
            Thread.yield();
        }
    }

    private static void fillHeap() {
        int size = 1 << 20;
        while (true) {
            try {
                Object[] more = new Object[size];
                more[0] = ballast;
                ballast = more;
            } catch (OutOfMemoryError full) {
                if (size == 1) {
                    filler = Thread.currentThread();
                    throw full;
                }
                size /= 4;
            }
        }
    }

    private static void references(Actors<Bookmark> bookmarks, Query<Article> articles) {
        articles.ids().join().forEach(article -> bookmarks.spawn(bookmarks.birth(bookmark -> bookmark.set(article))));
        Query<Bookmark> all = Query.from(bookmarks).within(TIMEOUT);
        System.out.println(told("few", all.limit(2000).list(Marked.class).thenApply(List::size)).join());
        System.out.println(told("all", all.list(Marked.class).thenApply(List::size)).join());
    }
}
