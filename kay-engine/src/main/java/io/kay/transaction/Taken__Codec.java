package io.kay.transaction;

import io.kay.api.Internal;
import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;

/** What the processor would write for {@link Taken}. The core needs no processor. */
@Internal
@SuppressWarnings({"checkstyle:TypeName", "java:S101", "doclint:missing"})
public final class Taken__Codec extends MessageCodec<Taken> {

    public static final Taken__Codec INSTANCE = new Taken__Codec();

    private Taken__Codec() {
        super(Taken.class, MessageCodec.Kind.MESSAGE, false, VARIABLE, "(name text)");
    }

    @Override
    public int bound(Taken message) {
        return Block.stringBound(message.name());
    }

    @Override
    public int write(Taken message, Block block, int offset) {
        block.seek(offset);
        block.putString(message.name());
        return block.cursor();
    }

    @Override
    public Taken read(Block block, int offset) {
        block.seek(offset);
        return new Taken(block.nextString());
    }

    @Override
    public int check(Block block, int from, int to) {
        return BlockCheck.text(block, from, to, "Taken.name");
    }
}
