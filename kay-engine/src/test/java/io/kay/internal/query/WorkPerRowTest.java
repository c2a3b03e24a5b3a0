package io.kay.internal.query;

import static io.kay.internal.query.Article__Fields.NOTES_VALUE;
import static io.kay.internal.query.Article__Fields.PRICE;
import static io.kay.internal.query.Article__Fields.RANK;
import static io.kay.internal.query.Article__Fields.TEXT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.management.ManagementFactory;
import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.sun.management.ThreadMXBean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.kay.Id;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.query.Condition;
import io.kay.query.InvalidQueryException;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;

/** The extreme inputs are so large that quadratic work would take hours. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WorkPerRowTest {

    @AutoClose private final ActorTestKit kit = ActorTestKit.of(Article.class).inOrder();
    private final Query<Article> all = Query.from(kit.system().actors(Article.class));

    private long count(Condition<Article> condition) {
        return all.where(condition).count().join();
    }

    @Test
    @Slow
    void aLongTermIsSearchedInALongTextInOneReading() {
        kit.send(kit.spawn(new Article.Write(0, "", 2_000_000)), new Article.Annotate(2, 1_000_000));
        String term = "x".repeat(500_000);

        assertThat(count(TEXT.contains(term))).isOne();
        assertThat(count(TEXT.contains(term + "y"))).isZero();
        assertThat(count(TEXT.endsWith(term + "y"))).isZero();
        assertThat(count(TEXT.likeIgnoringCase("%" + term + "Y%"))).isZero();
        assertThat(count(TEXT.like("%x".repeat(100_000) + "%y%"))).isZero();
        assertThat(count(TEXT.like("%" + "x_".repeat(999) + "y%"))).isZero();
        assertThat(count(NOTES_VALUE.contains("n".repeat(500_000) + "y"))).isZero();
    }

    @Test
    void patternsMatchAsInSql() {
        Seeds.of(WorkPerRowTest.class, 1, 1).forEach(seed -> {
            Random random = new Random(seed);
            List<String> signs = List.of("a", "a", "a", "b", "A", "\n", "%", "_", "\\", "é", "😀", "𐐀", "𐐨");
            try (ActorTestKit own = ActorTestKit.of(Article.class).inOrder()) {
                List<String> texts = Stream.generate(() -> any(random, signs, 9)).limit(200).toList();
                texts.forEach(text -> own.spawn(new Article.Write(0, text, 0)));
                Query<Article> query = Query.from(own.system().actors(Article.class));
                for (int i = 0; i < 400; i++) {
                    String like = any(random,
                            List.of("%", "%", "%", "_", "_", "a", "a", "b", "😀", "𐐨", "É", "\\%", "\\_", "\\\\",
                                    "\\a"),
                            7);
                    Pattern same = regex(like, i % 2 == 0 ? 0 : Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

                    assertThat(query.where(i % 2 == 0 ? TEXT.like(like) : TEXT.likeIgnoringCase(like)).count().join())
                            .as(like)
                            .isEqualTo(texts.stream().filter(same.asMatchPredicate()).count());
                }
            }
        });
    }

    private static String any(Random random, List<String> signs, int bound) {
        return random.ints(random.nextInt(bound), 0, signs.size()).mapToObj(signs::get).collect(Collectors.joining());
    }

    private static Pattern regex(String like, int flags) {
        return Pattern.compile(Pattern.compile("\\\\?(.)").matcher(like).results().map(sign -> switch (sign.group()) {
            case "%" -> ".*";
            case "_" -> ".";
            default -> Pattern.quote(sign.group(1));
        }).collect(Collectors.joining()), flags | Pattern.DOTALL);
    }

    @Test
    void aPartIsFoundAfterANearMatchThatOverlapsIt() {
        kit.spawn(new Article.Write(0, "aabaabaaab" + "ab".repeat(100) + "c", 0));

        assertThat(count(TEXT.contains("aabaaab"))).isOne();
        assertThat(count(TEXT.like("%" + "a_".repeat(70) + "c%"))).isOne();
        assertThat(count(TEXT.like("%" + "b_".repeat(70) + "c%"))).isZero();
    }

    @Test
    void aPatternWithoutMeaningOrBoundIsRefused() {
        assertThatThrownBy(() -> count(TEXT.like("a\\"))).hasMessageContainingAll("text", "backslash");
        assertThatThrownBy(() -> count(TEXT.like("%" + "_".repeat(2001) + "%"))).cause()
                .isInstanceOf(InvalidQueryException.class)
                .hasMessageContainingAll("text", "2000");
    }

    @Test
    void oneDecimalWithALargeExponentDoesNotMakeTheOtherRowsOfASumExpensive() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (int i = 0; i < 2000; i++) {
            Article.Price price = i == 0 ? new Article.Price(1, 32_767)
                    : i / 64 % 2 == 0 ? new Article.Price(10, 1) : new Article.Price(100_000_000_000_000_000L, 17);
            kit.send(kit.spawn(new Article.Write(i, "", 0)), price);
        }
        kit.run();
        long before = threads.getCurrentThreadAllocatedBytes();

        assertThat(all.summary(PRICE).join().sum())
                .isEqualByComparingTo(BigDecimal.valueOf(1999).add(BigDecimal.valueOf(1, 32_767)));

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(20_000_000);
    }

    @Test
    void groupsWhoseKeysHaveOneHashCodeStayApart() {
        List<String> keys = IntStream.range(0, 256)
                .mapToObj(i -> Integer.toBinaryString(256 + i).replace("0", "Aa").replace("1", "BB"))
                .toList();
        Stream.concat(keys.stream(), keys.stream()).forEach(key -> kit.spawn(new Article.Write(0, key, 0)));

        assertThat(all.countBy(TEXT).join()).containsOnlyKeys(keys)
                .allSatisfy((_, count) -> assertThat(count).isEqualTo(2));
    }

    @Test
    void decimalsWithHugeExponentsAreOrderedButNotSummed() {
        List<Id<Article>> ids = IntStream.range(0, 300).mapToObj(i -> kit.spawn(new Article.Write(i, "", 0))).toList();
        kit.send(ids.get(1), new Article.Price(1, 500_000_000));
        kit.send(ids.get(2), new Article.Price(-1, 500_000_000));
        kit.send(ids.get(3), new Article.Price(1, -500_000_000));

        assertThat(IntStream.range(0, 4)
                .mapToObj(
                        skip -> all.orderBy(PRICE.ascending()).skip(skip).limit(1).list().join().getFirst().get(RANK)))
                .containsExactly(2, 0, 1, 4);
        assertThat(all.orderBy(PRICE.descending()).skip(1).limit(1).list().join().getFirst().get(RANK)).isEqualTo(299);
        assertThat(all.countBy(PRICE).join()).hasSize(300);
        assertThatThrownBy(all.summary(PRICE)::join).cause()
                .isInstanceOf(InvalidQueryException.class)
                .hasMessageContainingAll("price", "exponent");
    }
}
