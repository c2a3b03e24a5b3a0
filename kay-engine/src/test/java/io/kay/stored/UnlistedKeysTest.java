package io.kay.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.Actor;
import io.kay.SnapshotException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;

/** Snapshots of 135ccb18 do not list their keys. The index tells which field it was. */
class UnlistedKeysTest {

    @TempDir private Path directory;

    @ActorType(name = "ByText")
    abstract static class Moved implements Actor<Moved> {

        abstract String key();

        abstract void key(String value);

        @Key
        abstract int number();
    }

    @ActorType(name = "ByText")
    abstract static class Renamed implements Actor<Renamed> {

        @Key
        abstract String name();
    }

    private ActorSystemBuilder upgradeTo(Class<?> version) throws IOException {
        var _ = Stored.copy(Stored.ROOT.resolve("keyed/135ccb18"), directory);
        ActorSystemBuilder builder = Writing.builder(directory);
        Keyed.KINDS.forEach(kind -> builder.actorType(kind.type() == Keyed.ByText.class ? version : kind.type()));
        return builder;
    }

    @Test
    void theSameKeysAreUnchanged() throws IOException {
        assertThat(upgradeTo(Keyed.ByText.class).dryRun()).hasSameSizeAs(Keyed.KINDS)
                .allMatch(line -> line.endsWith("instances unchanged"));
    }

    @Test
    void aMovedKeyIsNoticed() throws IOException {
        assertThatThrownBy(upgradeTo(Moved.class)::start).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("ByText: the key was (key text) and is now (number number)");
    }

    @Test
    void aRenamedKeyIsToldItsFormerName() throws IOException {
        assertThatThrownBy(upgradeTo(Renamed.class)::start).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("annotate name with @Formerly(\"key\")");
    }
}
