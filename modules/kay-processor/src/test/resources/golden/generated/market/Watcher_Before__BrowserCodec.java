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
 * What pages in browsers have to do with {@link Watcher.Before}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Watcher_Before__BrowserCodec extends BrowserCodec {
    static final Watcher_Before__BrowserCodec INSTANCE = new Watcher_Before__BrowserCodec();

    private Watcher_Before__BrowserCodec() {
        super(null, true, 5578991884699118181L, 0);
    }

    @Override
    public int checkAnswer(Block block, int at, int end, BrowserIds ids) {
        at = BlockCheck.bytes(at, end, 8, "The answer to Watcher.Before");
        ids.ofServer(block.getLong(at - 8), Stall.class, "The answer to Watcher.Before");
        return at;
    }
}
