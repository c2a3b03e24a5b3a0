package io.kay.cluster.jgroups;

import java.net.BindException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.ClusterException;
import io.kay.cluster.ClusterException.Reason;
import io.kay.cluster.ClusterSettings;
import io.kay.cluster.jgroups.NetworkProblems.Kind;
import io.kay.cluster.transport.Network;
import io.kay.cluster.transport.OwnCertificate;

/**
 * The machines of a cluster as members of a JGroups channel. Only classes of this name's beginning know JGroups. Any
 * thread.
 */
public final class JGroupsNetwork implements Network, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(JGroupsNetwork.class);
    private static final Duration RETRY = Duration.ofMillis(200);
    /** The first byte of a message, before its content. */
    private static final byte CONSENSUS = 0;

    private final ClusterSettings settings;
    private final Node self;
    private final NetworkProblems problems = new NetworkProblems(System::nanoTime);
    private volatile BiConsumer<Node, byte[]> receiver = (_, _) -> {}; // written at the start, read by JGroups
    /** Null unless connected. Written by the threads that connect and close, read by any. */
    private volatile @Nullable JChannel channel;
    private volatile boolean closed; // written by the thread that closes, read by the one that connects

    public JGroupsNetwork(ClusterSettings settings, long incarnation) {
        this.settings = settings;
        self = new Node(settings.machine(), incarnation);
    }

    /**
     * Opens the port and meets the machines that run. Until then nobody is reachable. A taken name is waited for: its
     * process may be about to end, as when this machine was killed and started again at once.
     *
     * @throws ClusterException with the way out; nothing is left open
     */
    public void connect() {
        checkCertificate();
        long deadline = System.nanoTime() + settings.joinTimeout().toNanos();
        for (boolean first = true; !closed; first = false) {
            try {
                channel = open();
                break;
            } catch (SecurityException e) {
                String taken = "The cluster has a machine named " + self.name() + " already. ";
                if (deadline - System.nanoTime() < 0) {
                    throw new ClusterException(Reason.NAME,
                            taken + "Give this machine another name, or stop the other one", e);
                }
                if (first) {
                    LOG.warn("{}Waiting until it has left", taken);
                }
                pause();
            }
        }
        if (closed) { // close() may have missed the channel
            close();
            throw new ClusterException(self.name() + " was stopped while it joined the cluster");
        }
    }

    private void checkCertificate() {
        try {
            settings.tls().ifPresent(context -> OwnCertificate.check(context.get(), settings.host()));
        } catch (IllegalArgumentException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
    }

    /** @throws SecurityException if the name is taken */
    private JChannel open() {
        JChannel opened = null;
        try {
            opened = new JChannel(new JGroupsStack(settings, problems).protocols());
            opened.setName(self.name());
            opened.addAddressGenerator(() -> JGroupsAddresses.of(self));
            opened.setReceiver(new Receiver() {
                @Override
                public void receive(Message message) {
                    deliver(message);
                }
            });
            opened.connect(settings.cluster());
        } catch (Exception e) {
            if (opened != null) {
                opened.close();
            }
            throw failure(e);
        }
        String otherVersion = problems.of(Kind.VERSION);
        if (!otherVersion.isEmpty()) {
            opened.close();
            throw new ClusterException(otherVersion);
        }
        return opened;
    }

    private RuntimeException failure(Exception e) {
        Throwable cause = e;
        while (cause.getCause() != null && !(cause instanceof SecurityException)) {
            cause = cause.getCause();
        }
        if (cause instanceof SecurityException taken) {
            return taken;
        }
        boolean address = cause instanceof BindException || cause instanceof UnknownHostException;
        return new ClusterException(address ? Reason.ADDRESS : Reason.OTHER, self.name()
                + " cannot take part in a cluster at " + settings.host() + ":" + (settings.port() + 1) + ": " + cause,
                e);
    }

    private static void pause() {
        try {
            Thread.sleep(RETRY);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("Interrupted while joining the cluster", e);
        }
    }

    @Override
    public void listen(BiConsumer<Node, byte[]> receiver) {
        this.receiver = receiver;
    }

    static byte[] framed(byte[] content) {
        return ByteBuffer.allocate(1 + content.length).put(CONSENSUS).put(content).array();
    }

    /** Null if the message is not one of the consensus. */
    static byte @Nullable [] content(Message message) {
        if (!message.hasArray() || message.getLength() == 0 || message.getArray()[message.getOffset()] != CONSENSUS) {
            return null;
        }
        int start = message.getOffset();
        return Arrays.copyOfRange(message.getArray(), start + 1, start + message.getLength());
    }

    private void deliver(Message message) {
        Node sender = JGroupsAddresses.node(message.src());
        byte[] content = content(message);
        if (sender != null && content != null) {
            try {
                receiver.accept(sender, content);
            } catch (RuntimeException e) {
                LOG.warn("A message of {} could not be handled", sender.name(), e);
            }
        }
    }

    @Override
    public void send(String machine, byte[] message) {
        JChannel current = channel;
        if (current == null) {
            return;
        }
        byte[] bytes = framed(message);
        for (Address member : members()) {
            if (JGroupsAddresses.hasName(member, machine)) {
                try {
                    current.send(new BytesMessage(member, bytes));
                } catch (Exception e) {
                    LOG.debug("Dropped a message for {}", machine, e);
                }
            }
        }
    }

    @Override
    public Set<Node> reachable() {
        return members().stream().map(JGroupsAddresses::node).filter(Objects::nonNull).collect(Collectors.toSet());
    }

    private List<Address> members() {
        JChannel current = channel;
        View view = current == null ? null : current.getView();
        return view == null ? List.of() : view.getMembers();
    }

    @Override
    public String obstacle() {
        return problems.all();
    }

    @Override
    public void close() {
        closed = true;
        JChannel current = channel;
        if (current != null) {
            channel = null;
            current.close();
        }
    }
}
