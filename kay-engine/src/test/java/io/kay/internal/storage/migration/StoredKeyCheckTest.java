package io.kay.internal.storage.migration;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.PanicScope;
import io.kay.SnapshotException;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Spawn;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.GuestIncarnations;
import io.kay.internal.route.KeySuffix;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.Registry;
import io.kay.internal.route.TypeNumbers;
import io.kay.internal.worker.Workers;

/** Messages in a journal that lists no keys, and follows no snapshot. */
class StoredKeyCheckTest {

    private final Registry registry = new Registry(0,
            new OtherDomains(GuestIncarnations.all(), 0, false),
            List.of(), new TypeNumbers(), List.of(ActorTypeDefinitions.of(Router.class)), 1, _ -> PanicScope.SYSTEM,
            new Workers(), new NoTime());

    private static final class NoTime implements TimeSource {

        @Override
        public long nanoTime() {
            return 0;
        }

        @Override
        public Instant now() {
            return Instant.EPOCH;
        }
    }

    record Install(String serial, @Key String mac) implements KeyedSpawning<Router> {}

    @ActorType
    abstract static class Router implements Actor<Router> {

        @Key
        @MaxLength(4)
        abstract String mac();

        @Spawn
        void install(Install install) {}
    }

    private void check(Install birth, String storedKey) {
        MessageType type = registry.messages().of(birth);
        byte[] payload = new byte[type.bound(birth)];
        int length = type.untyped().write(birth, EncodedMessage.open(payload), 0);
        byte[] letter = EncodedMessage.checked(type, Arrays.copyOf(payload, length))
                .before(KeySuffix.of(("\0" + storedKey).getBytes(StandardCharsets.ISO_8859_1)))
                .letter(Envelope.SPAWN, Id.bits(0, 1, 0, 1));
        new StoredKeyCheck("journal", StoredKeys.of(registry, null, 0)).check(EncodedMessage.open(letter), 0, type);
    }

    @Test
    void aBirthIsRefusedIfItsKeyCameFromAnotherComponent() {
        check(new Install("SN", "MAC"), "MAC");

        assertThatThrownBy(() -> check(new Install("SN", "MAC"), "SN")).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("the key of Router has changed");
    }

    @Test
    void aBirthIsRefusedIfItsKeyNoLongerFitsTheRow() {
        assertThatThrownBy(() -> check(new Install("SN", "MAC-1"), "MAC-1")).isInstanceOf(SnapshotException.class)
                .hasMessageContaining("@MaxLength");
    }
}
