package market;

import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.BrowserIds;
import io.kay.internal.message.Decimals;
import io.kay.message.Block;
import java.lang.Override;
import java.lang.String;
import java.lang.SuppressWarnings;
import java.util.HashSet;
import java.util.Set;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What pages in browsers have to do with {@link Board.Goods}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Board_Goods__BrowserCodec extends BrowserCodec {
    static final Board_Goods__BrowserCodec INSTANCE = new Board_Goods__BrowserCodec();

    private Board_Goods__BrowserCodec() {
        super("", false, 5184004649110147987L, 0);
    }

    @Override
    public int check(Block block, int at, int end, BrowserIds ids) {
        int stockLeft = BlockCheck.count(block, at, end, 8, "Goods.stock");
        at += 4;
        Set<String> stockKeys = new HashSet<>();
        while (stockLeft-- > 0) {
            block.seek(at);
            at = BlockCheck.text(block, at, end, "Goods.stock.key");
            BlockCheck.key(stockKeys.add(block.nextString()), "Goods.stock.key");
            at = BlockCheck.bytes(at, end, 4, "Goods.stock.value");
        }
        at = BlockCheck.bytes(at, end, 1, "Goods.price");
        BlockCheck.bool(block, at - 1, "Goods.price");
        if (block.getBoolean(at - 1)) {
            at = Decimals.check(block, at, end, "Goods.price");
        }
        return at;
    }
}
