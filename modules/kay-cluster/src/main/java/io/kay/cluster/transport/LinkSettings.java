package io.kay.cluster.transport;

import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

import io.kay.internal.inbox.BlockPool;
import io.kay.internal.message.MessageTypes;

/**
 * What {@link Links} need to know of their machine.
 *
 * @param cluster name of the cluster; machines of another one are refused
 * @param machine name of this machine, unique in the cluster
 * @param incarnation a random number of this start of the process
 * @param address where to accept links; with port 0 a free port
 * @param messages the message classes of all domains here
 * @param memory for received frames
 * @param tls encrypts all links; asked for each connection, so that certificates can change. Empty for plain TCP.
 */
public record LinkSettings(String cluster, String machine, long incarnation, InetSocketAddress address,
        MessageTypes messages, BlockPool memory, Optional<Supplier<SSLContext>> tls) {}
