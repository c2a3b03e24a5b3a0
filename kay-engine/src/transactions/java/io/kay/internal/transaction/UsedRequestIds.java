package io.kay.internal.transaction;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.kay.internal.message.MessageCodec;
import io.kay.internal.route.EncodedMessage;

/**
 * The request ids that one attempt has used. The second use of one would have no effect, although it is no retry, as no
 * client can have repeated it there. So it fails. The attempt's thread only.
 */
public final class UsedRequestIds {

    private final Set<List<Object>> used = new HashSet<>();

    public static boolean isIn(EncodedMessage message) {
        return message.type().codec().requestIdName() != null;
    }

    /** Notes a message {@linkplain #isIn with a request id} for the instance with an address and a key suffix. */
    public void note(long to, byte[] suffix, EncodedMessage encoded, Object message) {
        MessageCodec<Object> codec = encoded.type().untyped();
        Object id = codec.requestId(message);
        if (!used.add(List.of(to, ByteBuffer.wrap(suffix), id))) {
            throw usedTwice(codec.type().getSimpleName() + " on one instance");
        }
    }

    /** Notes the request of a whole method, or one that creates an instance. */
    public void note(String operation, Object id) {
        if (!used.add(List.of(operation, id.toString()))) {
            throw usedTwice(operation);
        }
    }

    private static IllegalStateException usedTwice(String what) {
        return new IllegalStateException("A transaction uses the same request id twice for " + what + ", so the second"
                + " call would count as a repetition and do nothing. Give each its own id, as by adding its position");
    }
}
