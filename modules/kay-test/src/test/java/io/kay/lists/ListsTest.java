package io.kay.lists;

import static io.kay.lists.Post__Fields.CODE_BLOG;
import static io.kay.lists.Post__Fields.CODE_NUMBER;
import static io.kay.lists.Post__Fields.DAY;
import static io.kay.lists.Post__Fields.MOODS_VALUE;
import static io.kay.lists.Post__Fields.TAGS;
import static io.kay.lists.Post__Fields.TAGS_VALUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.index.Explanation;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.query.QueryPage;
import io.kay.test.ActorTestKit;

@Slow
@Promise(page = "docs/queries.md#add-an-index",
        value = "Indexes serve orders, ranges and elements, results show what they refer to, and a query by key"
                + " asks only its domains")
class ListsTest {

    private static final int POSTS = 1500;

    record Name(String name) {}

    record Teaser(int day, Name author) {}

    record Full(Optional<Name> editor, List<Name> readers, Set<Name> fans, Teaser previous) {}

    record Link(Post.Code previous) {}

    record Chain(int day, Chain previous) {}

    interface Card {

        interface Person {
            String name();
        }

        int getDay();

        Person getAuthor();

        default String line(String separator) {
            return getDay() + separator + getAuthor().name();
        }
    }

    @AutoClose private final ActorTestKit kit =
            ActorTestKit.of(Post.class, Writer.class).settings(builder -> builder.partitions(1)).machines(2).inOrder();
    private final Actors<Post> posts = kit.actors(Post.class);
    private final Query<Post> all = Query.from(posts);
    private final Query<Post> newest = all.orderBy(DAY.descending());

    ListsTest() {
        kit.actors(Writer.class).of(0).rename("Ann");
        kit.actors(Writer.class).of(1).rename("Bob");
        IntStream.range(0, POSTS)
                .forEach(number -> kit.system().actors(Post.class).send(Post.code(number), Post::write));
        kit.run();
    }

    private Query<Post> numbered(int number) {
        return all.where(CODE_BLOG.is(number % 10).and(CODE_NUMBER.is(number)));
    }

    private void review(int number) {
        posts.of(Post.code(number)).review(kit.actors(Writer.class).find(1).join().orElseThrow(), List.of(1, 2, 0));
    }

    @Test
    void anOrderReadsOnlyItsLimitInEachPartition() {
        Query<Post> ofAnn = newest.where(Condition.of("author", Operator.IN, 0)).limit(3);

        assertThat(newest.limit(20).explain().join()).isEqualTo(new Explanation(true, 40, 40));
        assertThat(ofAnn.explain().join()).isEqualTo(new Explanation(true, 6, 6));
        assertThat(ofAnn.list(Teaser.class).join()).map(Teaser::day).containsExactly(748, 747, 745);
        assertThat(newest.limit(20).explainedPage().join().read()).isEqualTo(new Explanation(true, 40, POSTS));
    }

    @Test
    void rangesPrefixesAndElementsReadOnlyTheirMatches() {
        review(7);

        Map.of(DAY.atLeast(10).and(DAY.lessThan(13)), 6,
                Condition.<Post>of("title", Operator.LIKE, "The same long beginning 77%"), 11,
                TAGS.contains("tag 8"), 3, TAGS.contains("tag 7"), 2, TAGS.contains("reviewed"), 1,
                Condition.<Post>of("moods", Operator.CONTAINS, Post.Mood.GLAD), 1,
                Condition.<Post>of("readers", Operator.CONTAINS, 2), 1)
                .forEach((condition, matches) -> assertThat(all.where(condition).explain().join()).as("%s", condition)
                        .isEqualTo(new Explanation(true, matches, matches)));
    }

    @Test
    void aRareTagIsLookedUpAndACommonOneFollowsTheOrder() {
        assertThat(newest.where(TAGS.contains("tag 8")).limit(5).explain().join())
                .isEqualTo(new Explanation(true, 3, 3));
        assertThat(newest.where(TAGS.contains("all")).limit(5).explain().join())
                .isEqualTo(new Explanation(true, 10, 10));
    }

    @Test
    void anInstanceCountsOnceForEachOfItsElements() {
        review(7);

        assertThat(all.countBy(TAGS_VALUE).join()).hasSize(502)
                .containsAllEntriesOf(Map.of("all", POSTS - 1L, "tag 7", 2L, "reviewed", 1L));
        assertThat(all.countBy(MOODS_VALUE).join()).isEqualTo(Map.of(Post.Mood.GLAD, 1L));
        assertThat(all.summaryBy(TAGS_VALUE, DAY).join().get("tag 8").sum()).isEqualByComparingTo("762");
        assertThatThrownBy(() -> all.groups(List.of("tags.value", "moods.value"), List.of()))
                .hasMessageContaining("group by one of them");
    }

    @Test
    void aResultShowsWhatItRefersTo() {
        review(7);
        Name ann = new Name("Ann");
        Name bob = new Name("Bob");

        assertThat(all.orderBy(CODE_NUMBER.ascending()).limit(3).page(Teaser.class).join())
                .isEqualTo(
                        new QueryPage<>(List.of(new Teaser(0, ann), new Teaser(0, bob), new Teaser(1, null)), POSTS));
        assertThat(numbered(7).list(Full.class).join())
                .containsExactly(new Full(Optional.of(bob), List.of(bob, ann), Set.of(bob), new Teaser(3, ann)));
        assertThat(all.list(Full.class).join()).hasSize(POSTS)
                .filteredOn(post -> post.previous == null)
                .containsExactly(new Full(Optional.empty(), List.of(), Set.of(), null));
        assertThat(numbered(0).list(Link.class).join()).containsExactly(new Link(Post.code(-1)));
        assertThatThrownBy(() -> all.list(Chain.class)).hasMessage(
                "Post.previous cannot be read as Chain, which would contain itself; declare it as KeyAddress");
    }

    @Test
    void aResultMayBeAnInterface() {
        Card card = numbered(6).listAs(Card.class).join().getFirst();

        assertThat(card.line(" by ")).isEqualTo("3 by Ann");
        assertThat(numbered(6).listAs(Card.class).join()).containsExactly(card);
        assertThat(numbered(7).listAs(Card.class).join()).doesNotContain(card);
        assertThatThrownBy(() -> all.listAs(String.class))
                .hasMessageStartingWith("A result cannot be a String; use a record or an interface");
    }

    @Test
    void aQueryByKeyOrShardKeyNeedsNoOtherDomain() {
        int near = all.in(0).limit(1).list().join().getFirst().get(CODE_NUMBER);
        kit.network().cut(0, 1);
        CompletableFuture<Long> everywhere = all.where(CODE_NUMBER.is(near)).count();

        assertThat(numbered(near).explain().join()).isEqualTo(new Explanation(true, 1, 1));
        assertThat(all.where(numbered(near).condition().or(numbered((near + 10) % POSTS).condition())).stream())
                .hasSize(2);
        assertThat(all.where(CODE_BLOG.is(near % 10)).count().join()).isEqualTo(POSTS / 10);
        assertThat(all.where(Post__Fields.ID.in(numbered(near).ids().join())).stream()).hasSize(1);
        assertThat(everywhere).isNotDone();
        kit.network().heal();
    }
}
