package io.kay.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.DeadLetter;
import io.kay.PanicListener;
import io.kay.SnapshotSettings;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.route.GuestType;
import io.kay.internal.route.Tracing;
import io.kay.internal.storage.migration.RerunChoice;
import io.kay.internal.storage.start.UpgradeSettings;
import io.kay.link.DomainIdentity;
import io.kay.remote.DomainStore;

/** What a user has told an {@link ActorSystemBuilder}, with the defaults. The builder explains and checks each. */
final class UserSettings {

    static final int MAX_PARTITIONS = 64;

    final Map<ActorTypeDefinition<?>, Dependencies> types = new LinkedHashMap<>();

    String name = "kay";
    int domain;
    @Nullable DomainIdentity identity;
    @Nullable List<GuestType> guestTypes;
    /** Zero to follow the cores. */
    int workers;
    /** Zero to follow the workers. */
    int partitions;
    int turnMessages = 2048;
    int blockBytes = 16 * 1024;
    int maxMessageBytes = BlockPool.MAX_MESSAGE_BYTES;
    /** Zero to follow the memory limit. */
    int chunkBytes;
    @Nullable SnapshotSettings snapshots;
    boolean commits;
    CommitSettings commit = CommitSettings.DEFAULT;
    Set<String> discardFields = Set.of();
    Map<String, RerunChoice> reruns = Map.of();
    Set<String> park = Set.of();
    Duration stuck = Duration.ZERO;
    Duration keepBeforeUpgrade = UpgradeSettings.KEEP;
    @Nullable DomainStore store;
    long inboxLimit = 256L << 20;
    long inboxTotal = MemoryLimit.NO_TOTAL;
    long memoryLimit = MemoryLimit.OF_PROCESS;
    Duration inboxWait = Duration.ofSeconds(10);
    int subscriptions = 100_000;
    int subscriberBuffer = 4096;
    Duration askTimeout = Duration.ofSeconds(5);
    Duration slowHandler = Duration.ofSeconds(1);
    final FailurePolicies.Builder failures = new FailurePolicies.Builder();
    ThreadFactory threads = Thread.ofPlatform().inheritInheritableThreadLocals(false).factory();
    final List<Consumer<? super DeadLetter>> deadLetters = new ArrayList<>();
    final List<PanicListener> panicListeners = new ArrayList<>();
    @Nullable Tracing tracing;
}
