package io.kay.internal.emit;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.kay.annotation.Formerly;
import io.kay.internal.dispatch.plain.KeptValues;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.schema.ValueSchemas;
import io.kay.internal.row.form.ValueType;

/**
 * The class of an emitted value, as any build can understand it. No codec is generated for it, so that it needs no
 * annotation. Its values are written as the kept answers of transactions are, which have a conversion between versions.
 *
 * @param formerNames the simple names that it has had
 * @param schema empty if it is too long; the components then go by their names alone
 */
public record EmittedClass(String name, List<String> formerNames, String schema) {

    /** The longest text of a value. */
    static final int MAX_CHARS = 1 << 20;

    private static final ClassValue<EmittedClass> KNOWN = new ClassValue<>() {
        @Override
        protected EmittedClass computeValue(Class<?> type) {
            if (!type.isRecord()) {
                throw new IllegalArgumentException(type.getName() + " cannot be emitted; put the value into a record");
            }
            ValueType shape = KeptValues.typeOf(type);
            KeptValues.requireReadable(shape, part -> type.getName() + " cannot be emitted, as it contains a "
                    + part.getName() + "; use texts, numbers, ids, records and collections of them");
            List<String> former = Stream.ofNullable(type.getAnnotation(Formerly.class))
                    .flatMap(formerly -> Stream.of(formerly.value()))
                    .map(EmittedClass::simple)
                    .toList();
            return new EmittedClass(type.getName(), former, Objects.requireNonNullElse(ValueSchemas.ofKept(shape), ""));
        }
    };

    private static final ClassValue<Boolean> IMMUTABLE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return isImmutable(KeptValues.typeOf(type), new HashSet<>());
        }
    };

    /** Describes a class, and throws an {@code IllegalArgumentException} if its values cannot be emitted. */
    public static EmittedClass of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** Whether no value of a class can change after its handler, as one with a collection or an array could. */
    public static boolean isImmutable(Class<?> type) {
        return IMMUTABLE.get(type);
    }

    private static boolean isImmutable(ValueType type, Set<ValueType> seen) {
        return !seen.add(type) || switch (type) {
            case ValueType.Simple simple -> !simple.type().isArray();
            case ValueType.Option option -> isImmutable(option.element(), seen);
            case ValueType.Converted converted -> converted.type().getPackageName().equals("java.time");
            case ValueType.Composite composite -> composite.type().isRecord()
                    && composite.components().stream().allMatch(component -> isImmutable(component.type(), seen));
            default -> false;
        };
    }

    private static String simple(String name) {
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
    }

    /** Whether one of two classes is the other under a former name. */
    public boolean isRenamed(EmittedClass other) {
        return formerNames.contains(simple(other.name)) || other.formerNames.contains(simple(name));
    }

    /** Copies a value. It never throws, or the outcome of a handler would depend on whether somebody listens. */
    public FeedEvent write(long instance, Object value) {
        UserCode.Outcome<String> written =
                UserCode.call(() -> KeptValues.ofAnswer(KeptValues.typeOf(value.getClass()), value));
        String text = written.value();
        if (text == null) { // the message of the exception could show a hidden value
            return new FeedEvent.Unwritten(instance, this,
                    "writing it threw " + Objects.requireNonNull(written.failure()).getClass().getName());
        }
        return text.length() <= MAX_CHARS ? new FeedEvent.Value(instance, this, text)
                : new FeedEvent.Unwritten(instance, this,
                        "it has " + text.length() + " characters, and at most " + MAX_CHARS
                                + " pass. Emit it in parts");
    }
}
