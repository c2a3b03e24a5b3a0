package io.kay.internal.storage.migration;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.kay.Message;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.form.ValueType;

/**
 * Finds the components that can make a round trip: a caller reads one in an answer or a query, and passes it back inside a
 * record. A version that lacks such a component would replace its stored value with the {@code @Backfill}.
 *
 * <p>Components match by their names in all actor types, as callers copy them from one record into another, and handlers
 * pass records on. Any thread.
 */
final class RoundTrips {

    /** The names of the fields of an actor class, and those of the components of the records in them. */
    private record Stored(Set<String> fields, Set<String> components) {}

    private static final ClassValue<Stored> STORED = new ClassValue<>() {
        @Override
        protected Stored computeValue(Class<?> actor) {
            Backfills declared = Backfills.of(actor);
            Set<ValueType> seen = new HashSet<>();
            Stored stored = new Stored(new HashSet<>(), new HashSet<>());
            for (Method getter : ActorClasses.methods(ActorClasses.withAccessors(actor)).toList()) {
                if (Modifier.isAbstract(getter.getModifiers()) && getter.getParameterCount() == 0) {
                    stored.fields.add(getter.getName());
                    var _ = UserCode.attempt(() -> collect(declared.type(getter.getName()), seen, stored.components));
                }
            }
            return stored;
        }
    };

    private RoundTrips() {}

    /** Names these components in the signatures of a build, which are those of the given message classes. */
    static List<Signature> mark(List<Signature> signatures, List<? extends MessageCodec<?>> codecs) {
        Set<String> fields = new HashSet<>();
        Set<String> read = new HashSet<>();
        codecs.stream().flatMap(codec -> recipients(codec.type())).distinct().map(STORED::get).forEach(stored -> {
            fields.addAll(stored.fields);
            read.addAll(stored.components);
        });
        Set<String> passed = new HashSet<>();
        for (Signature each : signatures) {
            Set<String> given = new ValueShape(each.call()).componentNames(false);
            passed.addAll(given);
            if (!each.answer().isEmpty()) {
                // A method that returns what it was given shows no stored value, unless a field has that name.
                new ValueShape(each.answer()).componentNames(true)
                        .stream()
                        .filter(name -> !given.contains(name) || fields.contains(name))
                        .forEach(read::add);
            }
        }
        passed.retainAll(read);
        return passed.isEmpty() ? signatures : signatures.stream().map(each -> each.withRoundTrips(passed)).toList();
    }

    /** The actor classes that a message class names, as in {@code Question<Customer, Address>}. */
    private static Stream<Class<?>> recipients(Class<?> message) {
        Class<?> plain = Signature.plainClassOf(message);
        return plain != null ? Stream.of(plain) : Stream.of(message.getGenericInterfaces()).flatMap(each -> {
            if (each instanceof ParameterizedType kind && Message.class.isAssignableFrom((Class<?>) kind.getRawType())
                    && kind.getActualTypeArguments()[0] instanceof Class<?> actor) {
                return Stream.of(actor);
            }
            return each instanceof Class<?> family ? recipients(family) : Stream.empty();
        });
    }

    private static void collect(ValueType type, Set<ValueType> seen, Set<String> names) {
        switch (type.present()) {
            case ValueType.Converted converted -> collect(converted.stored(), seen, names);
            case ValueType.Sequence all -> collect(all.element(), seen, names);
            case ValueType.Mapping map -> {
                collect(map.key(), seen, names);
                collect(map.value(), seen, names);
            }
            case ValueType.Composite whole when seen.add(whole) -> whole.components().forEach(part -> {
                names.add(part.name());
                collect(part.type(), seen, names);
            });
            default -> {
                // It has no components, or they are already there.
            }
        }
    }
}
