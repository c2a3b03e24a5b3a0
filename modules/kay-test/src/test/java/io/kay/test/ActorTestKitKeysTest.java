package io.kay.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyTakenException;
import io.kay.NoSuchInstanceException;
import io.kay.failure.FailurePolicy;
import io.kay.test.Member.Credit;
import io.kay.test.Member.Give;
import io.kay.test.Member.Join;
import io.kay.test.Member.Points;
import io.kay.test.Member.Repay;

class ActorTestKitKeysTest {

    private static final int SEEDS = 100;

    private final ActorTestKitBuilder club = ActorTestKit.of(Member.class);

    private static KeyAddress<Member> card(long number) {
        return new KeyAddress<>(Member.class, number);
    }

    @Test
    void instancesAreFoundAndAskedByKey() {
        club.seeds(SEEDS, kay -> {
            assertThat(kay.find(card(7))).isEmpty();
            Id<Member> member = kay.findOrSpawn(new Join(7));

            kay.send(card(7), new Credit(3));

            assertThat(kay.ask(card(7), new Points())).isEqualTo(3);
            assertThat(kay.find(card(7))).contains(member);
            assertThat(kay.findOrSpawn(new Join(7))).isEqualTo(member);
            assertThat(kay.state(member)).containsEntry("card", 7L);
            assertThatThrownBy(() -> kay.trySpawn(new Join(7))).isInstanceOf(KeyTakenException.class);
            assertThat(kay.trySpawn(new Join(8))).isNotEqualTo(member);
        });
    }

    @Test
    void aMessageByKeyIsExpectedLikeAnyOther() {
        club.seeds(SEEDS, kay -> {
            Id<Member> one = kay.findOrSpawn(new Join(1));

            kay.send(one, new Give(2, 5));
            kay.send(one, new Give(2, 6));
            kay.send(one, new Repay(1, 4));

            kay.expect(new Credit(5)).from(one).to(card(2));
            assertThat(kay.state(kay.find(card(2)).orElseThrow())).hasEntrySatisfying("points",
                    points -> assertThat((Integer) points).isGreaterThanOrEqualTo(5));
            kay.expect(new Credit(6)).from(one).to(card(2));
            kay.expect(new Credit(4)).to(card(1));
            kay.expect(new Join(2)).from(one);
            kay.expect(new Join(2)).from(one);
            kay.expectNoMoreMessages();
            assertThat(kay.ask(card(2), new Points())).isEqualTo(11);
            assertThat(kay.trace())
                    .anyMatch(line -> line.endsWith(": Member " + one + " sends Credit[points=5] to Member 2"));
        });
    }

    @Test
    void aMessageToAKeyThatNobodyHasIsParkedAndFailsTheTest() {
        assertThatThrownBy(() -> club.seeds(1, kay -> {
            kay.send(card(9), new Credit(1));
            kay.run();
        })).hasMessageContainingAll("Credit[points=1] to Member is parked", "no Member has its key", "allowFailures()");
    }

    @Test
    void underThePolicyPanicAMessageToAKeyThatNobodyHasIsADeadLetter() {
        club.failurePolicy(FailurePolicy.PANIC).seeds(SEEDS, kay -> {
            kay.send(card(9), new Credit(1));
            kay.run();

            assertThat(kay.deadLetters()).singleElement().satisfies(letter -> {
                assertThat(letter.key()).isEqualTo("9");
                assertThat(letter.message()).isEqualTo(new Credit(1));
            });
            assertThat(kay.trace()).anyMatch(line -> line.endsWith("Credit[points=1] finds Member 9 dead"));
            assertThatThrownBy(() -> kay.expect(new Credit(1)).to(card(9)))
                    .hasMessageContaining("which was sent but not handled");
            assertThatThrownBy(() -> kay.ask(card(9), new Points())).isInstanceOf(NoSuchInstanceException.class);
        });
    }
}
