package io.kay.cluster.consensus;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.Consensus;
import io.kay.cluster.consensus.ConsensusMessage.Committed;
import io.kay.cluster.consensus.ConsensusMessage.Forward;
import io.kay.cluster.consensus.ConsensusMessage.Invitation;
import io.kay.cluster.consensus.ConsensusMessage.Phase;
import io.kay.cluster.consensus.ConsensusMessage.Status;
import io.kay.cluster.transport.Network;
import io.kay.cluster.transport.Network.Node;

/**
 * What one start of a machine does for consensus. Only the thread of the loop, except for {@link #execute} and
 * {@link #view}. Its role follows from its store:
 *
 * <pre>
 * without a group --founds, or is invited--&gt; observer &lt;--a committed configuration--&gt; learner, then voter
 * </pre>
 *
 * An observer is outside Raft, so there may be any number of them; the leader sends it the committed entries. All
 * machines learn who leads, and whether they are members, from the {@link Status} of the others.
 */
final class Participant {

    private static final Logger LOG = LoggerFactory.getLogger(Participant.class);
    private static final int TICK_MILLIS = 100;
    private static final int STATUS_MILLIS = 500;
    private static final int REWRITE_MILLIS = 1_000;
    /** MicroRaft waits up to two seconds before it repeats a lost request. */
    private static final int MIN_TIMEOUT_SECONDS = 3;

    private final ClusterSettings settings;
    private final EventLoop loop;
    private final Random random;
    private final FileStore store;
    private final Proposals proposals;
    private final Consensus.Replica replica;
    private final Duration timeout;
    private final Peers peers;
    private final ReplicatedState state;
    private final CompletableFuture<Boolean> handedOver = new CompletableFuture<>();

    private Phase phase = Phase.RUNNING;
    private Optional<FormerLog> former = Optional.empty();
    private Runnable migrated = () -> {};
    private Optional<RaftServer> server = Optional.empty();
    /** The leader's first request precedes the news that this machine is a member, and is repeated only after 1 s. */
    private Optional<ConsensusMessage.Raft> early = Optional.empty();
    private Optional<Status> announced = Optional.empty();
    private long announcedAt;
    private long sequence;
    /** Up to which index the observers were sent the entries. */
    private long published;
    /** Up to which index the others must have applied the entries before this machine, having led, goes. */
    private long owed;
    private boolean begun;
    private boolean admitted;
    private volatile boolean closed; // written by the thread that closes, read by the loop
    private volatile View view = View.NONE; // written by the loop, read by any thread

    /** What other threads may know. The obstacle is put into words only on demand, from immutable values. */
    record View(Optional<Consensus.Leader> leader, Configuration configuration, List<Node> failed,
            Supplier<String> obstacle) {

        static final View NONE = new View(Optional.empty(), Configuration.UNKNOWN, List.of(), () -> "");
    }

    Participant(ClusterSettings settings, Network network, EventLoop loop, Random random, FileStore store,
            Proposals proposals, Consensus.Replica replica) {
        this.settings = settings;
        this.loop = new Steps(loop);
        this.random = random;
        this.store = store;
        this.proposals = proposals;
        this.replica = replica;
        timeout = Duration.ofSeconds(Math.max(MIN_TIMEOUT_SECONDS, settings.detection().toSeconds() / 2));
        peers = new Peers(network, loop, settings.machine(), timeout.toMillis());
        state = new ReplicatedState(replica, proposals::answer);
    }

    View view() {
        return view;
    }

    void execute(Runnable task) {
        loop.schedule(task, 0);
    }

    void start(Optional<FormerLog> toMigrate, Runnable whenMigrated) {
        former = toMigrate;
        migrated = whenMigrated;
        tick();
        if (store.group().exists()) {
            begin(false);
        }
    }

    private void tick() {
        loop.schedule(this::tick, TICK_MILLIS);
        peers.refresh();
        server.ifPresent(current -> current.suspectLeaderUnless(this::isConnected));
        if (phase == Phase.STOPPING || loop.millis() - announcedAt >= STATUS_MILLIS) {
            announce();
        } else {
            peers.silent().forEach(name -> send(name, status()));
        }
    }

    void receive(Node from, Envelope envelope) {
        if (!peers.isConnected(from)) {
            peers.refresh();
        }
        if (phase == Phase.FAILED || !peers.isConnected(from)) {
            return;
        }
        switch (envelope.message()) {
            case Status status when peers.isNamesake(from) -> catchUp(status);
            case ConsensusMessage.Raft _ when peers.isNamesake(from) -> LOG.trace("{} has the name of another", from);
            case Status status -> hear(from, status);
            case Invitation invitation -> consider(invitation);
            case ConsensusMessage _ when envelope.group() != store.group().id() -> LOG.trace("{} has another group",
                    from);
            case ConsensusMessage.Raft raft -> deliver(raft);
            case Forward forward -> append(forward.proposal());
            case ConsensusMessage.Entries entries -> follow(from, entries.entries());
            case ConsensusMessage.Snapshot snapshot -> state.install(snapshot);
        }
    }

    private void hear(Node from, Status status) {
        Optional<Status> before = peers.status(from.name());
        if (!peers.hear(from, status)) {
            return;
        }
        if (before.isEmpty() || (status.phase() == Phase.STOPPING && phase != Phase.STOPPING)) {
            send(from.name(), status());
        }
        if (!store.group().exists()) {
            return;
        }
        if (status.group() == 0) {
            invite(status);
        } else if (status.group() == store.group().id()) {
            learn(status.configuration());
            catchUp(status);
        } else if (before.filter(known -> known.group() == status.group()).isEmpty()) {
            LOG.warn("{}", Obstacles.strangers(status(), List.of(status)).strip());
        }
    }

    private void catchUp(Status other) {
        boolean follows = other.group() == store.group().id() && other.phase() != Phase.FAILED;
        if (follows && (other.applied() < owed || (leads() > 0 && !votes(other)))) {
            state.after(other.applied()).ifPresent(lacking -> send(other.name(), lacking));
        }
    }

    private void invite(Status other) {
        if (other.group() == 0 && (leads() > 0 || votes(other))) {
            send(other.name(), new Invitation(store.group(), store.configuration()));
        }
    }

    private void consider(Invitation invitation) {
        if (!store.group().exists() && founding().accepts(invitation)) {
            enter(invitation.group(), invitation.configuration(), true);
        }
    }

    private Founding founding() {
        return new Founding(status(), peers.statuses(), peers.silent());
    }

    private void enter(Group group, Configuration configuration, boolean invited) {
        store.enter(group, configuration);
        LOG.info("{} {} a cluster with the voters {}{}", settings.machine(), invited ? "enters" : "founds",
                configuration.voterNames(), invited || group.origin().length == 0 ? "" : " and the migrated table");
        begin(invited);
    }

    private void begin(boolean invited) {
        former = Optional.empty();
        migrated.run();
        state.begin(store.group());
        begun = true;
        assumeRole(invited);
    }

    private void learn(Configuration committed) {
        Configuration before = store.configuration();
        if (committed.index() > before.index()) {
            store.learn(committed);
            if (!committed.voters().equals(before.voters())) {
                LOG.info("The voters are now {}", committed.voterNames());
            }
            if (phase.canVote()) {
                store.flush();
                assumeRole(false);
            }
        }
    }

    private void assumeRole(boolean invited) {
        if (!server.map(RaftServer::self).equals(store.self())) {
            server.ifPresent(RaftServer::stop);
            server = store.self().map(_ -> new RaftServer(store, state, peers, loop, random, timeout));
            server.ifPresent(next -> next.start(invited));
            early.ifPresent(this::deliver);
            early = Optional.empty();
        }
    }

    private void deliver(ConsensusMessage.Raft raft) {
        server.filter(current -> current.self().equals(raft.recipient()))
                .ifPresent(current -> current.handle(raft.content()));
        if (server.isEmpty() && raft.recipient().token() == store.token()) {
            early = Optional.of(raft);
        }
    }

    private void follow(Node from, List<Committed> entries) {
        for (Committed entry : entries) {
            if (entry.previous() > state.applied()) {
                send(from.name(), status()); // which asks for the missing ones
                return;
            }
            state.apply(entry.index(), entry.proposal());
        }
    }

    private void append(Proposal proposal) {
        if (!state.isClosed(proposal)) {
            server.ifPresent(current -> current.append(proposal));
        }
    }

    /** Appends a decision if this machine still leads in the term in which it was made. */
    void decide(Proposals.Open decision, long term) {
        if (term == leads()) {
            server.orElseThrow().decide(decision);
        } else {
            decision.fail(new ClusterException(settings.machine() + " does not lead"));
        }
    }

    void steer(List<String> wanted) {
        if (phase == Phase.RUNNING && leads() > 0) {
            server.orElseThrow().steer(wanted.isEmpty() ? store.configuration().names() : wanted, running());
        }
    }

    CompletableFuture<Boolean> handedOver() {
        return handedOver;
    }

    void stop() {
        if (phase == Phase.RUNNING) {
            phase = Phase.STOPPING;
        } else if (!phase.canVote()) {
            handedOver.complete(false);
        }
    }

    /** Draws the consequences of whatever a task has changed. */
    private void settle() {
        server.ifPresent(RaftServer::requireHealthy);
        server.map(RaftServer::committed).ifPresent(this::learn);
        if (!store.group().exists()) {
            peers.refresh();
            founding().found(random).ifPresent(group -> enter(group, group.founders(), false));
        }
        int leads = leads();
        if (announced.filter(last -> last.leads() == leads && last.phase() == phase
                && last.configuration().index() == store.configuration().index()).isEmpty()) {
            announce();
            peers.statuses().forEach(this::invite);
        }
        if (leads > 0) {
            state.after(published).ifPresent(this::publish);
        }
        published = state.applied();
        Optional<Consensus.Leader> leader = leader(leads);
        leader.ifPresent(this::forward);
        if (phase == Phase.STOPPING) {
            handOver(leader);
        }
        show(leader);
    }

    private void publish(ConsensusMessage entries) {
        peers.of(store.group()).filter(other -> !votes(other)).forEach(other -> send(other.name(), entries));
    }

    /**
     * A machine that replaces a voter proposes nothing until it votes, and so does not join. Otherwise it would look
     * ready, and an operator might take down the next voter.
     */
    private void forward(Consensus.Leader leader) {
        Configuration configuration = store.configuration();
        admitted = admitted || configuration.isVoter(settings.machine(), store.token())
                || !configuration.names().contains(settings.machine());
        if (!admitted) {
            return;
        }
        for (Proposal proposal : proposals.due(leader.term(), loop.millis())) {
            if (leader.name().equals(settings.machine())) {
                append(proposal);
            } else {
                send(leader.name(), new Forward(proposal));
            }
        }
    }

    /** If no majority remains, nobody else could tell the others what was committed last. */
    private void handOver(Optional<Consensus.Leader> leader) {
        if (leads() > 0) {
            owed = state.applied();
        }
        boolean succeeded = leader.filter(known -> !known.name().equals(settings.machine())).isPresent();
        boolean awaited = owed > 0 && !succeeded && server.isPresent() && server.get().resign(running());
        if (!awaited && peers.of(store.group())
                .allMatch(other -> other.phase() == Phase.STOPPING || other.applied() >= owed)) {
            handedOver.complete(true);
        }
    }

    /** The term in which this machine leads, else 0. MicroRaft notices only seconds later that voters have left. */
    private int leads() {
        int term = server.map(RaftServer::leads).orElse(0);
        return term > 0 && server.orElseThrow().effective().hasMajority(this::isConnected) ? term : 0;
    }

    private boolean isConnected(Member voter) {
        return voter.name().equals(settings.machine()) || (peers.names().contains(voter.name()) && peers
                .status(voter.name())
                .filter(status -> status.token() != voter.token() || !status.phase().canVote())
                .isEmpty());
    }

    private Optional<Consensus.Leader> leader(int leads) {
        return Stream.concat(Stream.of(new Consensus.Leader(settings.machine(), leads)),
                peers.of(store.group()).map(other -> new Consensus.Leader(other.name(), other.leads())))
                .filter(leader -> leader.term() > 0)
                .max(Comparator.comparingLong(Consensus.Leader::term));
    }

    private boolean votes(Status other) {
        return other.phase().canVote() && store.configuration().isVoter(other.name(), other.token());
    }

    private Map<String, Long> running() {
        Map<String, Long> tokens = new TreeMap<>(Map.of(settings.machine(), store.token()));
        peers.of(store.group())
                .filter(other -> other.phase() == Phase.RUNNING)
                .forEach(other -> tokens.put(other.name(), other.token()));
        return tokens;
    }

    private Status status() {
        return new Status(settings.machine(), proposals.session(), ++sequence, phase, store.token(), store.group().id(),
                store.configuration(), leads(), state.applied(), settings.voters().stream().sorted().toList(), former);
    }

    private void announce() {
        Status status = status();
        announced = Optional.of(status);
        announcedAt = loop.millis();
        peers.names().forEach(name -> send(name, status));
    }

    private void send(String name, ConsensusMessage message) {
        peers.send(name, store.group(), message);
    }

    private void show(Optional<Consensus.Leader> leader) {
        if (leader.isPresent() && !leader.equals(view.leader())) {
            LOG.info("{} leads the cluster in term {}", leader.get().name(), leader.get().term());
        }
        Supplier<String> obstacle = () -> "";
        if (phase == Phase.UNWRITABLE) {
            String reason = store.failure().orElseThrow();
            obstacle = () -> reason;
        } else if (leader.isEmpty()) {
            Founding known = founding();
            obstacle = () -> Obstacles.of(settings, known);
        } else if (!admitted) {
            obstacle = () -> settings.machine() + " has a new Raft log, and waits until " + leader.get().name()
                    + " has made it a voter. Check that the other voters run";
        }
        view = new View(leader, store.configuration(), peers.failed(), obstacle);
    }

    /**
     * Raft treats a failed write as a crash, and the member starts again once its state is on disk. Meanwhile this
     * machine follows as an observer, so that a moment of full disk does not stop its domains.
     */
    private void suspend() {
        LOG.error("{}. Until then this machine does not vote", store.failure().orElseThrow());
        phase = Phase.UNWRITABLE;
        stopServer();
        loop.schedule(this::resume, REWRITE_MILLIS);
        execute(this::announce);
    }

    private void resume() {
        if (phase != Phase.UNWRITABLE) {
            return;
        }
        if (store.write()) {
            LOG.info("{} can write its Raft log again", settings.machine());
            phase = Phase.RUNNING;
            assumeRole(false);
        } else {
            loop.schedule(this::resume, REWRITE_MILLIS);
        }
    }

    private void stopServer() {
        server.ifPresent(RaftServer::stop);
        server = Optional.empty();
    }

    /** From now on this machine only says that it has failed, so that the leader removes it. */
    private void fail(Throwable cause) {
        String reason = store.failure().orElse(settings.machine() + " no longer follows the cluster: " + cause)
                + ". Start this machine again";
        LOG.error("{}", reason, cause);
        phase = Phase.FAILED;
        view = new View(Optional.empty(), store.configuration(), List.of(), () -> reason);
        proposals.end(new ClusterException(reason, cause));
        stopServer();
        handedOver.complete(false);
        replica.failed(reason);
        announce();
    }

    /** Lets no task run from now on. Any thread. */
    void close() {
        closed = true;
        handedOver.complete(false);
    }

    /** Settles after each task, MicroRaft's included, and lets nothing that one throws go unnoticed. */
    private final class Steps implements EventLoop {

        private final EventLoop plain;

        Steps(EventLoop plain) {
            this.plain = plain;
        }

        @Override
        public long millis() {
            return plain.millis();
        }

        @Override
        public void schedule(Runnable task, long delay) {
            plain.schedule(() -> run(task), delay);
        }

        private void run(Runnable task) {
            if (closed) {
                return;
            }
            try {
                task.run();
                if (phase != Phase.FAILED) {
                    settle();
                }
            } catch (RuntimeException | Error e) {
                if (closed || phase == Phase.FAILED) {
                    LOG.debug("A task failed after the end", e);
                } else if (begun && phase.canVote() && store.failure().isPresent()) {
                    suspend();
                } else {
                    fail(e);
                }
            }
        }
    }
}
