package io.kay.events.route;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.kay.events.Publishes;
import io.kay.events.changes.Changed;
import io.kay.events.changes.RecordedType;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.SetupException;
import io.kay.events.stored.StoredEvent;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.extension.CallRecorder;
import io.kay.internal.extension.EventSink;
import io.kay.internal.extension.Publisher;

/** Which actor type publishes what, and to whom. It does not change once it is made. */
public final class Routes implements EventSink {

    private final EventsRuntime runtime;
    /** By actor class, then by the class of the record. */
    private final Map<Class<?>, Map<Class<?>, List<Destination>>> routes = new HashMap<>();
    private final Map<Class<?>, CallRecorder> recorders = new HashMap<>();

    /** Refuses the start if a record cannot be stored, or if a destination could never get one. */
    public Routes(Collection<ActorTypeDefinition<?>> types, List<Destinations> contributed, EventsRuntime runtime) {
        this.runtime = runtime;
        List<Destination> destinations =
                contributed.stream().<Destination>flatMap(some -> some.list().stream()).toList();
        Set<Class<?>> published = new LinkedHashSet<>();
        for (ActorTypeDefinition<?> type : types) {
            List<Class<?>> records = new ArrayList<>(declaredBy(type));
            if (RecordedType.isRecorded(type.type()) && !runtime.host().slice()) {
                addRecorder(type, destinations);
                records.add(Changed.class);
            }
            for (Class<?> record : records) {
                runtime.requireCommits(type.name() + ", which publishes " + record.getSimpleName() + ",");
                register(type, record);
                published.add(record);
                List<Destination> takers =
                        destinations.stream().filter(taker -> taker.takes().isAssignableFrom(record)).toList();
                takers.forEach(taker -> taker.check(type.type(), record));
                routes.computeIfAbsent(type.type(), _ -> new HashMap<>()).put(record, takers);
            }
        }
        destinations.forEach(destination -> requirePublisher(destination, published));
        contributed.forEach(some -> some.check(published));
    }

    private void addRecorder(ActorTypeDefinition<?> type, List<Destination> destinations) {
        if (destinations.stream().noneMatch(destination -> destination.takes() == Changed.class)) {
            throw new SetupException(type.name() + " has @KeepHistory, but nothing would write its history.",
                    "Add spring-boot-starter-jdbc, and let kay find the type in the application's packages or in kay.packages.");
        }
        recorders.put(type.type(),
                new RecordedType(type, runtime.applicationVersion(), () -> runtime.observer().traceId()));
    }

    @Override
    public Optional<CallRecorder> recorderOf(Class<?> type) {
        return Optional.ofNullable(recorders.get(type));
    }

    private static List<Class<?>> declaredBy(ActorTypeDefinition<?> type) {
        return Stream.concat(Stream.<Class<?>>iterate(type.type(), known -> known != null, Class::getSuperclass),
                type.traits().stream())
                .flatMap(declaring -> Stream.ofNullable(declaring.getAnnotation(Publishes.class)))
                .flatMap(publishes -> Arrays.stream(publishes.value()))
                .flatMap(Routes::records)
                .distinct()
                .toList();
    }

    private static Stream<Class<?>> records(Class<?> named) {
        return named.isInterface() && named.isSealed()
                ? Arrays.stream(named.getPermittedSubclasses()).flatMap(Routes::records)
                : Stream.of(named);
    }

    private void register(ActorTypeDefinition<?> type, Class<?> record) {
        try {
            runtime.json().register(record);
        } catch (IllegalArgumentException e) {
            throw new SetupException(type.name() + " publishes " + record.getName() + ", which cannot be stored.",
                    e.getMessage() + ".");
        }
    }

    private static void requirePublisher(Destination destination, Set<Class<?>> published) {
        Class<?> taken = destination.takes();
        if (published.stream().noneMatch(taken::isAssignableFrom)) {
            throw new SetupException(
                    destination.description() + " takes " + taken.getName() + ", which no actor type publishes.",
                    "Annotate the actor type that publishes it with @Publishes(" + taken.getSimpleName()
                            + ".class), or remove the method.");
        }
    }

    /** For each published record, whether anybody takes it. */
    Map<Class<?>, Boolean> heard() {
        Map<Class<?>, Boolean> heard = new TreeMap<>(Comparator.comparing(Class::getName));
        routes.values().forEach(records -> records.forEach((record, takers) -> heard.put(record, !takers.isEmpty())));
        return heard;
    }

    @Override
    public Set<Class<?>> publishers() {
        return routes.keySet();
    }

    @Override
    public void accept(Object event, Publisher from) {
        List<Destination> takers = routes.getOrDefault(from.type(), Map.of()).get(event.getClass());
        if (takers == null) {
            String name = event.getClass().getSimpleName();
            throw new IllegalArgumentException(from.type().getSimpleName() + " publishes " + name
                    + " without declaring it; annotate the type with @Publishes(" + name + ".class)");
        }
        // Written even if nobody takes it, so that adding a listener never makes a handler fail.
        StoredEvent stored = new StoredEvent(from.world().newUuid(), from.world().now().truncatedTo(ChronoUnit.MILLIS),
                event.getClass().getName(), runtime.observer().trace(), runtime.json().write(event, from));
        for (Destination taker : takers) {
            taker.send(event, stored, from);
        }
    }
}
