package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.RefusedException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.engine.Engine;
import io.kay.internal.inspect.SlowBroadcast;
import io.kay.test.ActorTestKit;
import io.kay.transaction.Unique;
import io.kay.transaction.UniqueTogether;

/** A broadcast to a type with unique values shares a loop only if its handler cannot change or free any of them. */
class UniqueBroadcastTest {

    private static final int MEMBERS = 40;

    @ActorType(partitions = 1)
    @UniqueTogether(fields = {"row", "seat"})
    public static class Member {

        @Key private int number;
        @Unique private String email;
        private int row;
        private int seat;
        private int points;

        @Spawn
        public void join(String address, int place) {
            email = address;
            row = 1;
            seat = place;
        }

        public void award(int unlucky) {
            points += email.length();
            if (number == unlucky) {
                throw new RefusedException("No luck");
            }
        }

        public int points() {
            return points;
        }

        public void move(boolean really) {
            if (really) {
                prefix();
            }
        }

        private void prefix() {
            email = "new-" + email;
        }

        public void moveBack() {
            row++;
        }

        public Fate leave() {
            return Fate.DIE;
        }
    }

    private static Actors<Member> join(ActorTestKit kit) {
        Actors<Member> members = kit.actors(Member.class);
        IntStream.range(0, MEMBERS).forEach(number -> members.of(number).join(email(number), number));
        return members;
    }

    private static String email(int number) {
        return "m" + (100 + number);
    }

    @Test
    void onlyTheHandlersThatMayChangeOrFreeAValueRunAlone() {
        try (ActorTestKit kit = ActorTestKit.of(Member.class).inOrder()) {
            assertThat(((Engine) kit.system()).inspector().slowBroadcasts("Member")).extracting(SlowBroadcast::reason)
                    .map(reason -> reason.replace("Each instance runs alone, as Member has @Unique values, and ", ""))
                    .containsExactlyInAnyOrder("move may change email.", "moveBack may change row.",
                            "leave may end its instance.");
        }
    }

    @Test
    void aRefusalInTheLoopUndoesOnlyItsOwnCall() {
        try (ActorTestKit kit = ActorTestKit.of(Member.class).commits().inOrder().allowFailures()) {
            Actors<Member> members = join(kit);

            members.send(members.all(), member -> member.award(17));
            kit.run();
            kit.crash();

            List<Integer> points = kit.collect(members.all(), members.question(Member::points), Collectors.toList());
            assertThat(points).hasSize(MEMBERS).containsOnly(0, 4).containsOnlyOnce(0);
            assertThat(members.of(17).points()).isZero();
            assertThat(kit.parked()).hasSize(1);
        }
    }

    @Test
    void eachInstanceOfABroadcastClaimsItsNewValuesAndFreesItsOldOnes() {
        try (ActorTestKit kit = ActorTestKit.of(Member.class).inOrder()) {
            Actors<Member> members = join(kit);

            members.step(member -> member.move(false)).join(); // loops grow once a handler has proved fast
            members.step(member -> member.move(true)).join();
            members.step(Member::moveBack).join();

            for (int number = 0; number < MEMBERS; number++) {
                Member next = members.of(MEMBERS + number);
                int place = number;
                assertThatThrownBy(() -> next.join("new-" + email(place), place)).isInstanceOf(RefusedException.class);
                next.join(email(place), place);
            }
            assertThat(members.count()).isEqualTo(2 * MEMBERS);
        }
    }

    @Test
    void aLoopBesideTransactionsReachesEachInstanceOnce() {
        ActorTestKit.of(Member.class).seeds(5, kit -> {
            Actors<Member> members = join(kit);

            for (int number = 0; number < MEMBERS; number += 3) {
                members.send(number, Member::moveBack);
                members.send(members.all(), member -> member.award(-1));
            }
            kit.run();

            assertThat(kit.collect(members.all(), members.question(Member::points), Collectors.toList()))
                    .hasSize(MEMBERS)
                    .containsOnly(4 * Math.ceilDiv(MEMBERS, 3));
        });
    }
}
