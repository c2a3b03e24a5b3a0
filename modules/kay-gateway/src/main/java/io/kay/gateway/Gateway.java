package io.kay.gateway;

import java.security.Principal;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.engine.Engine;
import io.kay.internal.emit.SubscriberBudget.Backlog;
import io.kay.internal.guard.Quota;
import io.kay.internal.link.guest.Guest;
import io.kay.internal.link.guest.GuestHost;

/**
 * Connects pages of browsers with the actor system. Knows the protocol and the limits, but no web framework. Any thread.
 */
public final class Gateway implements AutoCloseable {

    private static final long CLOSING_SECONDS = 5;
    static final long MINUTE_NANOS = 60_000_000_000L;

    private final PageAccess access;
    private final GatewaySettings settings;
    private final int messageBytes;
    private final SessionWatch sessions;
    private final long start = new SecureRandom().nextLong();
    private final Secrets<BrowserPage> tokens = new Secrets<>();
    /** Counts pages, also those whose connections are broken. */
    private final PageCounts counts;
    /** Counts connections that have not said yet to which page they belong. */
    private final PageCounts newCounts;
    /** Limits how many new pages each owner may have in a minute, as numbers of pages are few. */
    private final Quota<String> arrivals;
    private final Tickets tickets = new Tickets();
    private final Quota<String> ticketArrivals;
    private final QueueMemory memory;
    private final PageTraffic traffic = new PageTraffic(null);
    private final Map<CloseCode, LongAdder> closings = new ConcurrentHashMap<>();
    private final LogLimit warnings = new LogLimit();
    private final Set<BrowserConnection> newConnections = ConcurrentHashMap.newKeySet();
    private final Set<BrowserPage> pages = ConcurrentHashMap.newKeySet();
    /** Set by {@link #close}. Volatile, so that no page connects afterwards. */
    private volatile boolean closed;
    /** Volatile: replaced when a system claims its state late, which is before any page connects. */
    private volatile Served served;

    /** All that depends on the numbers of types. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Served(GuestHost host, PageTypes types, PageKeys keys, byte[] hello) {

        static Served by(GuestHost host, @Nullable Engine system, GatewaySettings settings, int messageBytes) {
            PageTypes types = new PageTypes(host);
            PageKeys keys = new PageKeys(system, types.reachable());
            return new Served(host, types, keys,
                    Hello.common(types, keys, BrowserSchema.of(host.registry().messages()), settings, messageBytes));
        }
    }

    /** Without a {@code system}, pages may address by id only. */
    public Gateway(GuestHost host, PageAccess access, GatewaySettings settings, @Nullable Engine system) {
        this.access = access;
        this.settings = settings;
        this.messageBytes = system == null ? WireRecord.FRAME_BYTES : system.maxMessageBytes();
        this.served = Served.by(host, system, settings, messageBytes);
        this.counts = new PageCounts(settings.pages());
        this.newCounts = new PageCounts(settings.pages());
        this.arrivals = new Quota<>(settings.newPagesPerMinute(), MINUTE_NANOS, System.nanoTime());
        this.ticketArrivals = new Quota<>(settings.newPagesPerMinute(), MINUTE_NANOS, System.nanoTime());
        this.memory = new QueueMemory(settings.memoryBytes(), this::closeTheSlowest,
                bytes -> served.host.budget().charge(bytes));
        host.budget().add(this::addBacklogs);
        this.sessions = new SessionWatch(pages, settings.sessionCheck());
        sessions.start();
        if (system != null) {
            system.whenClaimed(this::follow);
        }
    }

    private void follow(Engine system) {
        system.guests().filter(host -> !host.equals(served.host)).ifPresent(host -> {
            host.budget().add(this::addBacklogs);
            served = Served.by(host, system, settings, messageBytes);
        });
    }

    /**
     * A page has opened a socket.
     *
     * @param transport the socket
     * @param user who opened it
     * @return takes what the page sends; null if there are too many pages, and the socket is closed
     */
    public @Nullable BrowserConnection connect(BrowserTransport transport, BrowserUser user) {
        BrowserConnection connection = new BrowserConnection(this, transport, user);
        if (closed || !newCounts.enter(owner(connection), most(connection))) {
            CloseCode code = closed ? CloseCode.GOING_AWAY : CloseCode.FULL;
            count(code);
            transport.close(code.number(), code.reason());
            return null;
        }
        newConnections.add(connection);
        connection.start();
        if (closed) { // it may not have seen this connection
            connection.end(CloseCode.GOING_AWAY);
        }
        return connection;
    }

    /** Whose pages are counted together: those of a user, without users those of an address. */
    private static String owner(BrowserConnection connection) {
        String name = connection.userName();
        return name == null ? "address " + connection.user().address() : "user " + name;
    }

    /** How many pages the owner of a connection may have. */
    private int most(BrowserConnection connection) {
        return connection.userName() == null ? settings.pagesPerAddress() : settings.pagesPerPrincipal();
    }

    /** A connection has said to which page it belongs, or has ended. */
    void greeted(BrowserConnection connection) {
        if (newConnections.remove(connection)) {
            newCounts.leave(owner(connection));
        }
    }

    /**
     * Admits a new page.
     *
     * @param hosted numbers of the types and traits of which it has actors
     * @throws ClosingException if there are too many pages
     */
    BrowserPage admit(BrowserConnection connection, Set<Integer> hosted) {
        String owner = owner(connection);
        if (!arrivals.enter(owner, System.nanoTime()) || !counts.enter(owner, most(connection))) {
            throw new ClosingException(CloseCode.FULL);
        }
        Guest guest = served.host.admit(hosted);
        if (guest == null) {
            counts.leave(owner);
            throw new ClosingException(CloseCode.FULL);
        }
        BrowserPage page = new BrowserPage(this, guest, hosted, owner, connection);
        pages.add(page);
        if (closed) { // it may not have seen this page
            page.end(CloseCode.GOING_AWAY);
        }
        return page;
    }

    /**
     * The page that comes back. Its user must be the same, and have the same authorities for what it gets.
     *
     * @throws ClosingException if it is gone, or if the secret is of another user
     */
    BrowserPage find(BrowserConnection connection, Hello hello, Set<Integer> hosted) {
        BrowserPage page = tokens.find(hello.token());
        if (page == null || !page.owner().equals(owner(connection)) || !page.hosted().equals(hosted)) {
            throw new ClosingException(CloseCode.GONE);
        }
        return page;
    }

    /** A page is gone for good. */
    void left(BrowserPage page) {
        if (pages.remove(page)) {
            counts.leave(page.owner());
        }
    }

    private void addBacklogs(List<Backlog> all) {
        pages.stream()
                .map(page -> page.queue().backlog(() -> page.end(CloseCode.SLOW)))
                .filter(Objects::nonNull)
                .forEach(all::add);
    }

    private void closeTheSlowest() {
        pages.stream()
                .max(Comparator.comparingLong(page -> page.queue().bytes()))
                .ifPresent(slowest -> slowest.end(CloseCode.SLOW));
    }

    /**
     * Makes a ticket for a page of a user.
     *
     * @return null if the user had too many in this minute
     */
    public @Nullable String ticket(Principal user, @Nullable PageSession session) {
        long now = System.nanoTime();
        return ticketArrivals.enter(user.getName(), now) ? tickets.issue(user, session, now) : null;
    }

    /**
     * Uses up a ticket that a page shows.
     *
     * @throws ClosingException if it is not good
     */
    Tickets.Ticket redeem(String text) {
        Tickets.Ticket ticket = settings.tickets() ? tickets.use(text, System.nanoTime()) : null;
        if (ticket == null) {
            throw new ClosingException(CloseCode.SIGN_IN);
        }
        return ticket;
    }

    // What connections use

    GuestHost host() {
        return served.host;
    }

    PageAccess access() {
        return access;
    }

    public GatewaySettings settings() {
        return settings;
    }

    PageTypes types() {
        return served.types;
    }

    /** The most bytes of a message as a page writes it. */
    int messageBytes() {
        return messageBytes;
    }

    PageKeys keys() {
        return served.keys;
    }

    /** The secrets with which pages come back. */
    Secrets<BrowserPage> tokens() {
        return tokens;
    }

    /** What the hello says to all pages alike. */
    byte[] hello() {
        return served.hello;
    }

    /** A random number of this start of the server. */
    long start() {
        return start;
    }

    /** Limits the warnings of what pages do. */
    LogLimit warnings() {
        return warnings;
    }

    /** Counts a connection that ends. */
    void count(CloseCode code) {
        closings.computeIfAbsent(code, _ -> new LongAdder()).increment();
    }

    PageTraffic newTraffic() {
        return new PageTraffic(traffic);
    }

    SendQueue newQueue() {
        return new SendQueue(settings.queueBytes(), memory);
    }

    // For operators

    /** {@return what all pages and the server have exchanged} */
    public PageTraffic.Sums traffic() {
        return traffic.sums();
    }

    /** {@return how many connections have ended, by reason} */
    public Map<String, Long> closed() {
        Map<String, Long> counts = new TreeMap<>();
        for (CloseCode code : CloseCode.values()) {
            LongAdder count = closings.get(code);
            counts.put(PageTraffic.name(code), count == null ? 0 : count.sum());
        }
        return counts;
    }

    /** {@return the bytes that wait for all pages} */
    public long queuedBytes() {
        return memory.bytes();
    }

    /** {@return what pages may send, by actor type and message} */
    public List<Permission> permissions() {
        return served.types.permissions();
    }

    /** One page at one moment. */
    public record PageView(int domain, @Nullable String user, String address, Instant since, long queuedBytes,
            PageTraffic.Sums traffic) {}

    public List<PageView> list() {
        return pages.stream()
                .map(page -> new PageView(page.domain(), page.connection().userName(),
                        page.connection().user().address(), page.since(), page.queue().bytes(),
                        page.traffic().sums()))
                .sorted(Comparator.comparingInt(PageView::domain))
                .toList();
    }

    public int close(String user) {
        return end(page -> Objects.equals(page.connection().userName(), user), CloseCode.SIGN_IN);
    }

    public boolean close(int domain) {
        return end(page -> page.domain() == domain, CloseCode.GOING_AWAY) > 0;
    }

    /** An HTTP session has ended, as when its user signs out: the pages that it opened are closed. */
    public void sessionEnded(String id) {
        end(page -> page.connection().user().hasSession(id), CloseCode.SIGN_IN);
    }

    private int end(Predicate<BrowserPage> which, CloseCode code) {
        List<BrowserPage> ending = pages.stream().filter(which).toList();
        ending.forEach(page -> page.end(code));
        return ending.size();
    }

    /**
     * Closes all pages, and accepts no more. Returns when they are gone and were told so, at the latest after five seconds:
     * afterwards the web server closes their sockets.
     */
    @Override
    public void close() {
        closed = true;
        sessions.close();
        List<BrowserConnection> greeting = List.copyOf(newConnections);
        greeting.forEach(connection -> connection.end(CloseCode.GOING_AWAY));
        List<BrowserPage> ending = List.copyOf(pages);
        ending.forEach(page -> page.end(CloseCode.GOING_AWAY));
        Stream<CompletableFuture<Void>> told =
                Stream.concat(greeting.stream(), ending.stream().map(BrowserPage::connection))
                        .map(BrowserConnection::gone);
        CompletableFuture.allOf(Stream.concat(told, ending.stream().map(BrowserPage::gone))
                .toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, CLOSING_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
