package io.kay.engine;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

import org.jspecify.annotations.Nullable;

import io.kay.DeadLetter;
import io.kay.PanicListener;
import io.kay.internal.dispatch.plain.CallChecks;
import io.kay.internal.door.InboxRoom;
import io.kay.internal.link.subscriber.Subscribers;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.memory.MemoryBudget;
import io.kay.internal.route.Routing;
import io.kay.internal.route.Tracing;
import io.kay.internal.storage.start.UpgradeSettings;

/** The settings a system was built with. See {@link ActorSystemBuilder} for the meaning of each. */
record Settings(String name, Place place, Scheduling scheduling, Memory memory, Sending sending, Failures failures,
        Observers observers, boolean commits, CommitSettings commit, UpgradeSettings upgrade,
        PublishingSetup publishing, Subscribers.Limits subscribing, boolean readOnly) {

    record Scheduling(int workers, int partitions, int turnMessages, Duration slowHandler, ThreadFactory threads) {}

    record Memory(long limit, int chunkBytes, int blockBytes, LongConsumer allocations) {

        /** On a pod, the limit is that of all its domains together. */
        ChunkStorage storage() {
            Optional<MemoryBudget.Share> share = MemoryBudget.building();
            share.ifPresent(ofPod -> ofPod.configure(limit, MemoryLimit::ofProcess));
            return new ChunkStorage(chunkBytes, allocations, () -> MemoryLimit.of(limit), share.orElse(null));
        }
    }

    /** What bounds those who send and ask. */
    record Sending(long inboxLimit, long inboxTotal, Duration inboxWait, Duration askTimeout, int maxMessageBytes,
            CallChecks checks) {

        InboxRoom room(Routing routing) {
            return new InboxRoom(routing, inboxLimit, inboxTotal, MemoryBudget.building().orElse(null));
        }
    }

    record Failures(FailurePolicies policies, Set<String> park, Duration stuck) {}

    record Observers(List<Consumer<? super DeadLetter>> deadLetters, List<PanicListener> panics,
            @Nullable Tracing tracing) {}

    /** A number that a setting may have. */
    static int checked(String setting, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(setting + " is " + value + "; use " + min + " to " + max);
        }
        return value;
    }
}
