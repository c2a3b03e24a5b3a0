package io.kay.internal.link.subscriber;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.kay.annotation.Formerly;
import io.kay.hidden.Hidden;
import io.kay.internal.emit.EmittedClass;
import io.kay.internal.emit.FeedEvent;
import io.kay.internal.storage.migration.KeptRefusals;
import io.kay.subscription.SubscriptionLostException;
import io.kay.upgrade.Backfill;

/** What becomes of an emitted value on its way over a link, also to another version. */
class ValueReaderTest {

    sealed interface News {}

    enum Mood {
        CALM, CROSS
    }

    record Everything(String text, BigDecimal price, Instant at, Mood mood, Optional<Long> some, @Nullable String none,
            Map<String, List<Integer>> parts, @Hidden String secret) {}

    record Score(long points, @Formerly("who") String player, @Backfill("shop") String source) implements News {}

    @Formerly("Goal")
    record Hit(int minute) implements News {}

    record Pin(@Hidden String digits) {
        Pin {
            if (digits.length() != 4) {
                throw new IllegalArgumentException(digits);
            }
        }
    }

    // As another version has them
    record OldScore(int points, String who) {}

    record WideHit(long minute) {}

    record OldPin(String digits) {}

    private static @Nullable Object pass(Object value, String name, Class<?> wanted) {
        EmittedClass own = EmittedClass.of(value.getClass());
        FeedEvent sent = new EmittedClass(name, own.formerNames(), own.schema()).write(1, value);
        FeedEvent arrived = FeedProtocol.read(FeedProtocol.write(List.of(sent, sent))).getLast();
        Item item = new Item();
        var _ = item.fill(arrived, 0);
        return new ValueReader(wanted, ValueReaderTest.class.getClassLoader(), new KeptRefusals()).read(item);
    }

    @Test
    void aValueArrivesAsItWasWithItsHiddenParts() {
        Everything value = new Everything("3:ü\n😀", new BigDecimal("1.50"), Instant.EPOCH, Mood.CROSS, Optional.of(7L),
                null, Map.of("a", List.of(1, 2)), "secret");
        assertThat(pass(value, Everything.class.getName(), Everything.class)).isEqualTo(value);
    }

    @Test
    void aValueOfAnotherVersionIsConvertedAsAnAnswerIs() {
        assertThat(pass(new OldScore(3, "ann"), Score.class.getName(), Score.class))
                .isEqualTo(new Score(3, "ann", "shop"));
        assertThat(pass(new WideHit(90), "old.Match$Goal", News.class)).isEqualTo(new Hit(90));
    }

    @Test
    void aValueThatDoesNotFitEndsTheSubscriptionAndIsNotShown() {
        assertThatThrownBy(() -> pass(new WideHit(1L << 40), Hit.class.getName(), Hit.class))
                .isInstanceOf(SubscriptionLostException.class)
                .hasMessageContaining("Hit cannot reach its subscriber");
        assertThatThrownBy(() -> pass(new OldPin("12345"), Pin.class.getName(), Pin.class))
                .isInstanceOf(SubscriptionLostException.class)
                .hasNoCause()
                .message()
                .doesNotContain("12345");
    }

    @Test
    void anUnknownRecordIsLeftOutOnlyWhereItCannotBeWanted() {
        assertThat(pass(new OldPin("1"), "next.Match$Foul", Score.class)).isNull();
        assertThatThrownBy(() -> pass(new OldPin("1"), "next.Match$Foul", News.class))
                .isInstanceOf(SubscriptionLostException.class)
                .hasMessageContaining("no such record");
    }

    @Test
    void aClassThatCannotBeEmittedIsNamedWithItsPart() {
        record Vague(List<Object> things) {}
        assertThatThrownBy(() -> EmittedClass.of(Vague.class)).hasMessageContainingAll("Vague", "java.lang.Object");
        assertThatThrownBy(() -> EmittedClass.of(String.class)).hasMessageContaining("put the value into a record");
    }
}
