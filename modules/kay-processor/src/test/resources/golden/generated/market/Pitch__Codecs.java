package market;

import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.EnumOrder;
import io.kay.internal.message.MessageCodec;
import io.kay.message.Block;
import java.lang.Override;
import java.lang.SuppressWarnings;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * The messages of {@link Pitch} as bytes.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Pitch__Codecs {
    private Pitch__Codecs() {
    }

    @CompiledAgainst({
            @CompiledAgainst.Type(name = "market.Pitch$Rent", role = CompiledAgainst.Role.VALUE, parts = {
                "long amount",
                "Pitch.Place place"}, declarations = {
                "@Key Pitch.Place Pitch.Rent.place",
                "Pitch.Rent is KeyedSpawning<Pitch>"}),
            @CompiledAgainst.Type(name = "market.Pitch$Place", role = CompiledAgainst.Role.VALUE, parts = {
                "Pitch.Row row",
                "int number"}),
            @CompiledAgainst.Type(name = "market.Pitch$Row", role = CompiledAgainst.Role.VALUE, parts = {
                "SUNNY",
                "SHADY"})})
    static final class Rent__Codec extends MessageCodec<Pitch.Rent> {
        /**
         * Has no state: one serves all.
         */
        public static final Rent__Codec INSTANCE = new Rent__Codec();

        private static final Pitch.Row[] ROW_VALUES = EnumOrder.byNumber(Pitch.Row.values(), "SUNNY", "SHADY");

        private static final short[] ROW_VALUES_NUMBERS = EnumOrder.numbers(ROW_VALUES);

        private Rent__Codec() {
            super(Pitch.Rent.class, MessageCodec.Kind.SPAWNING, false, 14, "(amount long, place (row {SUNNY, SHADY}, number int)) with a key");
        }

        @Override
        public Pitch.Rent read(Block block, int offset) {
            return new Pitch.Rent(block.getLong(offset),
                    new Pitch.Place(ROW_VALUES[block.getShort(offset + 8) & 0xFFFF],
                    block.getInt(offset + 10)));
        }

        @Override
        public int write(Pitch.Rent message, Block block, int offset) {
            block.putLong(offset, message.amount());
            Pitch.Place place = present(message.place(), "Rent.place");
            block.putShort(offset + 8, EnumOrder.number(ROW_VALUES_NUMBERS, present(place.row(), "Place.row").ordinal()));
            block.putInt(offset + 10, place.number());
            return offset + 14;
        }

        @Override
        public int check(Block block, int at, int end) {
            at = BlockCheck.bytes(at, end, 14, "Rent.amount");
            BlockCheck.constant(block, at - 6, ROW_VALUES.length, "Place.row");
            return at;
        }
    }
}
