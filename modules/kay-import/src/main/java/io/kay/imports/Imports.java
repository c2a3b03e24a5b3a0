package io.kay.imports;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.annotation.ActorType;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.guard.StoredName;
import io.kay.internal.message.MessageCodec;

/**
 * Imports CSV and JSON Lines as births. A Spring application has it as a bean. Any thread may use it, but no handler.
 *
 * <pre>{@code
 * // Each row becomes a call of the @Spawn method, whose parameters the first line of the file names.
 * ImportResult result = imports.into(Product.class).from(Path.of("products.csv")).orThrow();
 * }</pre>
 */
public final class Imports {

    private final Supplier<ActorSystem> system;
    private final ImportLimits limits;
    private final SingletonSupplier<BirthTypes> births;

    /** It looks the system up late, so that a bean which actors depend on may have it. */
    Imports(Supplier<ActorSystem> system, ImportLimits limits) {
        this.system = system;
        this.limits = limits;
        this.births = SingletonSupplier.of(() -> new BirthTypes(
                system.get()
                        .types()
                        .stream()
                        .map(Actors::type)
                        // The engine's own types have no generated definition.
                        .filter(type -> type.isAnnotationPresent(ActorType.class)
                                && !type.getName().startsWith("io.kay.internal.transaction."))
                        .map(ActorTypeDefinitions::of)
                        .toList()));
    }

    /**
     * {@return the imports of a system, with the default limits}
     *
     * @param system where the instances are born
     */
    public static Imports of(ActorSystem system) {
        return of(system, ImportLimits.DEFAULT);
    }

    /**
     * {@return the imports of a system}
     *
     * @param system where the instances are born
     * @param limits the largest file
     */
    public static Imports of(ActorSystem system, ImportLimits limits) {
        return new Imports(() -> system, limits);
    }

    /**
     * Adds the actor type that keeps the records of imports, and waits for their commit. A Spring application does that
     * by itself.
     *
     * @param builder of the system
     */
    public static void addTo(ActorSystemBuilder builder) {
        if (builder.actorTypes().stream().anyMatch(type -> type.type() == Batch.class)) {
            return;
        }
        Dependencies births = new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> parameter) { // the builder has all its types by then
                return parameter.cast(new BirthTypes(builder.actorTypes()));
            }
        };
        builder.actorType(ActorTypeDefinitions.of(Batch.class), births);
        // This type is added even while corrections are off, as a start would refuse its stored instances otherwise.
        builder.actorType(ActorTypeDefinitions.of(PastCorrection.class), births);
    }

    /**
     * {@return an import that makes a birth of each row}
     *
     * @param birth one of {@link #births}
     * @throws IllegalArgumentException if no actor type of the system is born from it
     */
    public Import of(Class<? extends Record> birth) {
        BirthType type = births.obtain().named(StoredName.of(birth));
        if (type == null) {
            throw new IllegalArgumentException(
                    StoredName.of(birth) + " spawns no actor type of this system; use one of "
                            + births().stream().map(StoredName::of).toList());
        }
        return new Import(new Plan(system, limits, type));
    }

    /** {@return the births of the application's actor types, sorted by name} */
    public List<Class<? extends Record>> births() {
        return births.obtain()
                .all()
                .stream()
                .<Class<? extends Record>>map(BirthType::record)
                .sorted(Comparator.comparing(Class::getName))
                .toList();
    }

    BirthTypes birthTypes() {
        return births.obtain();
    }

    /** {@return the largest file} */
    public ImportLimits limits() {
        return limits;
    }

    /**
     * {@return an import whose rows are calls of the one {@code @Spawn} method of an actor type} Its columns are the key and the method's parameters.
     *
     * @param type the actor type
     */
    public Import into(Class<?> type) {
        return of(birthOf(type, _ -> true));
    }

    /**
     * {@return an import as from {@link #into(Class)}, for a type with several {@code @Spawn} methods}
     *
     * @param type a plain actor class
     * @param method the name of one of them
     */
    public Import into(Class<?> type, String method) {
        return of(birthOf(type, method::equals));
    }

    private static Class<? extends Record> birthOf(Class<?> type, Predicate<String> named) {
        Map<String, Class<?>> all = new TreeMap<>();
        ActorTypeDefinitions.of(type)
                .handled()
                .stream()
                .filter(codec -> codec.kind() == MessageCodec.Kind.SPAWNING)
                .forEach(codec -> all.put(StringUtils.uncapitalize(codec.type().getSimpleName()), codec.type()));
        List<Class<?>> found = all.entrySet()
                .stream()
                .filter(birth -> named.test(birth.getKey()))
                .map(Map.Entry::getValue)
                .collect(Collectors.toList());
        if (found.size() != 1) {
            throw new IllegalArgumentException(
                    type.getSimpleName() + " has the @Spawn methods " + all.keySet() + "; name one of them");
        }
        return found.getFirst().asSubclass(Record.class);
    }
}
