package org.example.teller;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.sql.DataSource;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;
import org.springframework.web.client.RestClient;
import org.springframework.web.server.ResponseStatusException;
import tools.jackson.databind.json.JsonMapper;

import io.kay.Actors;
import io.kay.RefusedException;

/** A service as applications write it. Each method books one cent, and does something else. */
@Transactional("kay")
@Import({Branch.Outbox.class, Branch.Ledger.class, Branch.Courier.class})
@EnableAsync
class Branch {

    private static final Logger LOG = LoggerFactory.getLogger(Branch.class);
    private static final Pattern WORD = Pattern.compile("\\w+");
    private static final Set<String> CURRENCIES = Set.of("EUR", "CHF");
    private static int opened;

    interface Mailer {

        void send(String text);
    }

    record Mailed(String text) {}

    record Noted(UUID account) {}

    static class Outbox implements Mailer {

        final List<String> sent = new CopyOnWriteArrayList<>();

        @Override
        public void send(String text) { sent.add(text); }

        @EventListener
        void mailed(Mailed event) { send(event.text); }
    }

    static class Ledger {

        private final Actors<Account> accounts;
        private final Mailer mailer;

        Ledger(Actors<Account> accounts, Mailer mailer) {
            this.accounts = accounts;
            this.mailer = mailer;
        }

        @EventListener
        void noted(Noted event) { accounts.of(event.account).note("noted"); }

        @Transactional("kay")
        long balance(UUID account) { return accounts.of(account).balance(); }

        @Transactional("kay")
        void remind() { mailer.send("reminder"); }

        @Transactional(value = "kay", label = "retryable")
        void remindAgain() { mailer.send("reminder"); }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void byItself() {}
    }

    record Auditing(Mailer mailer) implements MethodInterceptor {

        @Override
        public Object invoke(MethodInvocation invocation) throws Throwable {
            mailer.send(invocation.getMethod().getName());
            return invocation.proceed();
        }
    }

    static class Courier {

        @Async
        void deliver() {}
    }

    sealed interface Fee {

        long of(long cents);
    }

    record Flat(long cents) implements Fee {

        @Override
        public long of(long amount) { return cents; }
    }

    enum Tier implements Fee {
        FREE {
            @Override
            public long of(long cents) { return 0; }
        },
        USUAL;

        @Override
        public long of(long cents) { return cents / 100; }
    }

    record Line(String currency, BigDecimal amount, Fee fee) {}

    static final class Receipt {

        private final List<String> lines = new ArrayList<>();
        private long total;

        Receipt add(String line, long cents) {
            lines.add(line);
            total += cents;
            return this;
        }
    }

    private final Actors<Account> accounts;
    private final Mailer mailer;
    private final Ledger ledger;
    private final Accounts repository;
    private final Courier courier;
    private final ApplicationEventPublisher events;
    private final Optional<JdbcTemplate> sql;
    private final MeterRegistry meters = new SimpleMeterRegistry();
    private final JsonMapper json = new JsonMapper();
    private final Clock clock = Clock.systemUTC();
    private final Map<String, Fee> fees = new HashMap<>(Map.of("EUR", new Flat(0)));
    private final Map<String, Integer> lengths = new ConcurrentHashMap<>();
    private final Map<String, List<String>> byDay = Map.of("today", new ArrayList<>());
    private final LongUnaryOperator rounding = cents -> cents / 5 * 5;
    private final AtomicInteger count = new AtomicInteger();
    private final List<Consumer<String>> hooks = new CopyOnWriteArrayList<>();
    private final long[] totals = new long[1];
    private final RestClient rest = RestClient.create();
    private long bookings;

    Branch(Actors<Account> accounts, Mailer mailer, Ledger ledger, ApplicationEventPublisher events,
            Optional<DataSource> source, Accounts repository, Courier courier) {
        this.repository = repository;
        this.courier = courier;
        this.accounts = accounts;
        this.mailer = mailer;
        this.ledger = ledger;
        this.events = events;
        this.sql = source.map(JdbcTemplate::new);
    }

    private void book(UUID account) { accounts.of(account).book(1); }

    List<Consumer<String>> hooks() { return hooks; }

    // These may be repeated.

    Receipt computes(UUID account, List<Line> lines) {
        Assert.notEmpty(lines, "lines");
        Receipt receipt = new Receipt();
        for (Line line : lines) {
            if (!CURRENCIES.contains(line.currency) || !WORD.matcher(line.currency).matches()) {
                throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "No " + line.currency);
            }
            long cents = line.amount.movePointRight(2).longValueExact();
            receipt.add("%s %s".formatted(LocalDate.now(clock), StringUtils.capitalize(line.currency)),
                    rounding.applyAsLong(cents + line.fee.of(cents) + fees.get("EUR").of(cents)));
        }
        List<String> sorted = lines.stream()
                .sorted(Comparator.comparing(Line::amount))
                .map(Line::currency)
                .collect(Collectors.toList());
        sorted.add(switch (Tier.valueOf("FREE")) {
            case FREE -> UUID.randomUUID().toString();
            case USUAL -> throw new RefusedException("never");
        });
        lengths.computeIfAbsent(sorted.getFirst(), String::length);
        book(account);
        return receipt;
    }

    void observes(UUID account) {
        LOG.debug("{} books {}", SecurityContextHolder.getContext().getAuthentication(),
                json.writeValueAsString(List.of(account)));
        meters.counter("bookings").increment();
        if (TransactionAspectSupport.currentTransactionStatus().isNewTransaction()) {
            book(account);
        }
    }

    void readsSql(UUID account) {
        int one = JdbcClient.create(sql.orElseThrow()).sql("select 1").query(Integer.class).single();
        sql.orElseThrow().query("select 1", (row, _) -> accounts.of(account).book(row.getLong(1) * one));
    }

    void queries(UUID account) {
        if (!repository.hasDebtors() && repository.countByBalance(-2) == 0 && repository.count() >= 0) {
            book(account);
        }
    }

    void publishes(UUID account) {
        book(account);
        events.publishEvent(new Teller.Booked("once"));
        events.publishEvent(new Noted(account));
    }

    void mailsAfterTheCommit(UUID account) {
        book(account);
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() { mailer.send("mail"); }
        });
    }

    void callsAService(UUID account) {
        List.of(account).forEach(number -> accounts.of(number).book(ledger.balance(number) + 1));
    }

    void callsWhatMayBeRepeated(UUID account) {
        book(account);
        ledger.remindAgain();
    }

    @Transactional(value = "kay", label = "retryable")
    void mayBeRepeated(UUID account) { mails(account); }

    void runsHooks(UUID account) {
        book(account);
        hooks.forEach(hook -> hook.accept("hook"));
    }

    void runs(UUID account, Runnable work) {
        book(account);
        work.run();
    }

    // These may not.

    void mails(UUID account) {
        book(account);
        mailer.send("mail");
    }

    void mailsByReference(UUID account) {
        book(account);
        Optional.of("mail").ifPresent(mailer::send);
    }

    void mailsThroughAList(UUID account) {
        book(account);
        List.of(mailer).getFirst().send("mail");
    }

    void mailsThroughAHelper(UUID account) {
        record Helper(Mailer mailer) {}
        book(account);
        new Helper(mailer).mailer.send("mail");
    }

    void mailsThroughAProxy(UUID account) {
        book(account);
        ledger.remind();
    }

    void mailsInAListener(UUID account) {
        book(account);
        events.publishEvent(new Mailed("mail"));
    }

    void mailsInAnInterceptor(UUID account) { book(account); }

    void mailsBeforeTheCommit(UUID account) {
        book(account);
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) { mailer.send("mail"); }
        });
    }

    void delivers(UUID account) {
        book(account);
        courier.deliver();
    }

    void countsAtomically(UUID account) {
        book(account);
        count.incrementAndGet();
    }

    void countsInAField(UUID account) {
        book(account);
        bookings++;
    }

    void countsInAnArray(UUID account) {
        book(account);
        totals[0]++;
    }

    void countsStatically(UUID account) {
        book(account);
        opened++;
    }

    void addsWithinAMap(UUID account) {
        book(account);
        byDay.get("today").add("booking");
    }

    void writesByItself(UUID account) {
        book(account);
        ledger.byItself();
    }

    void posts(UUID account) {
        if (accounts.of(account).book(1) < 0) {
            rest.post().retrieve().toBodilessEntity();
        }
    }

    void makesAClient(UUID account) {
        if (accounts.of(account).book(1) < 0) {
            HttpClient.newHttpClient().close();
        }
    }

    void writesAFile(UUID account) throws IOException {
        if (accounts.of(account).book(1) < 0) {
            Files.writeString(Path.of("never"), "");
        }
    }

    void forks(UUID account) {
        book(account);
        CompletableFuture.runAsync(() -> {}).join();
    }
}
