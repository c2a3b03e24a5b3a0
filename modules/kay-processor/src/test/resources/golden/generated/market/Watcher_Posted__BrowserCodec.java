package market;

import io.kay.internal.message.BrowserCodec;
import java.lang.SuppressWarnings;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What pages in browsers have to do with {@link Watcher.Posted}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
final class Watcher_Posted__BrowserCodec extends BrowserCodec {
    static final Watcher_Posted__BrowserCodec INSTANCE = new Watcher_Posted__BrowserCodec();

    private Watcher_Posted__BrowserCodec() {
        super(null, true, 3360630182405484845L, 0);
    }
}
