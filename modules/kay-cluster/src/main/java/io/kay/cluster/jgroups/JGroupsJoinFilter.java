package io.kay.cluster.jgroups;

import java.util.List;

import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.GMS.GmsHeader;
import org.jgroups.protocols.pbcast.JoinRsp;
import org.jgroups.stack.Protocol;
import org.jgroups.util.MessageBatch;
import org.jgroups.util.Util;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.cluster.transport.Network.Node;

/**
 * Rejects the join of a machine whose name is taken, or that speaks another version of the membership protocol. The
 * latter needs that answer, as it would else found a cluster of its own. Its other messages are dropped here, below
 * the protocol that merges views.
 *
 * <p>A merge may bring two machines of one name together. That is allowed: the table says which of them belongs to
 * the cluster, and the other one has to hear of it.
 */
final class JGroupsJoinFilter extends Protocol {

    private static final Logger LOG = LoggerFactory.getLogger(JGroupsJoinFilter.class);
    private static final short MEMBERSHIP = ClassConfigurator.getProtocolId(GMS.class);

    /** Written by the thread that installs a view, read by those that receive. */
    private volatile List<Address> members = List.of();

    @Override
    public @Nullable Object down(Event event) {
        if (event.getType() == Event.VIEW_CHANGE) {
            members = event.<View>getArg().getMembers();
        }
        return down_prot.down(event);
    }

    @Override
    public @Nullable Object up(Message message) {
        return admit(message) ? up_prot.up(message) : null;
    }

    @Override
    public void up(MessageBatch batch) {
        batch.removeIf(message -> !admit(message), true);
        if (!batch.isEmpty()) {
            up_prot.up(batch);
        }
    }

    private boolean admit(Message message) {
        Address sender = message.src();
        Node node = JGroupsAddresses.node(sender);
        GmsHeader header = message.getHeader(MEMBERSHIP);
        if (header == null || header.getType() != GmsHeader.JOIN_REQ) {
            return node != null;
        }
        if (node == null) {
            reject(sender, "The cluster runs another version of kay. Start this machine with that version, or stop all"
                    + " machines once, then start them with the newer one");
            return false;
        }
        List<Address> view = members;
        if (!view.contains(sender) && view.stream().anyMatch(other -> JGroupsAddresses.hasName(other, node.name()))) {
            reject(sender, "The name " + node.name() + " is taken");
            return false;
        }
        return true;
    }

    /** If the answer is lost, the request comes again, as it was never acknowledged. */
    private void reject(Address joiner, String reason) {
        try {
            down_prot.down(new BytesMessage(joiner, Util.streamableToBuffer(new JoinRsp(reason)))
                    .setFlag(Message.Flag.OOB, Message.Flag.NO_RELIABILITY)
                    .putHeader(MEMBERSHIP, new GmsHeader(GmsHeader.JOIN_RSP)));
        } catch (Exception e) {
            LOG.debug("{} was not told that it cannot join", joiner, e);
        }
    }
}
