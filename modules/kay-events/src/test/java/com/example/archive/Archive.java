package com.example.archive;

import static io.kay.fixtures.Pod.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.apache.commons.logging.LogFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.support.TransactionTemplate;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.InboxFullException;
import io.kay.Message;
import io.kay.Timer;
import io.kay.events.KayListener;
import io.kay.events.KayTask;
import io.kay.events.TransactionalSender;
import io.kay.events.autoconfigure.KayEventsAutoConfiguration;
import io.kay.events.autoconfigure.KayIntakeAutoConfiguration;
import io.kay.events.autoconfigure.KayListenerAutoConfiguration;
import io.kay.events.task.KayTasksAutoConfiguration;
import io.kay.failure.HandlerFailedException;
import io.kay.inspect.Inspector;
import io.kay.parking.ParkedMessages;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;

/** The process of {@link QueueOverloadTests}. It offers the work, and checks the result. */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration({KayAutoConfiguration.class, KayEventsAutoConfiguration.class,
        KayListenerAutoConfiguration.class, KayTasksAutoConfiguration.class, KayIntakeAutoConfiguration.class,
        DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
        TransactionAutoConfiguration.class})
class Archive {

    /** How the orders are told to leave. */
    enum Way {
        QUESTIONS, MESSAGES, ALARMS, TIMERS, TABLE, BROADCAST
    }

    /** A queue has room for about 700. */
    private static final int ORDERS = 7_000;
    private static final int AT_ONCE = 50;
    private static final int NOTE = 8_000;
    /** Types keep their slots and a small chunk for each size of text, and the runs of one process share this margin. */
    private static final int KEPT = 5 << 19;

    private final ApplicationContext context;
    private final ActorSystem system;
    private final Actors<Order> orders;
    private final Actors<Customer> customers;
    private final Set<Integer> stored = ConcurrentHashMap.newKeySet();
    private final Semaphore greetings = new Semaphore(0);
    private volatile CompletableFuture<Void> outage = CompletableFuture.completedFuture(null);
    /** Not behind a broadcast, which pauses the orders until the listener has made room. */
    private volatile boolean listenerEndsOrders;

    Archive(ApplicationContext context, ActorSystem system) {
        this.context = context;
        this.system = system;
        this.orders = system.actors(Order.class);
        this.customers = system.actors(Customer.class);
    }

    /** The arguments are the directory of the state, and the overloads, as in {@code flood/ALARMS/task}. */
    static void main(String[] arguments) {
        try {
            Archive archive = new SpringApplicationBuilder(Archive.class).web(WebApplicationType.NONE)
                    .properties("kay.packages=com.example.archive", "kay.storage=file:" + arguments[0],
                            "kay.memory-limit=24MB", "kay.workers=2", "kay.ask.timeout=2m", "kay.inbox.max-wait=2m",
                            "kay.commits.timeout=2m", "kay.slow-handler=1h",
                            "logging.level." + HandlerFailedException.class.getName() + "=off")
                    .run()
                    .getBean(Archive.class);
            int before = archive.capacity();
            Stream.of(arguments).skip(1).forEach(overload -> archive.survive(overload.split("/", -1), before));
            Runtime.getRuntime().halt(0);
        } catch (AssertionError | RuntimeException e) {
            LogFactory.getLog(Archive.class).error("The test has failed", e);
            Runtime.getRuntime().halt(1);
        }
    }

    @KayTask(name = "store", concurrency = 100)
    Message<Order> store(Order.Store task) {
        outage.join();
        stored.add(task.number());
        return orders.message(Order::stored);
    }

    @KayListener("left")
    void on(List<Order.Left> events) {
        outage.join();
        events.forEach(event -> stored.add(event.number()));
        if (listenerEndsOrders) {
            system.together(() -> events.forEach(event -> orders.send(event.number(), Order::stored)));
        }
    }

    @KayTask(name = "greet")
    void greet(Customer.Greet task) {
        greetings.release();
    }

    private void survive(String[] overload, int capacityBefore) {
        stored.clear();
        boolean byTask = overload[overload.length - 1].equals("task");
        listenerEndsOrders = !List.of(overload).contains(Way.BROADCAST.name());
        switch (overload[0]) {
            case "flood" -> flood(Way.valueOf(overload[1]), byTask);
            case "full" -> archiveAFullMemory(byTask);
            case "timers" -> setTooManyTimers();
            default -> throw new IllegalArgumentException("No overload " + overload[0]);
        }
        assertThat(system.panics()).isEmpty();
        assertThat(parked()).isZero();
        int capacity = capacity();
        LogFactory.getLog(getClass()).info(List.of(overload) + " leaves " + capacity + " of " + capacityBefore);
        assertThat(capacity).as("the state that fits afterwards").isGreaterThanOrEqualTo(capacityBefore - KEPT / NOTE);
    }

    private void flood(Way way, boolean byTask) {
        assertThat(ask(0, ORDERS, number -> orders.run(number, order -> order.place(byTask, false)))).hasSize(ORDERS);
        outage = new CompletableFuture<>();
        List<Integer> acknowledged;
        try {
            acknowledged = offer(way);
            awaitStandstill(way);
        } finally {
            outage.complete(null);
        }
        EVENTUALLY.until(() -> stored.size() >= acknowledged.size()
                && orders.count() == ORDERS - (byTask || listenerEndsOrders ? stored.size() : 0));
        assertThat(stored).isEqualTo(Set.copyOf(acknowledged));
        orders.send(orders.all(), Order::stored);
        EVENTUALLY.until(() -> orders.count() == 0);
    }

    /** Returns the orders whose work kay has taken. */
    private List<Integer> offer(Way way) {
        List<Integer> all = IntStream.range(0, ORDERS).boxed().toList();
        switch (way) {
            case QUESTIONS -> {
                return some(ask(0, ORDERS, number -> orders.run(number, Order::leave)));
            }
            case MESSAGES -> {
                return some(ask(0, ORDERS,
                        number -> CompletableFuture.runAsync(() -> sendLeave(number), Thread::startVirtualThread)));
            }
            case ALARMS -> orders.send(orders.all(), Order::age);
            case TIMERS -> orders.send(orders.all(), Order::remind);
            case BROADCAST -> orders.send(orders.all(), Order::leave);
            case TABLE -> {
                TransactionalSender sender = context.getBean(TransactionalSender.class);
                context.getBean(TransactionTemplate.class)
                        .executeWithoutResult(_ -> all
                                .forEach(number -> sender.send(orders.key(number), orders.message(Order::leave))));
            }
        }
        return all;
    }

    /** Only a handler finds the queue full. How far a sender gets ahead of it would depend on the machine. */
    private void sendLeave(int number) {
        orders.send(number, Order::leave);
        Inspector inspector = context.getBean(Inspector.class);
        while (inspector.type("Order").orElseThrow().counters().inboxMessages() > 0) {
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static List<Integer> some(List<Integer> acknowledged) {
        assertThat(acknowledged).hasSizeBetween(ORDERS / 50, ORDERS / 4);
        return acknowledged;
    }

    /** A broadcast is acknowledged as a whole. So it may use the reserve, and leaves others only their reads. */
    private void awaitStandstill(Way way) {
        if (way == Way.BROADCAST) {
            EVENTUALLY.until(() -> parked() > 0);
            assertThat(customers.of(-1).noted()).isZero();
            return;
        }
        EVENTUALLY.until(() -> room() < 11 << 20);
        for (int round = 0; round < 20; round++) {
            customers.of(round).note(NOTE);
            customers.of(round).greet();
            greetings.acquireUninterruptibly();
            assertThat(room()).isPositive();
            assertThat(parked()).isZero();
        }
        assertThat(system.panics()).isEmpty();
    }

    /** Orders take all that they can get, and become old at once. Their tasks or events need as much again. */
    private void archiveAFullMemory(boolean byTask) {
        int count = fill(number -> orders.run(number, order -> order.place(byTask, true)));
        orders.send(orders.all(), Order::age);
        EVENTUALLY.until(() -> {
            assertThat(customers.of(-1).noted()).isZero();
            assertThat(system.panics()).isEmpty();
            return orders.count() == 0;
        });
        assertThat(stored).hasSizeGreaterThanOrEqualTo(count);
    }

    private void setTooManyTimers() {
        List<Timer> timers = new ArrayList<>();
        Message<Customer> large = customers.message(customer -> customer.hear(Order.BULK));
        Runnable setting = () -> timers.add(system.sendAfter(Duration.ofDays(1), customers.key(-1), large));
        assertThatThrownBy(() -> IntStream.range(0, ORDERS).forEach(_ -> setting.run()))
                .isInstanceOf(InboxFullException.class);
        for (int i = 0; i < 10 * timers.size(); i++) {
            assertThatThrownBy(setting::run).hasMessageContainingAll("The timer is not set", "kay.memory-limit");
        }
        assertThat(customers.of(-1).noted()).isZero();
        system.together(() -> timers.forEach(Timer::cancel));
    }

    /** How many large customers fit. They are gone afterwards. */
    private int capacity() {
        int count = fill(number -> customers.run(number, customer -> customer.note(NOTE)));
        customers.send(customers.all(), Customer::forget);
        EVENTUALLY.until(() -> customers.count() == 0 && room() > 11 << 20);
        customers.of(-1).note(0);
        return count;
    }

    private int fill(IntFunction<CompletableFuture<?>> birth) {
        for (int count = 0;; count += AT_ONCE) {
            try {
                ask(count, count + AT_ONCE, birth);
            } catch (CompletionException e) {
                assertThat(e).hasCauseInstanceOf(HandlerFailedException.class);
                return count;
            }
        }
    }

    /** Returns the numbers that were not turned down for a full queue. */
    private static List<Integer> ask(int from, int to, IntFunction<CompletableFuture<?>> call) {
        List<Integer> done = new ArrayList<>();
        for (int first = from; first < to; first += AT_ONCE) {
            List<CompletableFuture<?>> round = IntStream.range(first, first + AT_ONCE).mapToObj(call).toList();
            CompletableFuture.allOf(round.toArray(CompletableFuture<?>[]::new)).exceptionally(_ -> null).join();
            for (int i = 0; i < AT_ONCE; i++) {
                if (!(round.get(i).isCompletedExceptionally()
                        && round.get(i).exceptionNow() instanceof InboxFullException)) {
                    round.get(i).join();
                    done.add(first + i);
                }
            }
        }
        return done;
    }

    private long room() {
        return context.getBean(Inspector.class).memory().roomBytes();
    }

    private long parked() {
        return context.getBean(ParkedMessages.class).count().join();
    }
}
