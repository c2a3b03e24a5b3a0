package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.fixtures.Promise;

/** A handler that runs again may use no bean that has an effect, and no handler may read its caller's thread. */
@Promise(page = "docs/authorization.md", value = "A handler that reads its caller's user fails the build")
@Promise(page = "docs/transactions.md#five-rules",
        value = "The build refuses an effect that a repeated handler would have twice")
class RepeatedEffectCheckTest {

    private static final String HEADER = "package p; import io.kay.*; import io.kay.annotation.*; import java.util.*;"
            + " import java.util.concurrent.*; import java.util.concurrent.atomic.*; ";
    private static final String PARTS = """
            interface Gateway { long charge(long cents); }
            @interface Transactional { String value() default ""; }
            @ActorType class Product { @Key private long sku; public void sell() {} }
            class Stock {
                static void take(World world) { world.of(Product.class, 1L).sell(); }
                static void bill(Gateway gateway) { gateway.charge(1); }
            }""";

    @TempDir Path temp = Path.of("set by JUnit");

    /** javac reads the classes in the order of their files. */
    private void assertFindings(List<String> files) {
        assertFindings(new Compiler(temp), files);
    }

    private static void assertFindings(Compiler compiler, List<String> files) {
        Map<String, String> sources = new LinkedHashMap<>();
        files.forEach(file -> sources.put("p/File" + sources.size() + ".java", HEADER + file));
        MarkedLines.assertFindings(compiler, sources);
    }

    private Compiler withLibrary(Map<String, String> sources) {
        Compiler.Outcome library = new Compiler(temp).withoutProcessor().compile(sources);
        assertThat(library.diagnostics()).isEmpty();
        return new Compiler(temp).seeing(library);
    }

    @Test
    void eachWayToABeanIsRefusedInAHandlerThatCalls() {
        assertFindings(List.of(PARTS,
                """
                        @ActorType class Order {
                            private static final AtomicLong NUMBERS = new AtomicLong();
                            private static final Map<Long, Long> CACHE = new ConcurrentHashMap<>();
                            private final Gateway gateway; private final List<Gateway> all; private final Executor pool;
                            private World world; @Key private long key; private long paid;
                            Order(Gateway g, List<Gateway> a, Executor p) { gateway = g; all = a; pool = p; }
                            private void sell() { world.of(Product.class, 1L).sell(); }
                            public void before() { paid = gateway.charge(1); sell(); } // declare it as @SuppressWarnings("kay:repeated-effect") private final Gateway gateway
                            public void after() { sell(); this.gateway.charge(1); } // Order.after calls another instance
                            public void helped() { sell(); charge(); }
                            private void charge() { gateway.charge(2); } // Order.helped calls
                            public void local() { var it = gateway; sell(); it.charge(1); } // uses the Gateway gateway
                            public void lambda() { sell(); List.of(1L).forEach(each -> gateway.charge(each)); } // Gateway
                            public void named() { sell(); List.of(1L).forEach(gateway::charge); } // Gateway
                            public void passed() { Stock.take(world); Stock.bill(gateway); } // Gateway
                            public void several() { sell(); all.getFirst().charge(1); } // List<Gateway> all
                            public void pooled() { sell(); pool.execute(() -> {}); } // Executor pool
                            public void thread() { sell(); var it = gateway; Thread.startVirtualThread(() -> it.charge(1)); } // Gateway
                            public void counted() { sell(); paid = NUMBERS.incrementAndGet(); } // AtomicLong NUMBERS
                            public void argument() { sell(); world.send(Order.class, 2L, o -> o.note(gateway.charge(1))); } // Gateway

                            public void note(long cents) { paid = cents; }
                            public void alone() { gateway.charge(1); NUMBERS.incrementAndGet(); }
                            public void sends() { sell(); world.send(Order.class, 2L, Order::alone); }
                            public void sendsToo() { sell(); world.send(Order.class, 2L, o -> o.alone()); }
                            public void sendsOnly() { gateway.charge(1); world.send(Order.class, 2L, Order::sends); }
                            public void offloads() { sell(); var it = gateway; world.offload(() -> it.charge(1)); }
                            public void caches() { sell(); paid = CACHE.computeIfAbsent(1L, n -> n) + NUMBERS.get(); }
                            @SuppressWarnings("kay") public void waived() { sell(); gateway.charge(0); }
                        }"""));
    }

    @Test
    void aFileOrAClientThatTheHandlerMakesItselfIsRefused() {
        assertFindings(List.of(PARTS,
                """
                        import java.io.*; import java.net.http.*; import java.nio.file.*;
                        @ActorType class Order {
                            private World world; @Key private long key; private long size;
                            private void sell() { world.of(Product.class, 1L).sell(); }
                            private static void attempt(Callable<?> work) {}
                            public void logs() { sell(); attempt(() -> Files.writeString(Path.of("a"), "b")); } // uses Files
                            public void writes() { sell(); attempt(() -> new FileWriter("a", true)); } // uses FileWriter
                            public void posts() { sell(); HttpClient.newHttpClient().sendAsync(null, null); } // uses HttpClient
                            public void builds() { sell(); HttpClient.newBuilder().build().sendAsync(null, null); } // Order.builds

                            public void reads() { sell(); attempt(() -> size = Files.size(Path.of("a"))); }
                            public void alone() { attempt(() -> Files.writeString(Path.of("a"), "b")); }
                            public void offloads() { sell(); world.offload(() -> HttpClient.newHttpClient().version()); }
                            @SuppressWarnings("kay") public void waived() { sell(); HttpClient.newHttpClient().close(); }
                        }"""));
    }

    @Test
    void aStaticMethodOfALibraryIsRefusedOnlyIfItHasAnEffect() {
        Compiler compiler = withLibrary(Map.of("lib/Tools.java", """
                package lib;
                import java.io.*; import java.net.http.*; import java.nio.file.*; import java.util.*;
                import java.util.concurrent.atomic.*;
                public class Tools {
                    private static final AtomicLong NUMBERS = new AtomicLong();
                    private static final HttpClient CLIENT = HttpClient.newHttpClient();
                    private static long total;
                    public static void count() { NUMBERS.incrementAndGet(); }
                    public static void add(long cents) { total += cents; }
                    public static Object post(String[] to) { return CLIENT.sendAsync(null, null); }
                    public static void log(List<String> lines) { lines.forEach(line -> Disk.append(line)); }

                    public static String log(String line) { return line.isEmpty() ? line : log(line.substring(1)); }
                    public static long next() { return NUMBERS.incrementAndGet(); }
                    public static long sum() { var sum = new LongAdder(); sum.add(total); return sum.sum(); }
                }
                class Disk {
                    static void append(String line) {
                        try { Files.writeString(Path.of("a"), line); } catch (IOException e) { throw new Error(e); }
                    }
                }""", "com/stripe/model/Charge.java", """
                package com.stripe.model;
                public class Charge { public static void create() {} public static void retrieve() {} }"""));

        assertFindings(compiler, List.of(PARTS,
                """
                        import lib.Tools; import com.stripe.model.Charge;
                        @ActorType class Order {
                            private World world; @Key private long key; private long size;
                            private void sell() { world.of(Product.class, 1L).sell(); }
                            public void counts() { sell(); Tools.count(); } // each run uses Tools, whose effects kay cannot undo
                            public void adds() { sell(); List.of(1L).forEach(Tools::add); } // Order.adds calls
                            public void posts() { sell(); Tools.post(new String[0]); } // Order.posts calls
                            public void logs() { sell(); Tools.log(List.of("a")); } // Order.logs calls
                            public void charges() { sell(); Charge.create(); } // uses Charge

                            public void computes() { sell(); size = Tools.log("a").length() + Tools.next() + Tools.sum(); }
                            public void reads() { sell(); Charge.retrieve(); }
                            public void alone() { Tools.count(); Charge.create(); }
                            @SuppressWarnings("kay") public void waived() { sell(); Tools.count(); }
                        }"""));
    }

    @Test
    void anObjectOfALibraryOrBehindAnInterfaceIsRefusedOnlyIfItHasAnEffect() {
        Compiler compiler = withLibrary(Map.of("lib/Sdk.java", """
                package lib;
                import java.net.http.*; import java.util.*; import java.util.function.*;
                public class Sdk {
                    private static final List<String> SENT = new ArrayList<>();
                    private static final List<String> WORDS = List.of("a");
                    private static final Sender ONLY = new Post();
                    private static int numbers;
                    private final int number = numbers++;
                    private final List<String> lines = new ArrayList<>();
                    private final Sender sender = new Post();
                    public interface Sender { String send(String text); void close(); }
                    public interface Plugin { void run(); }
                    public static class Eager { public Eager() { SENT.add("made"); } }
                    static class Post implements Sender {
                        private HttpClient client;
                        public String send(String text) { return client.sendAsync(null, null).toString(); }
                        public void close() {}
                    }
                    public static Sender sender() { return new Post(); }
                    public static Sender shared() { return ONLY; }
                    public static Plugin plugin() { return ServiceLoader.load(Plugin.class).findFirst().get(); }
                    public String charge() { return sender.send("a"); }
                    public void note(String text) { SENT.add(text + number); }
                    public void later(List<String> texts) { texts.forEach(text -> note(text)); }
                    public int line(String text) { lines.add(WORDS.getFirst() + text); return lines.size(); }
                }"""));

        assertFindings(compiler, List.of(PARTS,
                """
                        import lib.Sdk;
                        @ActorType class Order {
                            private World world; @Key private long key; private long size;
                            private void sell() { world.of(Product.class, 1L).sell(); }
                            public void charges() { sell(); new Sdk().charge(); } // each run uses Sdk, whose effects
                            public void notes() { sell(); var sdk = new Sdk(); sdk.note("a"); } // Order.notes calls
                            public void loops() { sell(); new Sdk().later(List.of()); } // Order.loops calls
                            public void makes() { sell(); new Sdk.Eager(); } // uses Eager
                            public void sends() { sell(); Sdk.sender().send("a"); } // uses Sender
                            public void shares() { sell(); Sdk.shared().send("a"); } // Order.shares calls
                            public void loads() { sell(); var plugin = Sdk.plugin(); plugin.run(); } // uses Plugin
                            public void prints() { sell(); size = Printer.usual().print(); }

                            public void computes() { sell(); size = new Sdk().line("a"); Sdk.sender().close(); }
                            public void alone() { new Sdk().charge(); Sdk.plugin().run(); }
                            @SuppressWarnings("kay") public void waived() { sell(); new Sdk().charge(); }
                        }
                        interface Printer { int print(); static Printer usual() { return new Paper(); } }""",
                """
                        class Paper implements Printer {
                            static int pages;
                            public int print() { return ++pages; } // Order.prints calls
                        }"""));
    }

    @Test
    void noHandlerMayReadALibrarysHolderOfItsCallersThread() {
        Compiler compiler = withLibrary(Map.of("org/springframework/security/SecurityContextHolder.java", """
                package org.springframework.security;
                public class SecurityContextHolder {
                    public static String getContext() { return ""; }
                    public static void setContext(String context) {}
                }""", "lib/TenantContext.java", """
                package lib;
                public class TenantContext {
                    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
                    public static String get() { return TENANT.get(); }
                    public static void set(String tenant) { TENANT.set(tenant); }
                }""", "lib/Tools.java",
                """
                        package lib;
                        public class Tools {
                            private static final ThreadLocal<StringBuilder> TEXT = ThreadLocal.withInitial(StringBuilder::new);
                            public static String user() { return org.springframework.security.SecurityContextHolder.getContext(); }
                            public String name() { return user(); }
                            public static String format() { return TEXT.get().toString(); }
                        }"""));

        assertFindings(compiler,
                List.of("""
                        import lib.*; import org.springframework.security.*;
                        class Users { String current() { return SecurityContextHolder.getContext(); } } // Note.byBean runs on
                        @ActorType class Note {
                            private final Users users; @Key private long key;
                            Note(Users users) { this.users = users; }
                            public String user() { return SecurityContextHolder.getContext(); } // pass it as a parameter
                            public String byBean() { return users.current(); }
                            public String byLibrary() { return Tools.user(); } // where Tools.user does not have the caller's
                            public String tenant() { return TenantContext.get(); } // on Note.tenant
                            public String byObject() { return new Tools().name(); } // where Tools.name does not

                            public String formats() { return Tools.format(); }
                            public String signsIn(String user) { SecurityContextHolder.setContext(user); return users.current(); }
                            public String enters(String tenant) { TenantContext.set(tenant); return TenantContext.get(); }
                            @SuppressWarnings("kay") public String waived() { return users.current(); }
                        }"""));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noHandlerMayReadAThreadLocalThatOnlyOtherCodeSets(boolean reversed) {
        List<String> files = List.of(
                """
                        class Values {
                            static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();
                            static final ScopedValue<String> USER = ScopedValue.newInstance();
                            static final ThreadLocal<StringBuilder> TEXT = ThreadLocal.withInitial(StringBuilder::new);
                            private static final ThreadLocal<int[]> BUFFER = new ThreadLocal<>();
                            static String tenant() { return TENANT.get(); } // Note.tenant runs on kay's thread, where Values.TENANT
                            static int buffered() { if (BUFFER.get() == null) { BUFFER.set(new int[1]); } return BUFFER.get()[0]; }
                        }""",
                """
                        @ActorType class Note {
                            @Key private long key;
                            public String tenant() { return Values.tenant(); }
                            public String user() { return Values.USER.orElse("nobody"); } // Values.USER

                            public int caches() { return Values.TEXT.get().length() + Values.buffered(); }
                            public String enters(String tenant) { Values.TENANT.set(tenant); return Values.tenant(); }
                        }""",
                """
                        class Filter {
                            void enter(Runnable request) { Values.TENANT.set("a"); ScopedValue.where(Values.USER, "b").run(request); }
                            String leave() { Values.TEXT.remove(); return Values.TENANT.get(); }
                        }""");
        assertFindings(reversed ? files.reversed() : files);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHandlerMayReadWhatAPropagatorCarries(boolean reversed) {
        Compiler compiler = withLibrary(Map.of("io/kay/route/ContextPropagator.java", """
                package io.kay.route;
                public interface ContextPropagator { void handle(String context); }""", "lib/ShopContext.java", """
                package lib;
                public class ShopContext {
                    private static final ThreadLocal<String> SHOP = new ThreadLocal<>();
                    public static String get() { return SHOP.get(); }
                    public static void set(String shop) { SHOP.set(shop); }
                }"""));
        List<String> files = List.of(
                """
                        @ActorType class Note {
                            @Key private long key;
                            public String carried() { return Values.TENANT.get() + Values.REGION.get() + lib.ShopContext.get(); }
                            public String user() { return Values.USER.get(); } // write @SuppressWarnings("kay:thread-value") on Note.user
                        }""",
                """
                        class Values {
                            static final ThreadLocal<String> TENANT = new ThreadLocal<>(), REGION = new ThreadLocal<>();
                            static final ThreadLocal<String> USER = new ThreadLocal<>();
                            static void enter(String tenant) { TENANT.set(tenant); }
                            static void signIn(String user) { USER.set(user); REGION.set(user); }
                        }""", """
                        class Tenants implements io.kay.route.ContextPropagator {
                            static final Object OF_REGIONS = new Carrier(Values.REGION);
                            public void handle(String context) { Values.enter(context); lib.ShopContext.set(context); }
                        }
                        record Carrier(ThreadLocal<String> value) implements io.kay.route.ContextPropagator {
                            public void handle(String context) { value.set(context); }
                        }""");
        assertFindings(compiler, reversed ? files.reversed() : files);
    }

    @Test
    void settingsLoggersClocksValuesAndWaivedBeansAreFreeButAWaivedClassIsNot() {
        assertFindings(List.of(PARTS,
                """
                        record Fees(long fixed, List<String> exempt, java.time.Duration grace) { long twice() { return 2; } }
                        record Payments(Gateway gateway) {}
                        record Mailer(String host) { void send() {} }
                        @interface ConfigurationProperties {}
                        @ConfigurationProperties class Limits { long most() { return 1; } }
                        @SuppressWarnings("kay") @ActorType class Order {
                            private final Fees fees; private final Limits limits; private final System.Logger log;
                            private final java.time.Clock clock; private final String name; private final Set<String> regions;
                            private final Actors<Product> products; private final Payments payments; private final Mailer mailer;
                            @SuppressWarnings("kay") private final Gateway prices;
                            private World world; @Key private long key; private long paid;
                            Order(Fees f, Limits l, System.Logger g, java.time.Clock c, String n, Set<String> r,
                                    Actors<Product> a, Payments p, Gateway q, Mailer m) {
                                fees = f; limits = l; log = g; clock = c; name = n; regions = r; products = a; payments = p;
                                prices = q; mailer = m;
                            }
                            public void free() {
                                world.of(Product.class, 1L).sell();
                                paid = fees.twice() + limits.most() + clock.millis() + regions.size() + prices.charge(1);
                                log.log(System.Logger.Level.INFO, name);
                                products.send(2L, Product::sell);
                                payments.gateway().charge(1); // uses the Payments payments
                                mailer.send(); // uses the Mailer mailer
                            }
                        }"""));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void superclassesAndCalleesAreFollowedInAnyOrder(boolean reversed) {
        List<String> files = List.of(PARTS,
                """
                        abstract class Billed {
                            protected final Gateway gateway; protected World world;
                            Billed(Gateway gateway) { this.gateway = gateway; }
                            protected void bill() { gateway.charge(1); } // Order.checkOut calls another instance
                            protected abstract void hook();
                            public void close() { hook(); Stock.take(world); }
                        }""", """
                        @ActorType class Order extends Billed {
                            @Key private long key;
                            Order(Gateway gateway) { super(gateway); }
                            public void checkOut() { bill(); world.of(Card.class, 1L).charge(); }
                            @Override protected void hook() { gateway.charge(2); } // Order.close calls
                        }""",
                """
                        @ActorType class Card {
                            private final Gateway gateway; @Key private long key;
                            Card(Gateway gateway) { this.gateway = gateway; }
                            public void charge() { gateway.charge(1); } // Order.checkOut calls Card.charge in a transaction
                            public void byMethod() { gateway.charge(2); } // Till.pay calls Card.byMethod
                            public void byLambda() { gateway.charge(3); } // Till.run calls Card.byLambda
                            public void byDefault() { gateway.charge(5); } // Till.plain calls Card.byDefault
                            public void outside() { gateway.charge(4); }
                        }""",
                """
                        class Till {
                            Actors<Card> cards; Gateway gateway;
                            @Transactional("kay") void pay() { cards.of(1L).byMethod(); cards.send(1L, Card::outside); }
                            void run(io.kay.transaction.Transactions all) { all.run(() -> cards.of(1L).byLambda()); }
                            @Transactional void plain() { cards.of(1L).byDefault(); }
                            @Transactional("jpa") void sql() { cards.of(1L).outside(); }
                        }""");
        assertFindings(reversed ? files.reversed() : files);
    }

    @Test
    void handlersOfRecordsAreCheckedToo() {
        assertFindings(List.of(PARTS, """
                @ActorType abstract class Card implements Actor<Card> {
                    private final Gateway gateway;
                    Card(Gateway gateway) { this.gateway = gateway; }
                    @Spawn void open(Open open) {}
                    @Receive void pay(Pay pay, World world) {
                        gateway.charge(world.call(pay.other(), new Charge())); // Card.pay calls another instance
                    }
                    @Receive long charge(Charge charge) { return gateway.charge(1); } // calls Card.charge in a
                    @Receive long quote(Quote quote) { return gateway.charge(0); }
                    record Open() implements Spawning<Card> {}
                    record Pay(Id<Card> other) implements Message<Card> {}
                    record Charge() implements Question<Card, Long> {}
                    record Quote() implements Question<Card, Long> {}
                }"""));
    }
}
