package club;

import java.util.*;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.engine.Engine;
import io.kay.failure.*;
import io.kay.query.Query;
import io.kay.upgrade.Backfill;
import io.kay.versions.*;

/** The second release of the application of the seeded runs. */
public class Club implements Release {

    public enum Tier { GOLD, IRON, @Formerly("SILVER") PLUS }

    public record Card(@Backfill("5") int level, @Formerly("entry") int line, int version, @Nullable String phone) {}

    public record Visits(int version, int count) {}

    public record Row(int number, @Backfill("5") int level) {}

    @Refusal
    public record Unlucky(@Backfill("13") int rule, int points) {}

    @ActorType
    public static class Member {

        private World world;
        private Id<Member> id;
        @Key private int number;
        private List<String> lines = new ArrayList<>();
        @Backfill("5") private int level = 5;

        public Card earn(@RequestId String request, @Formerly("points") long amount, Tier tier,
                @Backfill("shop") String source, @Nullable String note) {
            return book(request, amount, tier, source, note);
        }

        public Card give(@RequestId String request, int to, @Formerly("points") long amount, Tier tier,
                @Backfill("shop") String source, @Nullable String note) {
            signFor(request);
            return world.of(Member.class, to).book(request, amount, tier, source, note);
        }

        public Card book(String request, @Formerly("points") long amount, Tier tier,
                @Backfill("shop") String source, @Nullable String note) {
            if (amount % 7 == 0) {
                throw new RefusedException(new Unlucky(13, (int) amount));
            }
            lines.add(request + " " + amount + " " + tier.name().replace("PLUS", "SILVER") + " " + source + " " + note);
            return new Card(9, lines.size(), 2, "555");
        }

        @Formerly("sign")
        public void signFor(String request) { lines.add(request + " signed"); }

        public Visits visit(String request) {
            signFor(request);
            return new Visits(2, lines.size());
        }

        public List<String> lines() { return lines; }

        public void join() {}

        public int domain() { return Id.domain(id.bits()); }
    }

    @Override
    public Class<?> actorType() { return Member.class; }

    @Override
    public CompletableFuture<Answered> place(Engine system, Order order) {
        Actors<Member> members = system.actors(Member.class);
        String id = order.id();
        long amount = order.points();
        Tier tier = Tier.valueOf(order.tier().replace("SILVER", "PLUS"));
        String source = order.source();
        String note = order.note();
        CompletableFuture<Card> answer = switch (order.way()) {
            case CALL -> members.ask(order.to(), member -> member.earn(id, amount, tier, source, note));
            case HANDLER -> members.ask(order.from(), member -> member.give(id, order.to(), amount, tier, source, note));
            case LAMBDA -> CompletableFuture.supplyAsync(() -> system.transactions()
                    .request("give", id)
                    .content(new Gift(amount, tier, source, note))
                    .get(Card.class, () -> {
                        members.of(order.from()).signFor(id);
                        return members.of(order.to()).book(id, amount, tier, source, note);
                    }), Runnable::run);
        };
        return answer.thenApply(card -> new Answered(card.line(), card.version(), card.level() + " " + card.phone()));
    }

    record Gift(@Formerly("points") long amount, Tier tier,
                @Backfill("shop") String source, @Nullable String note) {}

    @Override
    public CompletableFuture<?> visit(Engine system, int number, String request) {
        return system.actors(Member.class).ask(number, member -> member.visit(request));
    }

    @Override
    public List<?> rows(Engine system) {
        return Query.from(system.actors(Member.class)).list(Row.class).join();
    }

    @Override
    public List<String> lines(Engine system, int number) {
        return system.actors(Member.class).of(number).lines();
    }

    @Override
    public int domain(Engine system, int number) {
        Member member = system.actors(Member.class).of(number);
        member.join();
        return member.domain();
    }
}
