package io.kay.cluster.jgroups;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jgroups.Address;
import org.jgroups.util.ExtendedUUID;
import org.jspecify.annotations.Nullable;

import io.kay.cluster.transport.Network.Node;

/** A member's address says who it is, so each view and each message does. */
final class JGroupsAddresses {

    /** Changes with the version of the links, so that machines which could not link do not meet at all. */
    private static final String KEY = "kay4";
    /** Name and incarnation. It is text because JGroups prints it in logs and in the names of threads. */
    private static final Pattern VALUE = Pattern.compile("(.+)/(\\p{XDigit}{1,16})");

    private JGroupsAddresses() {}

    /** A new address at each call. */
    static Address of(Node node) {
        String value = node.name() + "/" + Long.toHexString(node.incarnation());
        return ExtendedUUID.randomUUID(node.name()).put(KEY, value.getBytes(StandardCharsets.UTF_8));
    }

    /** Null if the member speaks another version of the protocol. */
    static @Nullable Node node(@Nullable Address address) {
        byte[] value = address instanceof ExtendedUUID extended ? extended.get(KEY) : null;
        if (value == null) {
            return null;
        }
        Matcher parts = VALUE.matcher(new String(value, StandardCharsets.UTF_8));
        return parts.matches() ? new Node(parts.group(1), Long.parseUnsignedLong(parts.group(2), 16)) : null;
    }

    static boolean hasName(Address address, String name) {
        Node node = node(address);
        return node != null && node.name().equals(name);
    }
}
