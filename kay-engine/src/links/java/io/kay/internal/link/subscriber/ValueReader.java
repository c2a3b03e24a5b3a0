package io.kay.internal.link.subscriber;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.plain.KeptValues;
import io.kay.internal.emit.EmittedClass;
import io.kay.internal.emit.FeedEvent;
import io.kay.internal.guard.UserCode;
import io.kay.internal.route.PayloadConverter;
import io.kay.internal.row.form.ValueType;
import io.kay.subscription.SubscriptionLostException;
import io.kay.subscription.SubscriptionLostException.Reason;

/** Decodes values for the subscribers that want one class or interface. They may come from another version. Any thread. */
final class ValueReader {

    private final Class<?> wanted;
    private final ClassLoader loader;
    private final PayloadConverter converter;

    /** The record of this build for each class that was emitted; empty if it is not wanted. */
    private final Map<EmittedClass, Optional<Class<?>>> records = new ConcurrentHashMap<>();

    ValueReader(Class<?> wanted, ClassLoader loader, PayloadConverter converter) {
        this.wanted = wanted;
        this.loader = loader;
        this.converter = converter;
    }

    /**
     * The value of an item; null if it is of another class.
     *
     * @throws SubscriptionLostException if it may be wanted, but cannot be had
     */
    @Nullable
    Object read(Item item) {
        Object known = item.decoded();
        if (wanted.isInstance(known)) {
            return known;
        }
        if (item.event instanceof FeedEvent.Unwritten value && recordOf(value.type()) != null) {
            throw unreadable(value.type(), value.reason());
        }
        if (!(item.event instanceof FeedEvent.Value value)) {
            return null;
        }
        Class<?> record = recordOf(value.type());
        if (record == null) {
            return null;
        }
        synchronized (item) {
            Object decoded = item.decoded();
            if (!record.isInstance(decoded)) {
                decoded = decode(value, record);
                item.decoded = new WeakReference<>(decoded);
            }
            return decoded;
        }
    }

    @SuppressWarnings("NullAway") // an outcome holds a null that the code has returned
    private Object decode(FeedEvent.Value value, Class<?> record) {
        UserCode.Outcome<Object> read = UserCode.<Object>call(() -> {
            ValueType type = KeptValues.typeOf(record);
            String schema = value.type().schema();
            return schema.isEmpty() || schema.equals(EmittedClass.of(record).schema())
                    ? KeptValues.read(type, value.text())
                    : converter.readKept(schema, value.text(), type);
        });
        Object decoded = read.value();
        if (decoded == null) { // the message of the exception could show a hidden value
            Throwable thrown = read.failure();
            throw unreadable(value.type(), "this version cannot convert it, or its constructor has thrown ("
                    + (thrown != null ? thrown.getClass().getName() : "null") + ")");
        }
        return decoded;
    }

    private @Nullable Class<?> recordOf(EmittedClass emitted) {
        return records.computeIfAbsent(emitted, this::find).orElse(null);
    }

    private Optional<Class<?>> find(EmittedClass emitted) {
        Class<?> named = UserCode.<Class<?>>call(() -> Class.forName(emitted.name(), false, loader)).value();
        if (named != null && named.isRecord()) {
            return wanted.isAssignableFrom(named) ? Optional.of(named) : Optional.empty();
        }
        Optional<Class<?>> renamed =
                recordsIn(wanted).filter(record -> EmittedClass.of(record).isRenamed(emitted)).findFirst();
        if (renamed.isEmpty() && !wanted.isRecord()) {
            throw unreadable(emitted, "this version has no such record, which may be a " + wanted.getSimpleName());
        }
        return renamed;
    }

    /** The records that a type is known to stand for. */
    static Stream<Class<?>> recordsIn(Class<?> type) {
        return type.isRecord() ? Stream.of(type)
                : Stream.of(Objects.requireNonNullElse(type.getPermittedSubclasses(), new Class<?>[0]))
                        .flatMap(ValueReader::recordsIn);
    }

    private static SubscriptionLostException unreadable(EmittedClass type, String reason) {
        return new SubscriptionLostException(Reason.UNREADABLE,
                "An emitted " + type.name() + " cannot reach its subscriber, as " + reason);
    }
}
