package market;

import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.BrowserCodec;
import io.kay.message.Block;
import java.lang.Override;
import java.lang.SuppressWarnings;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What pages in browsers have to do with {@link Watcher.Queue}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Watcher_Queue__BrowserCodec extends BrowserCodec {
    static final Watcher_Queue__BrowserCodec INSTANCE = new Watcher_Queue__BrowserCodec();

    private Watcher_Queue__BrowserCodec() {
        super(null, true, -1840449421723192382L, 0);
    }

    @Override
    public boolean latest() {
        return true;
    }

    @Override
    public int keyStart(Block block, int at, int end) {
        int namesLeft = BlockCheck.count(block, at, end, 4, "Queue.names");
        at += 4;
        while (namesLeft-- > 0) {
            at = BlockCheck.text(block, at, end, "Queue.names[]");
        }
        return at;
    }

    @Override
    public int keyEnd(Block block, int at, int end) {
        at = BlockCheck.bytes(at, end, 8, "Queue.stall");
        return at;
    }
}
