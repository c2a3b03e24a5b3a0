package io.kay.transaction;

import io.kay.api.Internal;
import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;

/** What the processor would write for {@link Missing}. The core needs no processor. */
@Internal
@SuppressWarnings({"checkstyle:TypeName", "java:S101", "doclint:missing"})
public final class Missing__Codec extends MessageCodec<Missing> {

    public static final Missing__Codec INSTANCE = new Missing__Codec();

    private Missing__Codec() {
        super(Missing.class, MessageCodec.Kind.MESSAGE, false, VARIABLE, "(why text)");
    }

    @Override
    public int bound(Missing message) {
        return Block.stringBound(message.why());
    }

    @Override
    public int write(Missing message, Block block, int offset) {
        block.seek(offset);
        block.putString(message.why());
        return block.cursor();
    }

    @Override
    public Missing read(Block block, int offset) {
        block.seek(offset);
        return new Missing(block.nextString());
    }

    @Override
    public int check(Block block, int from, int to) {
        return BlockCheck.text(block, from, to, "Missing.why");
    }
}
