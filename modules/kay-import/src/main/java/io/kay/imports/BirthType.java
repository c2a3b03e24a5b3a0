package io.kay.imports;

import java.lang.foreign.Arena;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.dispatch.TextLimit;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.KeyFormat;
import io.kay.message.Block;

/** One class of births, with its encoding, its key and the bounds of its texts. Immutable. */
final class BirthType {

    private final ActorTypeDefinition<?> definition;
    private final MessageCodec<Object> codec;
    private final List<TextLimit<?>> textLimits;
    private final @Nullable KeyDefinition key;
    private final @Nullable KeyFormat keyFormat;

    @SuppressWarnings("unchecked") // it gets only births of its class
    BirthType(ActorTypeDefinition<?> definition, MessageCodec<?> codec) {
        this.definition = definition;
        this.codec = (MessageCodec<Object>) codec;
        this.textLimits = definition.textLimits().stream().filter(limit -> limit.message() == codec.type()).toList();
        this.key = definition.key();
        this.keyFormat = key == null ? null : new KeyFormat(definition.name(), key.name(), definition.layout());
    }

    Class<? extends Record> record() {
        return codec.type().asSubclass(Record.class);
    }

    Class<?> actorClass() {
        return definition.type();
    }

    String actorType() {
        return definition.name();
    }

    MessageCodec<Object> codec() {
        return codec;
    }

    List<TextLimit<?>> textLimits() {
        return textLimits;
    }

    boolean isKeyed() {
        return key != null;
    }

    String keyName() {
        return Objects.requireNonNull(key).name();
    }

    /** The bytes by which the engine compares keys. Throws a {@code LimitExceededException} if there are too many. */
    byte[] keyOf(Object birth) {
        KeyDefinition its = Objects.requireNonNull(key);
        return Objects.requireNonNull(keyFormat).encode(its.parts(its.of(birth)));
    }

    Encoder encoder() {
        return new Encoder();
    }

    /** For one thread. It writes outside the heap, as codecs that see both kinds of blocks get slower for everybody. */
    final class Encoder {

        private Block block = new Block(Arena.ofAuto().allocate(1024));

        byte[] encode(Object birth) {
            int bound = codec.bound(birth);
            if (bound > block.capacity()) {
                block = new Block(Arena.ofAuto().allocate(bound + bound / 2L));
            }
            byte[] bytes = new byte[codec.write(birth, block, 0)];
            block.copyTo(0, bytes, 0, bytes.length);
            return bytes;
        }
    }
}
