package io.kay.cluster;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import org.jgroups.Address;
import org.jgroups.util.ExtendedUUID;
import org.jspecify.annotations.Nullable;

import io.kay.cluster.network.Network.Node;

/** A member's address says who it is, so each view and each message does. */
final class JGroupsAddresses {

    /** Names the version of the membership protocol. Its value is {@code | incarnation: 8 | name: UTF-8 |}. */
    private static final byte[] KEY = {'k', 'a', 'y', '2'};

    private JGroupsAddresses() {}

    /** A new address at each call. */
    static Address of(Node node) {
        byte[] name = node.name().getBytes(StandardCharsets.UTF_8);
        return ExtendedUUID.randomUUID(node.name())
                .put(KEY, ByteBuffer.allocate(Long.BYTES + name.length).putLong(node.incarnation()).put(name).array());
    }

    /** Null if the member speaks another version of the protocol. */
    static @Nullable Node node(@Nullable Address address) {
        byte[] value = address instanceof ExtendedUUID parts ? parts.get(KEY) : null;
        if (value == null || value.length <= Long.BYTES) {
            return null;
        }
        return new Node(new String(value, Long.BYTES, value.length - Long.BYTES, StandardCharsets.UTF_8),
                ByteBuffer.wrap(value).getLong());
    }

    static boolean hasName(Address address, String name) {
        Node node = node(address);
        return node != null && node.name().equals(name);
    }
}
