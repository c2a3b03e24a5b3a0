package market;

import io.kay.internal.dispatch.ActorTraitDefinition;
import io.kay.internal.dispatch.GeneratedVersion;
import io.kay.internal.message.CompiledAgainst;
import java.lang.SuppressWarnings;
import java.util.List;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What a server knows about {@link Watcher}, which lives in pages.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
@GeneratedVersion(11)
@CompiledAgainst({
        @CompiledAgainst.Type(name = "market.Watcher", role = CompiledAgainst.Role.ACTOR, declarations = {
            "@ActorTrait Watcher",
            "@InBrowser Watcher",
            "record Watcher.Before",
            "record Watcher.Posted",
            "record Watcher.Queue"}),
        @CompiledAgainst.Type(name = "market.Watcher$Posted", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Watcher.Posted is Message<Watcher>"}),
        @CompiledAgainst.Type(name = "market.Watcher$Before", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Watcher.Before is Question<Watcher, Id<Stall>>"}),
        @CompiledAgainst.Type(name = "market.Watcher$Queue", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Watcher.Queue is Message<Watcher>"})})
public final class Watcher__ActorTrait extends ActorTraitDefinition<Watcher> {
    public Watcher__ActorTrait() {
        super(Watcher.class, "",
                List.of(
                Watcher__Codecs.Posted__Codec.INSTANCE,
                Watcher__Codecs.Before__Codec.INSTANCE,
                Watcher__Codecs.Queue__Codec.INSTANCE));
    }
}
