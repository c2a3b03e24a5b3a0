package io.kay.internal.link.stream;

/**
 * A frame to be sent.
 *
 * @param written runs when the frame was written, or never will be; its block may then be used again
 */
public record Outbound(Frame frame, Runnable written) {

    /** A frame without a block. */
    static Outbound of(Frame frame) {
        return new Outbound(frame, Outbound::nothing);
    }

    private static void nothing() {}
}
