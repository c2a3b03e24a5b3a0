package market;

import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.BrowserIds;
import io.kay.message.Block;
import java.lang.Override;
import java.lang.SuppressWarnings;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What pages in browsers have to do with {@link Board.Watch}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Board_Watch__BrowserCodec extends BrowserCodec {
    static final Board_Watch__BrowserCodec INSTANCE = new Board_Watch__BrowserCodec();

    private Board_Watch__BrowserCodec() {
        super("", false, 3939663308133393471L, 0);
    }

    @Override
    public int check(Block block, int at, int end, BrowserIds ids) {
        at = BlockCheck.bytes(at, end, 8, "Watch.watcher");
        ids.ofPage(block.getLong(at - 8), Watcher.class, "Watch.watcher");
        return at;
    }
}
