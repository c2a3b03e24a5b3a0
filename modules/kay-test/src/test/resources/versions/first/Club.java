package club;

import java.util.*;
import java.util.concurrent.CompletableFuture;

import io.kay.*;
import io.kay.annotation.*;
import io.kay.engine.Engine;
import io.kay.failure.*;
import io.kay.query.Query;
import io.kay.versions.*;

/** The first release of the application of the seeded runs. */
public class Club implements Release {

    public enum Tier { IRON, SILVER }

    public record Card(int entry, int version) {}

    public record Visits(int version) {}

    public record Row(int number) {}

    @Refusal
    public record Unlucky(int points) {}

    @ActorType
    public static class Member {

        private World world;
        private Id<Member> id;
        @Key private int number;
        private List<String> lines = new ArrayList<>();

        public Card earn(@RequestId String request, int points, Tier tier) {
            return book(request, points, tier);
        }

        public Card give(@RequestId String request, int to, int points, Tier tier) {
            sign(request);
            return world.of(Member.class, to).book(request, points, tier);
        }

        public Card book(String request, int points, Tier tier) {
            if (points % 7 == 0) {
                throw new RefusedException(new Unlucky(points));
            }
            lines.add(request + " " + points + " " + tier + " shop null");
            return new Card(lines.size(), 1);
        }

        public void sign(String request) { lines.add(request + " signed"); }

        public Visits visit(String request) {
            sign(request);
            return new Visits(1);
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
        int points = (int) order.points();
        Tier tier = Tier.valueOf(order.tier());
        CompletableFuture<Card> answer = switch (order.way()) {
            case CALL -> members.ask(order.to(), member -> member.earn(id, points, tier));
            case HANDLER -> members.ask(order.from(), member -> member.give(id, order.to(), points, tier));
            case LAMBDA -> CompletableFuture.supplyAsync(() -> system.transactions()
                    .request("give", id)
                    .content(new Gift(points, tier))
                    .get(Card.class, () -> {
                        members.of(order.from()).sign(id);
                        return members.of(order.to()).book(id, points, tier);
                    }), Runnable::run);
        };
        return answer.thenApply(card -> new Answered(card.entry(), card.version(), ""));
    }

    record Gift(int points, Tier tier) {}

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
