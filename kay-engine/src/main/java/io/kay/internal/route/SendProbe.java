package io.kay.internal.route;

/** Sees what an outbox takes. Only the simulator extends it, so elsewhere the JIT removes the calls. */
public class SendProbe {

    /** A message was sent, a question asked or an instance spawned. It may be an {@link EncodedMessage}. */
    public void sent(long to, Object message) {}

    /** Whether it is worth making an object for {@link #sent}. */
    final boolean looks() {
        return getClass() != SendProbe.class;
    }

    /** Something was appended to the open block of a lane. */
    public void appended(int lane) {}

    /** The next two messages stay in one block. */
    public void pairFollows() {}
}
