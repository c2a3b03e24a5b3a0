package io.kay.internal.link.stream;

import java.net.InetSocketAddress;

/**
 * One process of a cluster.
 *
 * @param name its name, unique in the cluster
 * @param incarnation a random number of this start of the process; a machine that starts again has another one
 * @param address where it accepts links
 */
public record Machine(String name, long incarnation, InetSocketAddress address) {}
