package io.kay.internal.storage.migration;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.World;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.dispatch.plain.Migrating;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.row.AlarmClock;

/** Calls migrations on the rows of one store, while its system is still being built. One thread. */
final class MigrationCalls implements AlarmClock {

    static final String ALONE = "A migration that runs during the start cannot send, call, query or publish; declare it"
            + " as @Migration(online = true)";

    final InstanceStore store;
    private final TimeSource time;
    private final Dispatcher dispatcher;
    private final World world;
    /** A bean that depends on the actor system may not exist yet. That matters only if a migration uses it. */
    private String missingBeans = "";

    /** @param beans null if no migration needs what the actor's constructor sets */
    MigrationCalls(ActorTypeDefinition<?> type, @Nullable Dependencies beans, InstanceStore store, TimeSource time) {
        this.store = store;
        this.time = time;
        this.world = world(time);
        UserCode.Outcome<Dispatcher> made = UserCode.call(() -> beans != null
                ? type.dispatcher(available(beans), store.tails())
                : ScopedValue.where(Migrating.WITHOUT_CONSTRUCTOR, true)
                        .call(() -> type.dispatcher(MigrationCalls::blank, store.tails())));
        Throwable failure = made.failure();
        if (failure != null) {
            throw new SnapshotException(type.name() + " cannot be migrated, as its constructor has thrown "
                    + failure.getClass().getName() + missingBeans, failure);
        }
        this.dispatcher = Objects.requireNonNull(made.value());
        dispatcher.alarmClock(this);
    }

    private Dependencies available(Dependencies beans) {
        return new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> type) {
                UserCode.Outcome<T> bean = UserCode.call(() -> beans.get(index, type));
                Throwable failure = bean.failure();
                if (failure != null && blank(index, type) != null) { // a zero would go unnoticed
                    throw new IllegalStateException(failure);
                } else if (failure != null) {
                    missingBeans += ". Its " + type.getSimpleName() + " is null, as getting it has thrown "
                            + failure.getClass().getSimpleName()
                            + ". If that bean uses actors, only a @Migration(online = true) can have it";
                }
                T value = bean.value();
                return value == null ? blank(index, type) : value;
            }
        };
    }

    /** Null or zero. */
    @SuppressWarnings({"unchecked", "UnusedVariable"}) // it has the signature of Dependencies.get
    private static <T> T blank(int index, Class<T> type) {
        return (T) Array.get(Array.newInstance(MethodType.methodType(type).unwrap().returnType(), 1), 0);
    }

    private static World world(TimeSource time) {
        return (World) Proxy.newProxyInstance(World.class.getClassLoader(), new Class<?>[] {World.class},
                (_, method, _) -> switch (method.getName()) {
                    case "now" -> time.now();
                    case "nanoTime" -> time.nanoTime();
                    case "newUuid" -> UUID.randomUUID();
                    case "toString" -> "The world of a migration";
                    default -> throw new IllegalStateException("It uses world." + method.getName() + ". " + ALONE);
                });
    }

    /** Sentences for the end of an error; empty if all beans are there. */
    String missingBeans() {
        return missingBeans;
    }

    @Nullable
    Object call(int number, int row, @Nullable Object[] arguments) {
        dispatcher.at(store.chunk(row), store.offset(row));
        try {
            return ((Migrating) dispatcher).migrate(number, arguments, world);
        } finally {
            dispatcher.leave();
        }
    }

    @Override
    public long now() {
        return ChronoUnit.MICROS.between(Instant.EPOCH, time.now());
    }

    @Override
    public void dueEarlier(long id, long due) {
        // The store looks at the alarms of each row that it takes over.
    }
}
