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
 * What pages in browsers have to do with {@link Board.Post}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Board_Post__BrowserCodec extends BrowserCodec {
    static final Board_Post__BrowserCodec INSTANCE = new Board_Post__BrowserCodec();

    private Board_Post__BrowserCodec() {
        super("ROLE_WRITER", false, 7041257608109531440L, 40);
    }

    @Override
    public int check(Block block, int at, int end, BrowserIds ids) {
        int linesLeft = BlockCheck.count(block, at, end, 20, "Post.lines");
        at += 4;
        while (linesLeft-- > 0) {
            at = verifyLine(block, at, end, ids);
        }
        at = BlockCheck.bytes(at, end, 1, "Post.urgent");
        BlockCheck.bool(block, at - 1, "Post.urgent");
        return at;
    }

    @Override
    public int callerOffset(Block block, int at, int end, BrowserIds ids) {
        int linesLeft = BlockCheck.count(block, at, end, 20, "Post.lines");
        at += 4;
        while (linesLeft-- > 0) {
            at = verifyLine(block, at, end, ids);
        }
        return at;
    }

    private static int verifyLine(Block block, int at, int end, BrowserIds ids) {
        at = BlockCheck.text(block, at, end, "Line.text");
        at = BlockCheck.bytes(at, end, 16, "Line.about");
        ids.ofServer(block.getLong(at - 16), Stall.class, "Line.about");
        ids.ofPageOrServer(block.getLong(at - 8), Watcher.class, "Line.by");
        return at;
    }
}
