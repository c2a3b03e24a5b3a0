package io.kay.gateway;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyAddress;
import io.kay.internal.route.RegisteredType;

/**
 * Turns the keys that pages send into ids. A message by key then takes the way of one by id, so the same rules decide
 * about both, including those of {@link PageAccess}. Any thread.
 */
final class PageKeys {

    /** Counts from the arrival of a message, so that the timeouts of several do not add up. */
    private static final long TIMEOUT_SECONDS = 10;

    private final @Nullable ActorSystem system;
    private final Map<Integer, PageKey> keys = new TreeMap<>();

    /**
     * The keys of one gateway.
     *
     * @param system null if pages may address by id only
     * @param reachable the actor types to which pages may send something
     */
    PageKeys(@Nullable ActorSystem system, List<RegisteredType<?>> reachable) {
        this.system = system;
        for (RegisteredType<?> type : reachable) {
            if (system != null && type.definition().key() != null) {
                keys.put(type.number(), new PageKey(type));
            }
        }
    }

    Collection<PageKey> all() {
        return keys.values();
    }

    /**
     * The key of the type that an address names.
     *
     * @throws PageRefusedException if pages cannot address that type by key
     */
    PageKey of(long address) {
        PageKey key = keys.get(Id.type(address));
        if (key == null) {
            throw new PageRefusedException(PageRefusal.FORBIDDEN);
        }
        return key;
    }

    /**
     * Waits for the id of the instance with a key; that of none if no instance has it.
     *
     * @param arrived when the message arrived, in nanoseconds
     * @throws PageRefusedException if that cannot be found out in time
     */
    long find(KeyAddress<?> address, long arrived) {
        long left = arrived + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS) - System.nanoTime();
        if (left <= 0) {
            throw unavailable(address);
        }
        try {
            return Objects.requireNonNull(system)
                    .find(address)
                    .orTimeout(left, TimeUnit.NANOSECONDS)
                    .join()
                    .map(Id::bits)
                    .orElse(Id.none().bits());
        } catch (CompletionException | KayException _) {
            throw unavailable(address);
        }
    }

    private static PageRefusedException unavailable(KeyAddress<?> address) {
        return new PageRefusedException(PageRefusal.FULL, address.type().getSimpleName()
                + " is busy, paused or unreachable, so the key could not be looked up; try again later");
    }
}
