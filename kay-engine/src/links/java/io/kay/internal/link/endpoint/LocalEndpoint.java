package io.kay.internal.link.endpoint;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.DomainLostException;
import io.kay.internal.door.Durability;
import io.kay.internal.door.Ingress;
import io.kay.internal.door.outside.AnswerPages;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.inbox.Inbox;
import io.kay.internal.inbox.InboxReader;
import io.kay.internal.inbox.RetainedBlock;
import io.kay.internal.link.Arrival;
import io.kay.internal.link.Channel;
import io.kay.internal.link.Departure;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.link.DomainEndpoint;
import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.StreamId;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.reply.AskExpiry;
import io.kay.internal.reply.PendingAsks;
import io.kay.internal.route.Fronts;
import io.kay.internal.route.KeyFilter;
import io.kay.internal.route.Mailbox;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.Registry;
import io.kay.internal.timer.Timers;
import io.kay.internal.turn.world.Questions;
import io.kay.message.Block;

/** A system's end of its streams: messages to other domains leave here, and theirs arrive. Any thread. */
public final class LocalEndpoint implements DomainEndpoint {

    private final Registry registry;
    private final BlockPool blocks;
    private final Ingress ingress;
    private final Questions questions;
    private final AnswerPages pages;
    private final PendingAsks asks;
    private final AskExpiry expiry;
    private final Timers timers;
    private final Forwarding forwarding;
    private final DomainCalls calls;
    private final Durability durability;
    private final LongAdder crossed = new LongAdder();
    /** One for each stream, which arrives on one thread at a time. */
    private final ConcurrentMap<StreamId, Arrivals> arrivals = new ConcurrentHashMap<>();
    /** One for each inbox of messages that leave. Streams see to it that one thread at a time uses each. */
    private final ConcurrentMap<Inbox, InboxReader> readers = new ConcurrentHashMap<>();
    /** Disconnects the system from the others. Volatile: set by the cluster, run by the thread that stops the system. */
    private volatile Runnable leave = () -> {
    };

    public LocalEndpoint(Ingress ingress, Questions questions, AnswerPages pages, PendingAsks asks, AskExpiry expiry,
            Timers timers, DomainCalls calls) {
        this.calls = calls;
        this.timers = timers;
        this.registry = ingress.routing().registry();
        this.blocks = ingress.routing().blocks();
        this.ingress = ingress;
        this.questions = questions;
        this.pages = pages;
        this.asks = asks;
        this.expiry = expiry;
        this.forwarding = new Forwarding(ingress);
        this.durability = ingress.durability();
    }

    /** As {@link io.kay.internal.door.Durability#fence}. */
    public @Nullable Path fence(Supplier<Path> directory) {
        return ingress.durability().fence(directory);
    }

    /** Why a cluster must not set this domain back to a snapshot when another has crashed; empty if it may. */
    public Optional<String> obstacleToClusterRecovery() {
        return ingress.durability().obstacleToClusterRecovery();
    }

    /** What the domain remembers of messages that are forwarded by key. */
    public Forwarding forwarding() {
        return forwarding;
    }

    /** What this system knows of a cluster with fixed domains. */
    public Fronts fronts() {
        return registry.fronts();
    }

    @Override
    public DomainCalls calls() {
        return calls;
    }

    @Override
    public int domain() {
        return registry.domain();
    }

    /**
     * The other domains that it can reach, by number.
     *
     * <p>A restored domain knows those that it knew before. The cluster {@linkplain #remove removes} the ones that have
     * ended since.
     */
    public Set<Integer> others() {
        return registry.others().all();
    }

    /** Retains the blocks that wait for another domain, for a snapshot. While no link takes any. */
    public void retain(int to, Channel channel, List<RetainedBlock> retained) {
        InboxReader reader = reader(to, channel);
        if (reader != null) {
            reader.retain(retained);
        }
    }

    /** What another domain must be told if this one stops now. At a cut; none of the messages may be released. */
    public Block interruptions(int to) {
        return questions.interruptions(to);
    }

    private @Nullable InboxReader reader(int to, Channel channel) {
        int place = registry.others().place(to);
        boolean essential = channel == Channel.ESSENTIAL;
        return place == OtherDomains.UNKNOWN ? null
                : readers.computeIfAbsent(registry.others().inbox(place, essential),
                        inbox -> new InboxReader(inbox, essential));
    }

    /** The message classes of the system, by tag. */
    public MessageTypes messages() {
        return registry.messages();
    }

    @Override
    public void otherBuilds(Map<Integer, PeerMessages> byDomain) {
        ingress.otherBuilds(byDomain);
    }

    @Override
    public void onDeparture(IntConsumer ready) {
        registry.others().onReady(ready);
        durability.onFrameDue(ready);
    }

    @Override
    public @Nullable Departure numbered(int to, Channel channel, Block block) {
        InboxReader reader = reader(to, channel); // null if that domain has just ended
        return durability.depart(to, block, reader == null ? new Inbox() : reader.inbox, asks::isOfHandler);
    }

    @Override
    public Runnable charge(int to, Channel channel, Block frame) {
        InboxReader reader = reader(to, channel);
        return reader == null ? () -> {} : reader.inbox.keeps(frame);
    }

    @Override
    public @Nullable Block afterCrash(Block sent) {
        return durability.afterCrash(sent, blocks);
    }

    /** Joins small blocks, as external threads publish each message by itself, and each frame has its cost. */
    @Override
    public @Nullable Block next(int to, Channel channel) {
        InboxReader reader = reader(to, channel);
        return reader == null ? null : reader.takeJoined(blocks);
    }

    @Override
    public void release(Block block) {
        blocks.release(block);
    }

    @Override
    public long waiting(int to, Channel channel) {
        int place = registry.others().place(to);
        return place == OtherDomains.UNKNOWN ? 0
                : registry.others().inbox(place, channel == Channel.ESSENTIAL).messages();
    }

    @Override
    public boolean deliver(Arrival arrival, PeerMessages theirs) {
        Arrivals ofStream = arrivals.get(arrival.stream());
        if (ofStream == null) {
            ofStream = new Arrivals(arrival.stream(), ingress, forwarding, questions, pages, asks, timers);
            arrivals.put(arrival.stream(), ofStream);
        }
        int calls = ofStream.deliver(arrival, theirs);
        crossed.add(registry.fronts().contains(arrival.stream().from()) ? 0 : calls);
        durability.delivered(arrival.messages());
        return true;
    }

    @Override
    public boolean isKept(Runnable then) {
        return durability.mayConfirm(then);
    }

    @Override
    public boolean hasRoom(Channel channel) {
        return (channel == Channel.ESSENTIAL || ingress.room().isLeft()) && !ingress.gate().isRefusing();
    }

    // For the cluster

    /** Memory for blocks. */
    public BlockPool blocks() {
        return blocks;
    }

    /**
     * Another domain exists: messages to it wait until a link takes them.
     *
     * @param domain its number
     */
    public void add(int domain) {
        registry.others().add(domain);
    }

    /**
     * Shares the keys of instances among the domains of the cluster. The system can reach all of them.
     *
     * @param domains the numbers of those that joined together, from the first ones to the last
     */
    public void shareKeys(List<List<Integer>> domains) {
        forwarding.successors().share(domains);
        timers.outside().handOver();
    }

    /**
     * As {@link #shareKeys(List)}, in a cluster that can give up domains.
     *
     * @param lost all that it has given up, in ascending order
     */
    public void shareKeys(List<List<Integer>> domains, List<Integer> lost) {
        boolean news = registry.homes().lose(lost);
        shareKeys(domains);
        if (news) { // any turn finds that unique values must be claimed again
            registry.mailboxes().forEach(partition -> partition.execute(() -> {
            }, _ -> {
            }, true));
        }
    }

    /** As {@link io.kay.internal.route.RegisteredType#useKeyFilters}, for all types. */
    public void useKeyFilters(List<KeyFilter> filters) {
        registry.types().forEach(type -> type.useKeyFilters(filters));
    }

    /** The messages and questions that other domains have sent here since the start. Those of fronts do not count. */
    public long crossed() {
        return crossed.sum();
    }

    /**
     * Another domain has ended for good. Messages to it become dead letters, and questions to it fail.
     *
     * @param domain its number
     */
    public void remove(int domain) {
        registry.others().remove(domain);
        forwarding.forget(domain);
        arrivals.keySet().removeIf(stream -> stream.from() == domain);
        interrupted(domain);
    }

    /**
     * The machine of another domain has failed. Questions to it fail; messages to it wait for the machine that runs it
     * next. Its guests are gone.
     *
     * @param domain its number
     */
    public void interrupted(int domain) {
        expiry.failDomain(domain, new DomainLostException("The machine that ran domain " + domain
                + " has left the cluster; the question may have been handled or not"));
        registry.others().interrupted(domain);
    }

    /** {@return why new calls are refused; empty unless commits cannot be written} */
    public Optional<Throwable> refusal() {
        return Optional.ofNullable(ingress.gate().refusal());
    }

    /**
     * What disconnects the system from other domains when it stops, after its inboxes are drained.
     *
     * @param action returns when nothing is delivered any more
     */
    public void onStop(Runnable action) {
        leave = action;
    }

    /** The system has handled its messages, and stops. */
    public void stop() {
        leave.run();
    }

    /** Whether a handler waits for an answer, or another domain for those of many instances. A stop would fail them. */
    public boolean hasOpenQuestions() {
        return !expiry.isIdle() || questions.hasUnfinished();
    }

    /** Whether no partition has work at this moment. */
    public boolean isIdle() {
        return registry.mailboxes().stream().allMatch(Mailbox::isIdle);
    }
}
