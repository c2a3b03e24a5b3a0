package market;

import io.kay.dispatch.ActorTraitDefinition;
import io.kay.dispatch.GeneratedVersion;
import java.lang.SuppressWarnings;
import java.util.List;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What a server knows about {@link Watcher}, which lives in pages.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "removal"})
@GeneratedVersion(5)
public final class Watcher__ActorTrait extends ActorTraitDefinition<Watcher> {
    public Watcher__ActorTrait() {
        super(Watcher.class, "",
                List.of(
                Watcher__Codecs.Posted__Codec.INSTANCE,
                Watcher__Codecs.Before__Codec.INSTANCE,
                Watcher__Codecs.Queue__Codec.INSTANCE));
    }
}
