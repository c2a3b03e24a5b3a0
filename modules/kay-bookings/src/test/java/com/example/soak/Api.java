package com.example.soak;

import static java.lang.Integer.parseInt;
import static java.lang.Long.parseLong;

import java.io.Serializable;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.springframework.beans.factory.ObjectProvider;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.bookings.Booking;
import io.kay.bookings.Booking.State;
import io.kay.bookings.Bookings;
import io.kay.bookings.Declined;
import io.kay.bookings.NotHeld;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.fixtures.Pods.Domain;
import io.kay.query.Query;

/** The commands of a test. They do what controllers would. */
class Api {

    /** What a caller has learnt of a booking. A refusal that no correct call can get is a state of null. */
    record Outcome(State state, Instant deadline, String why) implements Serializable {

        static Outcome of(Booking booking) {
            return new Outcome(booking.state(), booking.deadline(),
                    booking.declined().map(Declined::toString).orElse(""));
        }

        static Outcome of(RefusedException refusal) {
            return switch (refusal.reason()) {
                case Declined declined -> new Outcome(State.DECLINED, Instant.EPOCH, declined.toString());
                case NotHeld notHeld -> new Outcome(notHeld.state(), Instant.EPOCH, "");
                case null, default -> new Outcome(null, Instant.EPOCH, refusal.toString());
            };
        }
    }

    record Lookup(boolean usedIndex, List<Customer.Entry> found) implements Serializable {}

    private final ActorSystem system;
    private final Actors<Customer> customers;
    private final Bookings bookings;
    private final Trap trap;
    private final ObjectProvider<Cluster> cluster;

    Api(ActorSystem system, Actors<Customer> customers, Bookings bookings, Trap trap,
            ObjectProvider<Cluster> cluster) {
        this.system = system;
        this.customers = customers;
        this.bookings = bookings;
        this.trap = trap;
        this.cluster = cluster;
    }

    Object answer(String[] path) {
        return switch (path[0]) {
            case "open" -> open();
            case "book" -> book(Order.of(parseLong(path[1])));
            case "confirm" -> outcome(bookings.confirm(path[1]));
            case "release" -> outcome(bookings.release(path[1]));
            case "buy" -> done(() -> system.send(new Buyer.Open(parseLong(path[1]) % Order.BUYERS),
                    new Buyer.Buy(parseLong(path[1]))));
            case "bookings" -> find(parseLong(path[1]), parseLong(path[2]));
            case "sections" -> all(Section.class, new Section.Look()).toArray(Section.State[]::new);
            case "wallets" -> all(Wallet.class, new Wallet.Look()).toArray(Wallet.State[]::new);
            case "heard" ->
                all(Buyer.class, new Buyer.Look()).stream().flatMap(List::stream).toArray(Buyer.Heard[]::new);

            case "register" ->
                done(() -> system.findOrSpawn(new Customer.Register(parseLong(path[1]), path[2])).join());
            case "lookup" -> lookUp(List.of(path[1].split(",")));
            case "customers" -> all(Customer.class, new Customer.Look()).toArray(Customer.Entry[]::new);

            case "catch" -> trap.catchAt(Step.valueOf(path[1]));
            case "go-on" -> trap.release();
            case "domains" -> cluster.getObject().domains().stream().map(Api::describe).toArray(Domain[]::new);
            case "move" -> done(() -> cluster.getObject().move(parseInt(path[1]), path[2]));
            default -> throw new IllegalArgumentException("No command " + path[0]);
        };
    }

    private static boolean done(Runnable command) {
        command.run();
        return true;
    }

    private <A, R> List<R> all(Class<A> type, Question<A, R> question) {
        return system.collect(system.all(type), question, Collectors.toList()).join();
    }

    private boolean open() {
        IntStream.range(0, Order.SECTIONS)
                .forEach(i -> system.findOrSpawn(new Section.Open(Section.PREFIX + i)).join());
        IntStream.range(0, Order.WALLETS).forEach(i -> system.findOrSpawn(new Wallet.Open(Wallet.PREFIX + i)).join());
        return true;
    }

    private Outcome book(Order order) {
        return outcome(order.plan() == Order.Plan.ALL_OR_NONE ? bookings.allOrNone(order.request(), order.holds())
                : bookings.hold(order.request(), order.holds(), Order.HOLD_FOR));
    }

    private static Outcome outcome(CompletableFuture<Booking> booking) {
        try {
            return Outcome.of(booking.join());
        } catch (CompletionException e) {
            if (e.getCause() instanceof RefusedException refusal) {
                return Outcome.of(refusal);
            }
            throw e;
        }
    }

    private Outcome[] find(long from, long to) {
        return LongStream.range(from, to)
                .mapToObj(order -> bookings.find(Long.toString(order)))
                .toList()
                .stream()
                .map(found -> found.join().map(Outcome::of).orElse(new Outcome(null, Instant.EPOCH, "not found")))
                .toArray(Outcome[]::new);
    }

    private Lookup lookUp(List<String> emails) {
        Query<Customer> query = Query.from(customers).where(Customer__Fields.EMAIL.in(emails));
        return new Lookup(query.explain().join().usedIndex(), List.copyOf(query.list(Customer.Entry.class).join()));
    }

    private static Domain describe(ClusterDomain domain) {
        return new Domain(domain.number(), domain.owner(), domain.epoch(),
                domain.state() == ClusterDomain.State.RUNNING);
    }
}
