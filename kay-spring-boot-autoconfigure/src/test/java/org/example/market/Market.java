package org.example.market;

import java.io.IOException;
import java.io.Serializable;
import java.lang.IllegalArgumentException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.kay.Actor;
import io.kay.KeyAddress;
import io.kay.KeyTakenException;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.cluster.Cluster;
import io.kay.cluster.ClusterDomain;
import io.kay.engine.Engine;
import io.kay.fixtures.CommandServer;
import io.kay.fixtures.Pods;
import io.kay.internal.transaction.DomainTransactions;
import io.kay.query.Query;
import io.kay.spring.boot.autoconfigure.ActorSystemBuilderCustomizer;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayClusterAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayStoreAutoConfiguration;
import io.kay.transaction.Transactions;
import io.kay.transaction.Unique;

/** One pod of {@link MarketPodsTests}. Its second version has another row for accounts. */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration({KayAutoConfiguration.class, KayClusterAutoConfiguration.class,
        KayStoreAutoConfiguration.class, DataSourceAutoConfiguration.class})
public class Market {

    static final long FIRST_BALANCE = 1_000_000;

    @ActorTrait
    public interface Money {}

    public record Book(long cents) implements Question<Money, Long> {}

    public record Transfer(@RequestId String request, long to, long cents) implements Question<Money, Long> {}

    public record Buy(@RequestId String request, List<Long> items) implements Question<Money, Long> {}

    public abstract static class Account implements Money {

        @Key
        abstract long number();

        abstract long received();

        abstract void received(long value);

        @Receive
        long book(Book book) {
            if (FIRST_BALANCE + received() + book.cents() < 0) {
                throw new RefusedException("Too little");
            }
            received(received() + book.cents());
            return FIRST_BALANCE + received();
        }

        @Receive
        long transfer(Transfer transfer, World world) {
            world.call(account(this instanceof Second, transfer.to()), new Book(transfer.cents()));
            return book(new Book(-transfer.cents()));
        }

        @Receive
        long buy(Buy buy, World world) {
            return book(new Book(-buy.items().stream().mapToLong(item -> world.of(Stock.class, item).take()).sum()));
        }
    }

    @ActorType(name = "Account")
    public abstract static class First extends Account implements Actor<First> {

        public record Open(@Key long number) implements KeyedSpawning<First> {}

        @Spawn
        void open(Open open) {}
    }

    @ActorType(name = "Account")
    public abstract static class Second extends Account implements Actor<Second> {

        @Formerly("org.example.market.Market$First$Open")
        public record Open(@Key long number) implements KeyedSpawning<Second> {}

        abstract LongList added();

        @Spawn
        void open(Open open) {}
    }

    /** Its number is its price. Item 0 is sold out. */
    @ActorType
    public static class Stock {

        @Key private long item;
        private long sold;

        public long take() {
            if (item == 0) {
                throw new RefusedException("Sold out");
            }
            sold++;
            return item;
        }

        public long sold() {
            return sold;
        }
    }

    @ActorType
    public static class Member {

        public record Profile(String login, String mail, String nick) implements Serializable {}

        @Key private String login;
        @Unique(ignoreCase = true) private String mail;
        @Unique private String nick;

        @Spawn
        public void join(String mail, String nick) {
            this.mail = mail;
            this.nick = nick;
        }
    }

    private static KeyAddress<? extends Money> account(boolean second, long number) {
        return second ? new KeyAddress<>(Second.class, number) : new KeyAddress<>(First.class, number);
    }

    @Bean
    ActorSystemBuilderCustomizer types(@Value("${market.second}") boolean second) {
        return builder -> builder.actorType(account(second, 0).type()).actorType(Stock.class).actorType(Member.class);
    }

    static void main(String[] arguments) throws IOException {
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Market.class).web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .properties("kay.commits.enabled=true", "kay.failures.policy=undo")
                .run(arguments);
        Api api = new Api(context.getBean(Engine.class), context.getBean(Transactions.class),
                context.getBean(Cluster.class),
                context.getEnvironment().getRequiredProperty("market.second", Boolean.class));
        new CommandServer(context.getEnvironment().getRequiredProperty("soak.port", Integer.class), api::answer);
    }

    private record Api(Engine system, Transactions transactions, Cluster cluster, boolean second) {

        Object answer(String[] path) {
            LongStream numbers = Stream.of(path).skip(2).mapToLong(Long::parseLong);
            return switch (path[0]) {
                case "open" -> system.findOrSpawn(new First.Open(Long.parseLong(path[1]))).join().bits();
                case "transfer" -> accepted(system.ask(account(second, Long.parseLong(path[2])),
                        new Transfer(path[1], Long.parseLong(path[3]), Long.parseLong(path[4]))));
                case "buy" -> accepted(system.ask(account(second, Long.parseLong(path[2])),
                        new Buy(path[1], numbers.skip(1).boxed().toList())));
                case "join" -> accepted(system.actors(Member.class).run(path[1], born -> born.join(path[2], path[3])));
                case "balances" -> balances(Long.parseLong(path[1]), Long.parseLong(path[2]));
                case "sold" -> system.actors(Stock.class).of(Long.parseLong(path[1])).sold();
                case "members" -> Query.from(system.actors(Member.class))
                        .list(Member.Profile.class)
                        .join()
                        .toArray(Member.Profile[]::new);
                case "claims" -> Query.from(system.actors(io.kay.internal.transaction.Claim.class)).count().join();
                case "locked" -> system.domainTransactions().stream().mapToLong(DomainTransactions::locked).sum();
                case "domains" -> cluster.domains().stream().map(Api::describe).toArray(Pods.Domain[]::new);
                default -> throw new IllegalArgumentException("No command " + path[0]);
            };
        }

        private long[] balances(long first, long count) {
            return transactions.read(() -> LongStream.range(first, first + count)
                    .map(number -> transactions.call(account(second, number), new Book(0)))
                    .toArray());
        }

        /** Each login is tried by one client, so a key that is taken is an earlier try that has succeeded. */
        private static boolean accepted(CompletableFuture<?> call) {
            try {
                call.join();
                return true;
            } catch (CompletionException e) {
                if (e.getCause() instanceof RefusedException || e.getCause() instanceof KeyTakenException) {
                    return e.getCause() instanceof KeyTakenException;
                }
                throw e;
            }
        }

        private static Pods.Domain describe(ClusterDomain domain) {
            return new Pods.Domain(domain.number(), domain.owner(), domain.epoch(),
                    domain.state() == ClusterDomain.State.RUNNING);
        }
    }
}
