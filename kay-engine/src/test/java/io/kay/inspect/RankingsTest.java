package io.kay.inspect;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.PanicScope;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.inspect.Article.Break;
import io.kay.inspect.Article.Fill;
import io.kay.inspect.Article.Offer;
import io.kay.inspect.Article.Price;
import io.kay.inspect.Article.View;
import io.kay.internal.sample.Ranking;
import io.kay.internal.sample.Ranking.Entry;
import io.kay.link.DomainIdentity;
import io.kay.simulation.Simulation;

/** The hot, backlogged and large instances of a domain, in simulated time. */
class RankingsTest {

    private static final int PARTITIONS = 4;

    private final Simulation simulation = Simulation.inOrder();
    private final List<Engine> systems = new ArrayList<>();
    private Engine system;
    private RowReader reader;
    private List<Id<Article>> articles;

    private Engine domain(int number, PanicScope scope) {
        Engine engine = simulation.drive(new ActorSystemBuilder())
                .domain(new DomainIdentity(number, 1, 1, Map.of()))
                .workers(2)
                .partitions(PARTITIONS)
                .failurePolicy(FailurePolicy.PANIC)
                .panicScope(scope)
                .actorType(Article.class)
                .start();
        simulation.network().join(engine.endpoint(), engine.streams());
        systems.add(engine);
        return engine;
    }

    private void start(int instances, PanicScope scope) {
        system = domain(0, scope);
        reader = new RowReader(system.inspector(), "Article");
        articles = IntStream.range(0, instances).mapToObj(n -> system.findOrSpawn(new Offer("a" + n)).join()).toList();
    }

    @AfterEach
    void stop() {
        systems.forEach(each -> each.stop(Duration.ZERO));
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            while (simulation.step()) {
                // until nothing is left to do
            }
        } while (simulation.moveToTimer(end));
    }

    private void view(int article, int times) {
        for (int i = 0; i < times; i++) {
            system.send(articles.get(article), new View());
        }
    }

    private long id(int article) {
        return articles.get(article).bits();
    }

    private static KeyAddress<Article> key(int article) {
        return new KeyAddress<>(Article.class, "a" + article);
    }

    private Ranking hot() {
        pass(Duration.ZERO);
        return reader.hottest(10).ranking();
    }

    private Ranking largest(int limit) {
        CompletableFuture<Ranking> scan = reader.largest(reader.growing(), limit);
        pass(ofSeconds(1)); // it pauses between its slices
        return scan.join();
    }

    private Ranking backlog() {
        return Ranking.merge(IntStream.range(0, PARTITIONS).mapToObj(n -> reader.backlog(n, 10).join()).toList(), 10);
    }

    @Test
    void messagesAndQuestionsCountByIdByKeyAndFromOtherDomainsButBroadcastsDoNot() {
        start(5, PanicScope.SYSTEM);
        Engine other = domain(1, PanicScope.SYSTEM);
        hot();

        view(0, 400); // beyond the calls that are timed singly, so they come in batches
        view(1, 3);
        system.send(key(1), new View());
        system.ask(key(1), new Price()).join();
        system.ask(articles.get(2), new Price()).join();
        other.send(articles.get(2), new View());
        other.ask(articles.get(2), new Price()).join();
        system.send(system.all(Article.class), new View());
        system.collect(system.all(Article.class), new Price(), Collectors.counting()).join();

        assertThat(hot().top()).extracting(Entry::id, Entry::value, Entry::error)
                .containsExactly(tuple(id(0), 400L, 0L), tuple(id(1), 5L, 0L), tuple(id(2), 3L, 0L));
        assertThat(hot().total()).isEqualTo(408);
    }

    @Test
    void aBatchCountsOnlyTheCallsThatWereMade() {
        start(1, PanicScope.SYSTEM);
        hot();
        for (int i = 0; i < 5; i++) {
            system.send(articles.getFirst(), new Article.Withdraw());
        }

        assertThat(hot().top()).extracting(Entry::value).containsExactly(1L);
        assertThat(reader.label(id(0)).join()).isEqualTo(new Ranking.Label(null, Ranking.Status.DEAD));
    }

    @Test
    void theArticleWithSeventyPercentOfTheCallsIsFoundAmongMany() {
        start(2000, PanicScope.SYSTEM);
        hot();
        SplittableRandom random = new SplittableRandom(1);
        for (int call = 0; call < 100_000; call++) {
            view(call % 10 < 7 ? 1234 : random.nextInt(1234), 1);
        }

        Ranking ranking = hot();

        Entry hottest = ranking.top().getFirst();
        assertThat(reader.label(hottest.id()).join()).isEqualTo(new Ranking.Label("a1234", null));
        assertThat(hottest.error()).isBetween(Math.abs(hottest.value() - 70_000), 10_000L);
        assertThat((double) hottest.value() / ranking.total()).isBetween(0.65, 0.75);
        assertThat(ranking.top().get(1).value()).isLessThan(1000);
    }

    @Test
    void nothingIsCollectedWhileNobodyLooksAndOnlyTenSecondsAreKept() {
        start(2, PanicScope.SYSTEM);
        Sampler sampler = system.inspector().sampler();
        view(0, 100);
        pass(ofSeconds(1));
        backlog();
        largest(1);
        assertThat(sampler.isSampling()).isFalse();
        assertThat(sampler.sketches()).isZero();
        assertThat(hot().top()).isEmpty();

        for (int second = 0; second < 30; second++) {
            view(1, 1);
            pass(ofSeconds(1));
        }
        assertThat(sampler.sketches()).isEqualTo(10);
        assertThat(reader.hottest(1).covered()).isEqualTo(ofSeconds(10));
        assertThat(hot().total()).isEqualTo(10);

        pass(ofSeconds(61));
        view(0, 100);
        system.ask(articles.getFirst(), new Price()).join();
        assertThat(sampler.isSampling()).isFalse();
        assertThat(sampler.sketches()).isZero();
        assertThat(hot().top()).isEmpty();
    }

    @Test
    void messagesBehindAPausedInstanceAreAllCountedWithTheAgeOfTheOldest() {
        start(3, PanicScope.INSTANCE);
        system.send(articles.get(0), new Break());
        view(0, 4);
        pass(ofSeconds(30));
        system.send(key(0), new View());
        view(0, 30_000);
        view(1, 7);
        pass(ofSeconds(5));

        assertThat(backlog()).isEqualTo(
                new Ranking(30_005, 0, List.of(new Entry(id(0), 30_005, 0, ofSeconds(35).toNanos(), null))));
        assertThat(reader.label(id(0)).join()).isEqualTo(new Ranking.Label("a0", Ranking.Status.PAUSED));
    }

    @Test
    void aMessageThatWasSentWithABirthWaitsAsOne() {
        start(1, PanicScope.INSTANCE);
        system.send(articles.get(0), new Break());
        for (int i = 0; i < 5; i++) {
            system.send(new Article.Offer("a0"), new View());
        }
        pass(ofSeconds(1));

        assertThat(backlog().total()).isEqualTo(5);
        assertThat(backlog().top()).extracting(Entry::value).containsExactly(5L);
    }

    @Test
    void inAPausedSystemInboxesAreWalkedUpToABound() {
        start(3, PanicScope.SYSTEM);
        system.send(articles.get(0), new Break());
        pass(ofSeconds(1));
        view(1, 2);
        system.send(key(1), new View());
        system.send(system.all(Article.class), new View());
        system.send(key(99), new View());
        pass(ofSeconds(7));
        view(2, 1);
        pass(ofSeconds(1));

        assertThat(backlog().top()).extracting(Entry::id, Entry::value, Entry::error)
                .containsExactly(tuple(id(1), 3L, 0L), tuple(id(2), 1L, 0L));
        assertThat(backlog().top().getFirst().waitedNanos()).isEqualTo(ofSeconds(8).toNanos());

        view(2, 50_000);
        Ranking flooded = backlog();
        Entry worst = flooded.top().getFirst();
        assertThat(worst.value()).isBetween(19_000L, 20_000L);
        assertThat(worst.value() + worst.error()).isEqualTo(50_001);
        assertThat(flooded.notCounted()).isEqualTo(worst.error());
    }

    @Test
    void theLargestAreFoundByTheirListsMapsAndTexts() {
        start(500, PanicScope.SYSTEM);
        system.send(articles.get(10), new Fill(1000, "", ""));
        system.send(articles.get(20), new Fill(0, "d".repeat(5000), ""));
        system.send(articles.get(30), new Fill(1, "", "r".repeat(1000)));
        pass(Duration.ZERO);
        int row = system.inspector().type("Article").orElseThrow().rowBytes();

        Ranking ranking = largest(3);

        assertThat(ranking.top()).extracting(Entry::id, Entry::field)
                .containsExactly(tuple(id(10), "sales"), tuple(id(20), "description"), tuple(id(30), "reviews"));
        int pages = 384 + 8 * 1024 + 320 + 1; // the header, the leaves, their branch, and the byte that marks pages
        assertThat(ranking.top().getFirst().value()).isEqualTo(row + pages + 1 + "a10".length());
        assertThat(ranking.total()).isGreaterThan(500L * row + 14_000);
    }
}
