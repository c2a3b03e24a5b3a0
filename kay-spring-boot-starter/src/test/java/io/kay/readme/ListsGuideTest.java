package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.kay.fixtures.Slow;

/** Runs the blog of {@code docs/queries.md}, with their indexes and without. */
@Slow
@ExtendWith(OutputCaptureExtension.class)
class ListsGuideTest {

    private static final String READER =
            """
                    package blog;

                    import java.util.*;
                    import java.util.stream.*;
                    import org.springframework.data.domain.*;

                    public class Reader implements java.util.function.Supplier<List<?>> {
                        public interface More extends Articles {
                            interface Card { Byline getAuthor(); }

                            Window<Teaser> findFirstByOrderByPublished(ScrollPosition position);
                            Slice<Teaser> findByOrderByPublished(Pageable page);
                            Stream<Card> streamBySlug(String slug);
                            reactor.core.publisher.Flux<Teaser> readBySlug(String slug);
                        }

                        public List<?> get() {
                            try (var system = new io.kay.engine.ActorSystemBuilder().actorType(Article.class).actorType(Author.class).start()) {
                                system.actors(Author.class).of("u1").rename("Ann");
                                IntStream.rangeClosed(1, 10_001).forEach(n -> system.actors(Article.class).of("a" + n)
                                        .publish("u" + n % 10, java.time.Instant.ofEpochSecond(n), List.of(n == 11 ? "rare" : "news")));
                                More all = io.kay.repository.KayRepositories.create(system, More.class);
                                return IntStream.range(0, 25).mapToObj(_ -> List.of(all.findTop20ByOrderByPublishedDesc().getFirst(),
                                        all.findTop20ByAuthorOrderByPublishedDesc("u1").getLast(), all.findByTagsContaining("rare"),
                                        FrontPage.of(all).tags(), FrontPage.of(all).newest().total(),
                                        all.findFirstByOrderByPublished(all.findFirstByOrderByPublished(ScrollPosition.keyset()).positionAt(0)).toList(),
                                        all.findByOrderByPublished(PageRequest.of(0, 5)).hasNext(),
                                        all.streamBySlug("a1").map(More.Card::getAuthor).toList(), all.readBySlug("a1").blockLast())).toList().getLast();
                            }
                        }
                    }
                    """;

    @TempDir private Path folder;

    private void run(String leftOut) throws Exception {
        Documentation.compile(Stream
                .concat(Documentation.blocks(Documentation.root().resolve("docs/queries.md"), "java")
                        .stream()
                        .filter(source -> source.startsWith("package blog;")),
                        Stream.of(READER))
                .map(source -> source.replaceAll(leftOut, ""))
                .toList(), folder, "-parameters");
        try (URLClassLoader classes =
                new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader())) {
            assertThat((List<?>) ((Supplier<?>) classes.loadClass("blog.Reader").getConstructor().newInstance()).get())
                    .map(Object::toString)
                    .containsExactly(
                            "Teaser[slug=a10001, author=Byline[name=Ann]]",
                            "Teaser[slug=a9811, author=Byline[name=Ann]]",
                            "[Teaser[slug=a11, author=Byline[name=Ann]]]",
                            "{news=10000, rare=1}", "10001", "[Teaser[slug=a2, author=null]]", "true",
                            "[Byline[name=Ann]]", "Teaser[slug=a1, author=Byline[name=Ann]]");
        }
    }

    @Test
    void withItsIndexesNoMethodGetsAdvice(CapturedOutput log) throws Exception {
        run("");

        assertThat(log).doesNotContain("keeps reading");
    }

    @Test
    void withoutThemTheLogNamesEachOnce(CapturedOutput log) throws Exception {
        run("@(Ordered)?Index(\\(.*\\))?");

        String reads = " keeps reading many instances for few, now 10,001 for ";
        assertThat(log).containsOnlyOnce("More.findByTagsContaining" + reads + "1. Put @Index on Article.tags")
                .containsOnlyOnce("More.findTop20ByOrderByPublishedDesc" + reads
                        + "20. Put @OrderedIndex on Article.published")
                .containsOnlyOnce("More.findTop20ByAuthorOrderByPublishedDesc" + reads
                        + "20. Put @OrderedIndex(by = \"published\") on Article.author")
                .containsOnlyOnce("More.findFirstByOrderByPublished" + reads + "2. Put @OrderedIndex")
                .containsOnlyOnce("More.findByOrderByPublished" + reads + "6. Put @OrderedIndex");
    }
}
