package io.kay.engine;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.PanicListener;
import io.kay.PanicScope;
import io.kay.SnapshotSettings;
import io.kay.api.Internal;
import io.kay.commits.CommitSync;
import io.kay.dispatch.Dependencies;
import io.kay.failure.FailurePolicy;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.plain.Creation;
import io.kay.internal.dispatch.plain.PlainType;
import io.kay.internal.guard.Durations;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.route.GuestType;
import io.kay.internal.route.Tracing;
import io.kay.internal.storage.migration.RerunChoice;
import io.kay.internal.transaction.Claim;
import io.kay.internal.transaction.KeyEntry;
import io.kay.internal.transaction.Receipt;
import io.kay.internal.transaction.rule.UniqueRule;
import io.kay.link.DomainIdentity;
import io.kay.remote.DomainStore;
import io.kay.route.ContextPropagator;

/**
 * Builds an actor system. Every setting has a default; a value out of range is rejected by its setter. Not thread-safe.
 *
 * <pre>{@code
 * try (ActorSystem system = new ActorSystemBuilder().actorType(Car.class).start()) {
 *     Id<Car> car = system.actors(Car.class).create(born -> born.enter(road));
 * }
 * }</pre>
 *
 * <p>
 * In a Spring application, most settings are a property with a similar name, and the same meaning and default. These
 * names differ: {@link #blockBytes} is {@code kay.block-size}, {@link #maxMessageBytes} is
 * {@code kay.max-message-size}, {@link #inboxTotal} is {@code kay.inbox.total-limit}, and {@link #inboxWait} is
 * {@code kay.inbox.max-wait}.
 */
public final class ActorSystemBuilder {

    /** Maximum number of workers, and of partitions of a type. */
    public static final int MAX_PARTITIONS = UserSettings.MAX_PARTITIONS;

    /** The byte counter of an inbox holds 16 GiB: this limit, and messages from inside, which have no limit. */
    private static final long MAX_INBOX_BYTES = 8L << 30;

    private final UserSettings chosen = new UserSettings();
    private final Launcher launcher = new Launcher(chosen);
    private final Map<Class<?>, Object> arguments = new HashMap<>();

    /** A builder with the default of each setting. */
    public ActorSystemBuilder() {}

    /**
     * Name of the system, used as prefix of its thread names.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder name(String value) {
        chosen.name = value;
        return this;
    }

    /**
     * Number of this system in the ids it creates, 0 to 16382. Systems that exchange ids need different numbers. The
     * numbers from 8192 are also those of pages, so a system with one of them can have no pages and no cluster.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder domain(int value) {
        chosen.domain = Settings.checked("domain", value, 0, Id.MAX_DOMAIN - 1);
        return this;
    }

    /**
     * Makes the system one domain of a cluster; see {@link Engine#endpoint}.
     *
     * @param value tells it from the others, and replaces the number set by {@link #domain(int)}
     * @return this
     */
    public ActorSystemBuilder domain(DomainIdentity value) {
        chosen.identity = value;
        return domain(value.number());
    }

    /**
     * Lets pages of browsers join the system as guests; see {@link Engine#guests}.
     *
     * @param types the actor types and traits whose instances live in pages, maybe none
     * @return this
     */
    @Internal
    public ActorSystemBuilder guests(Collection<GuestType> types) {
        chosen.guestTypes = List.copyOf(types);
        return this;
    }

    /**
     * Adds an actor type. Its constructor gets the objects that {@link #dependency} sets, before or after this call.
     *
     * @param type an actor type
     * @return this
     */
    public ActorSystemBuilder actorType(Class<?> type) {
        return actorType(ActorTypeDefinitions.of(type), new Dependencies() {

            @Override
            public <T> T get(int index, Class<T> parameter) {
                Object argument = arguments.get(parameter);
                if (argument == null) {
                    throw new IllegalArgumentException("The constructor of " + type.getName() + " needs a "
                            + parameter.getName() + "; add one with dependency(" + parameter.getSimpleName()
                            + ".class, …)");
                }
                return parameter.cast(argument);
            }
        });
    }

    /**
     * Adds an actor type and the source of its constructor arguments.
     *
     * @param type an actor type
     * @param dependencies the arguments of its constructor
     * @return this
     */
    @Internal
    public ActorSystemBuilder actorType(ActorTypeDefinition<?> type, Dependencies dependencies) {
        ActorTypeDefinitions.requireCurrent(type);
        PlainType.check(type);
        chosen.types.put(type, dependencies);
        if (!UniqueRule.of(type).isEmpty()) {
            chosen.types.put(Claim.TYPE, dependencies); // it asks for none
        }
        if (Creation.declaredBy(type).isPresent()) {
            chosen.types.put(KeyEntry.TYPE, dependencies);
        }
        return this;
    }

    /**
     * Sets the object for all constructor parameters that have exactly this type, in the actor types that
     * {@link #actorType(Class)} adds. The last call for a type counts. Without an object for each parameter, the start
     * fails and names the one that is missing. Actor types that Spring finds get beans instead.
     *
     * <pre>{@code
     * new ActorSystemBuilder().actorType(Car.class).dependency(Tariff.class, new Tariff(3)).start();
     * }</pre>
     *
     * @param <T> type of the parameter
     * @param type type of the parameter
     * @param object the argument for it; all workers share it, so it must be thread-safe
     * @return this
     */
    public <T> ActorSystemBuilder dependency(Class<T> type, T object) {
        arguments.put(type, Objects.requireNonNull(object, () -> "The dependency " + type.getName() + " is null"));
        return this;
    }

    /**
     * Lets transactions have {@linkplain io.kay.transaction.Transactions#request request ids}. This adds the built-in
     * actor type {@code KayRequest}, whose instances remember them.
     *
     * @return this
     */
    public ActorSystemBuilder transactionRequestIds() {
        chosen.types.put(Receipt.TYPE, new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> parameter) {
                throw new AssertionError("A receipt has no constructor arguments");
            }
        });
        return this;
    }

    /** {@return the actor types added so far} */
    @Internal
    public List<ActorTypeDefinition<?>> actorTypes() {
        return List.copyOf(chosen.types.keySet());
    }

    /**
     * Number of workers, 1 to 64; by default one for each core. With {@code kay.cluster.domains} it is the number
     * for each domain, and by default the domains of a pod divide its cores among them.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder workers(int value) {
        chosen.workers = Settings.checked("workers", value, 1, MAX_PARTITIONS);
        return this;
    }

    /**
     * Number of partitions of each actor type that does not specify its own, a power of two up to 64. By default the
     * smallest that gives every worker a partition.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder partitions(int value) {
        Settings.checked("partitions", value, 1, MAX_PARTITIONS);
        if (Integer.bitCount(value) != 1) {
            throw new IllegalArgumentException("partitions is " + value + "; use a power of two");
        }
        chosen.partitions = value;
        return this;
    }

    /**
     * Number of messages after which a turn ends and another partition runs, 1 to 1048576; 2048 by default.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder turnMessages(int value) {
        chosen.turnMessages = Settings.checked("turnMessages", value, 1, 1 << 20);
        return this;
    }

    /**
     * Size of the blocks that carry messages, 1 KiB to 1 MiB; 16 KiB by default.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder blockBytes(int value) {
        chosen.blockBytes = Settings.checked("blockBytes", value, 1024, 1 << 20);
        return this;
    }

    /**
     * Maximum encoded size of a message from outside, 1 KiB to 64 MiB, which is the default. The sender of a larger one
     * gets a {@link io.kay.MessageTooLargeException}. It limits neither messages of handlers, nor answers, nor records
     * whose components all have a fixed size.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder maxMessageBytes(int value) {
        chosen.maxMessageBytes = Settings.checked("maxMessageBytes", value, 1024, BlockPool.MAX_MESSAGE_BYTES);
        return this;
    }

    /**
     * Maximum size of the chunks that hold instances, 4 KiB to 64 MiB. By default it is 4 MiB, and less
     * under a memory limit below 1 GiB.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder chunkBytes(int value) {
        chosen.chunkBytes = Settings.checked("chunkBytes", value, 4 << 10, 64 << 20);
        return this;
    }

    /**
     * Where and when snapshots are taken; the system resumes from the newest. Pass null (the default) to disable
     * snapshots.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder snapshots(@Nullable SnapshotSettings value) {
        chosen.snapshots = value;
        return this;
    }

    /**
     * Whether changed state is logged, and each acknowledgement and answer is held back until its cause is on disk; off
     * by default. Needs a directory for {@linkplain #snapshots snapshots}.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder commits(boolean value) {
        chosen.commits = value;
        return this;
    }

    /**
     * Whether callers wait for their commit, which is the default, or are acknowledged up to an
     * {@linkplain #commitInterval interval} before it. Only with {@link #commits}.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder commitSync(CommitSync value) {
        chosen.commit = chosen.commit.sync(value);
        return this;
    }

    /**
     * With {@link CommitSync#INTERVAL}, the longest time from a change to the beginning of its commit; 100 ms by default.
     *
     * @param value 1 ms to 1 hour
     * @return this
     */
    public ActorSystemBuilder commitInterval(Duration value) {
        chosen.commit = chosen.commit.interval(value);
        return this;
    }

    /**
     * How long a sender waits for its commit before it gets a {@link io.kay.commits.CommitException}. By default as long
     * as {@link #inboxWait}, but at least a second.
     *
     * @param value more than 0
     * @return this
     */
    public ActorSystemBuilder commitTimeout(Duration value) {
        chosen.commit = chosen.commit.timeout(value);
        return this;
    }

    /**
     * Names the removed fields, migrations and request ids that a start may give up; none by default. A start that
     * would lose any other is refused.
     *
     * @param value names such as {@code Wallet.balance} or {@code Deposit.note}, as the refusal gives them
     * @return this
     */
    public ActorSystemBuilder discardFields(Set<String> value) {
        chosen.discardFields = Set.copyOf(value);
        return this;
    }

    /**
     * Says where a migration runs again that returns after a version without it has had the state; none by default.
     * Where kay cannot tell that by itself, it refuses the start and lists the choices. The choice {@code none}
     * also says that a migration which this version lacks was deleted.
     *
     * @param value entries such as {@code Order.sumUp:all}. After the colon, {@code all} means each instance,
     *     {@code rest} those that have not had the migration, and {@code none} no instance
     * @return this
     * @throws IllegalArgumentException if an entry has another form, or a migration has two choices
     */
    public ActorSystemBuilder rerunMigrations(Set<String> value) {
        chosen.reruns = RerunChoice.parse(value);
        return this;
    }

    /**
     * Parks the messages of some classes without calling their handlers, as {@code kay.failures.park} does. Their
     * questions fail at once. Default: none.
     *
     * <p>This works for all types and with either failure policy. It covers messages in inboxes and timers, and that of
     * an open panic, whose instance is rolled back. A class is named by the end of its name, which must fit exactly
     * one.
     * <ul>
     * <li>A question or an awaited birth fails with a {@code HandlerFailedException}.
     * <li>A birth that is not awaited and has no message with it becomes a panic of that one instance, as its id may be
     *     in use. So does a message to a type with {@code keepOrder}. Later messages wait for that instance.
     * <li>An alarm stays set, and is postponed minute by minute. {@code Report.idle} names the alarm of
     *     {@code @ExpireWhenIdle}.
     * <li>A repeating timer parks one message each time.
     * <li>A message from a browser's page is skipped.
     * </ul>
     *
     * <p>A handler may also end the process, as by a crash in native code. After two starts have died before they had
     * handled the stored messages, the third records which handlers run. If it dies too, the fourth logs those
     * handlers, and the value of {@code kay.failures.park} that gets past them. It parks nothing itself, as a
     * {@code kill -9} looks the same.
     *
     * <p>An overdue timer that ends each start before its first commit is not found. With PostgreSQL, starts are not
     * counted. Export the state, and start a copy of the application on that directory four times.
     *
     * @param value each is a message class such as {@code Report.Render}, or an alarm such as {@code Report.deadline}.
     *     With {@code @} and an id behind it, it applies to that instance only. An unknown name fails the build
     * @return this builder
     */
    public ActorSystemBuilder park(Set<String> value) {
        chosen.park = Set.copyOf(value);
        return this;
    }

    /**
     * Halts the process when one handler call has run this long, as {@code kay.failures.stuck} does. The next start
     * parks the messages of that class to that instance. It needs {@linkplain #commits commits}. Off by default.
     *
     * <p>Before it halts with status 70 and without shutdown hooks, kay stores a note with the instance and the message
     * class. In PostgreSQL the note is a row of {@code kay_file}, so the domain's next owner finds it on any machine.
     * The note is removed once a start has handled the stored messages, or when this setting is removed. So the handler
     * is called again after the domain's next restart or move, and also when a parked message of that class is retried.
     * <ul>
     * <li>Only handlers are watched: not the function of a {@code thenSend}, a continuation or offloaded work.
     * <li>A freeze of the process or a long garbage collection counts as a tenth of a second.
     * <li>A JVM with a debugger's agent ({@code jdwp}) is never halted, and the start warns of that. The test kit and
     *     {@code @KayTest} ignore the setting.
     * <li>If the note cannot be stored, the process is not halted, and the log names the entry for {@link #park}.
     * <li>A note that is damaged, or names a class that is gone, is ignored, and the log says so.
     * <li>If the handler is stuck for many instances, each can cost a halt. Give its message class to {@link #park}
     *     then.
     * </ul>
     *
     * <p>With this setting, kay calls handlers one by one instead of in batches. That shows where handlers are very
     * short: a broadcast that only counts takes several times as long.
     *
     * @param value one second to 365 days; zero for never
     * @return this builder
     */
    public ActorSystemBuilder stuck(Duration value) {
        chosen.stuck = StuckSetup.checked(value);
        return this;
    }

    /**
     * How long the state from before a start that drops stored values is kept; 7 days by default.
     *
     * @param value also applies to the copies that exist; zero to keep none
     * @return this
     */
    public ActorSystemBuilder keepBeforeUpgrade(Duration value) {
        chosen.keepBeforeUpgrade = Durations.requireNotNegative("keepBeforeUpgrade", value);
        return this;
    }

    /**
     * Keeps the state of a single system in a remote store. Needs {@linkplain #commits commits}. {@link #build} checks
     * that it can read the state, and then takes it from any system that still runs. Settings for
     * {@linkplain #snapshots snapshots} are optional; their directory and number to keep are ignored.
     *
     * @param value such as a {@code JdbcStore}; close it after the system. Null, the default, for the directory
     * @return this
     */
    public ActorSystemBuilder store(@Nullable DomainStore value) {
        chosen.store = value;
        return this;
    }

    /**
     * Inbox size of one partition, in bytes, at which external senders start to block. 1024 or more, of which at most 8
     * GiB count; 256 MiB by default. The {@linkplain #inboxTotal total} may make them block earlier.
     *
     * <p>Messages from handlers, and essential messages and questions, are always accepted. Messages that are deferred
     * for a paused instance, or wait for a birth, count as queued, with their own bytes. Above 1 MiB, so does the
     * unused rest of each block that holds messages.
     *
     * @param bytes 1024 or more
     * @return this
     */
    public ActorSystemBuilder inboxLimit(long bytes) {
        chosen.inboxLimit = Math.min(MAX_INBOX_BYTES, MemoryLimit.checked("inboxLimit", bytes));
        return this;
    }

    /**
     * The bytes outside the heap that all queues together may take. Once they hold half of it, external senders block at
     * each inbox that is beyond its share. 1024 or more, and at most the {@linkplain #memoryLimit memory outside the
     * heap}; 1/4 of that by default.
     *
     * @param bytes 1024 or more
     * @return this
     */
    public ActorSystemBuilder inboxTotal(long bytes) {
        chosen.inboxTotal = MemoryLimit.checked("inboxTotal", bytes);
        return this;
    }

    /**
     * Bytes outside the heap that instances, messages and copies for snapshots may take together; instances at most 3/4
     * of it. What exceeds it is refused with an {@link OutOfMemoryError}. By default, it is what the machine or container
     * has, without the maximum heap and what the JVM itself needs.
     *
     * <p>The JVM is taken to need its classes, its compiled code and 112 MiB. If {@code ulimit -v} is lower than the
     * machine's memory, that limit counts instead.
     *
     * <p>The message of the error says how much is taken and what to do, and the system keeps running. {@code send} and
     * {@code spawn} throw the error to their caller, and no part of the message is sent. In a handler it is a failure
     * like any other, and so is the birth of one instance too many. A snapshot waits until the copies made earlier are
     * written, and fails if that takes longer than {@code kay.snapshot.patience}.
     *
     * @param bytes 1024 or more
     * @return this
     */
    public ActorSystemBuilder memoryLimit(long bytes) {
        chosen.memoryLimit = MemoryLimit.checked("memoryLimit", bytes);
        return this;
    }

    /**
     * How long an external sender waits at a full inbox before it fails, 0 for not at all; 10 s by default.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder inboxWait(Duration value) {
        chosen.inboxWait = Durations.requireNotNegative("inboxWait", value);
        return this;
    }

    /**
     * Bounds the subscriptions of this process; 100,000 and 4,096 by default.
     *
     * @param open the most subscriptions that may be open at a time
     * @param buffer the most values that may wait for one subscriber, unless it gains on them within five seconds
     * @return this
     */
    public ActorSystemBuilder subscriptionLimits(int open, int buffer) {
        chosen.subscriptions = Settings.checked("The limit of subscriptions", open, 0, Integer.MAX_VALUE);
        chosen.subscriberBuffer = Settings.checked("The buffer of a subscriber", buffer, 1, Integer.MAX_VALUE);
        return this;
    }

    /**
     * Timeout of asks that do not specify their own; 5 s by default.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder askTimeout(Duration value) {
        chosen.askTimeout = Durations.requirePositive("askTimeout", value);
        return this;
    }

    /**
     * How long a call of a handler, or of a continuation on a worker, may take before it is reported as slow: in the
     * log with its stack, in the health and by a meter. 0 for never; 1 s by default.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder slowHandler(Duration value) {
        chosen.slowHandler = Durations.requireNotNegative("slowHandler", value);
        return this;
    }

    /**
     * What a panic pauses; by default the whole system. A narrower scope, also for one type, makes
     * {@link FailurePolicy#PANIC} the default policy, unless some type has that as its own.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder panicScope(PanicScope value) {
        chosen.failures.panicScope(value);
        return this;
    }

    /**
     * What a panic of one actor type pauses, instead of the setting for all. The last call for a type
     * counts.
     *
     * @param type the name of the type; if no type has exactly this name, case and separators do not matter
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder panicScope(String type, PanicScope value) {
        chosen.failures.panicScope(type, value);
        return this;
    }

    /**
     * What happens when a handler throws, for the actor types without {@link io.kay.failure.OnFailure}; by default
     * {@link FailurePolicy#UNDO}.
     *
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder failurePolicy(FailurePolicy value) {
        chosen.failures.policy(value);
        return this;
    }

    /**
     * What happens when a handler of one actor type throws, instead of its annotation and the setting for all. The last
     * call for a type counts.
     *
     * @param type the name of the type; if no type has exactly this name, case and separators do not matter
     * @param value the new value
     * @return this
     */
    public ActorSystemBuilder failurePolicy(String type, FailurePolicy value) {
        chosen.failures.policy(type, value);
        return this;
    }

    /**
     * Overrides {@link io.kay.failure.OnFailure#keepOrder} for one actor type. The last call for a type counts.
     *
     * @param type the name of the type; if no type has exactly this name, case and separators do not matter
     * @param value whether no message may overtake one that has failed
     * @return this
     */
    public ActorSystemBuilder keepOrder(String type, boolean value) {
        chosen.failures.keepOrder(type, value);
        return this;
    }

    /**
     * Creates the threads that run handlers; their names are set afterwards. The domains of a pod share them, and more
     * are created while handlers block.
     *
     * @param value makes a thread that is not started
     * @return this
     */
    public ActorSystemBuilder threads(ThreadFactory value) {
        chosen.threads = value;
        return this;
    }

    /**
     * Adds a listener for dead letters. It is called on the worker's thread and must be quick. It only observes:
     * {@link DeadLetter} says which of them kay parks.
     *
     * @param value receives each dead letter
     * @return this
     */
    public ActorSystemBuilder deadLetters(Consumer<? super DeadLetter> value) {
        chosen.deadLetters.add(Objects.requireNonNull(value, "deadLetters"));
        return this;
    }

    /**
     * Adds a listener for panics and resumes.
     *
     * @param value is told of panics
     * @return this
     */
    public ActorSystemBuilder panicListener(PanicListener value) {
        chosen.panicListeners.add(Objects.requireNonNull(value, "panicListener"));
        return this;
    }

    /**
     * Lets the context of a sender, such as its trace, travel with its messages. By default none does.
     *
     * @param value captures and restores contexts
     * @return this builder
     */
    public ActorSystemBuilder contextPropagator(ContextPropagator value) {
        chosen.tracing = new Tracing(Objects.requireNonNull(value, "contextPropagator"));
        return this;
    }

    /** {@return what only kay's own modules set and call} */
    @Internal
    public Launcher launcher() {
        return launcher;
    }

    /** Changes the {@link #launcher()} within a chain of calls. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public ActorSystemBuilder launcher(Consumer<Launcher> change) {
        change.accept(launcher);
        return this;
    }

    /**
     * Builds a system that accepts messages but handles them only once it is started. An interrupt of the calling
     * thread has no effect and stays pending.
     *
     * @return the system, whose workers do not run yet
     * @throws io.kay.route.DuplicateNameException if two actor types have the same name
     * @throws IllegalArgumentException if a number above 8191 is combined with guests or a cluster
     * @throws MemoryLimitException if the inboxes may hold more than the process may have
     * @throws UnknownActorTypeException if a panic scope or failure policy is set for an unknown actor type
     * @throws io.kay.SnapshotException if the snapshot cannot be restored
     * @throws io.kay.JournalException if a journal that an earlier release has left cannot be read
     */
    public Engine build() {
        return launcher.build();
    }

    /**
     * Reports what {@link #start} would do with the newest snapshot, without handling anything or changing a file.
     *
     * @return a line for each finding, {@code "There is no snapshot"} if there is none
     * @throws io.kay.SnapshotException as {@link #build} would
     */
    public List<String> dryRun() {
        return launcher.dryRun();
    }

    /**
     * Builds and starts a system.
     *
     * @return the running system
     */
    public Engine start() {
        return launcher.start();
    }
}
