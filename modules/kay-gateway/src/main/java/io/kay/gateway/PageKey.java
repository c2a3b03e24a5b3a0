package io.kay.gateway;

import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import io.kay.KeyAddress;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.extension.KeyText;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.BlockCheck;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.StateField;
import io.kay.message.Block;

/** The key of one actor type as pages write it: its parts in order, each like a component of a message. Immutable. */
final class PageKey {

    private final RegisteredType<?> type;
    private final KeyDefinition definition;
    private final GenericType keyType;
    private final List<StateField> parts;

    /**
     * A key that was read.
     *
     * @param end the offset after it
     */
    record Read(KeyAddress<?> address, int end) {}

    /** @param type has a key */
    PageKey(RegisteredType<?> type) {
        this.type = type;
        this.definition = Objects.requireNonNull(type.definition().key());
        this.keyType = new GenericType(ActorClasses.withAccessors(type.type())).withSupertypes()
                .flatMap(owner -> Arrays.stream(owner.raw().getDeclaredMethods())
                        .filter(method -> method.getName().equals(definition.name()) && method.getParameterCount() == 0)
                        .map(getter -> owner.resolve(getter.getGenericReturnType())))
                .filter(returned -> returned.raw() == definition.type())
                .findFirst()
                .orElse(new GenericType(definition.type()));
        String prefix = definition.name() + ".";
        this.parts = type.definition()
                .layout()
                .fields()
                .stream()
                .filter(field -> (field.name() + ".").startsWith(prefix))
                .toList();
    }

    RegisteredType<?> type() {
        return type;
    }

    List<StateField> parts() {
        return parts;
    }

    /** The most chars of a part, 0 if it declares no bound. */
    static int maxLength(StateField part) {
        return part.kind() == FieldKind.TEXT ? (part.size() - FieldKind.TEXT.size()) / Character.BYTES : 0;
    }

    /**
     * Checks and reads a key.
     *
     * @throws io.kay.internal.message.MalformedMessageException if no page writes such bytes
     * @throws PageRefusedException if no instance can have the key
     */
    Read read(Block frame, int from, int end) {
        List<Object> values = new ArrayList<>();
        frame.seek(from);
        for (StateField part : parts) {
            values.add(next(frame, end, part));
        }
        Object key = UserCode.call(() -> {
            Object made = assemble(keyType, values.iterator());
            var _ = type.recipient(made); // checks its size
            return made;
        }).value();
        if (key == null) {
            throw new PageRefusedException(PageRefusal.INVALID, type.name() + "." + definition.name()
                    + ": the key exceeds its"
                    + " @MaxLength or " + KeyFormat.MAX_BYTES + " bytes, or its constructor rejects it");
        }
        return new Read(new KeyAddress<>(type.type(), key), frame.cursor());
    }

    private static Object next(Block frame, int end, StateField part) {
        int at = frame.cursor();
        if (part.kind() == FieldKind.TEXT || part.kind() == FieldKind.STRING) {
            BlockCheck.text(frame, at, end, part.name());
            return frame.nextString();
        }
        BlockCheck.bytes(at, end, part.size(), part.name());
        return switch (part.kind()) {
            case INT -> frame.nextInt();
            case LONG -> frame.nextLong();
            case UUID -> new UUID(frame.nextLong(), frame.nextLong());
            case ENUM -> {
                BlockCheck.constant(frame, at, part.constants().size(), part.name());
                yield part.constants().get(Short.toUnsignedInt(frame.nextShort()));
            }
            default -> throw new IllegalStateException("No key consists of " + part.kind());
        };
    }

    private static Object assemble(GenericType wanted, Iterator<Object> values) throws ReflectiveOperationException {
        Class<?> raw = wanted.raw();
        if (!raw.isRecord()) {
            return raw.isEnum() ? KeyText.parse(raw, (String) values.next()) : values.next();
        }
        RecordComponent[] components = raw.getRecordComponents();
        Object[] arguments = new Object[components.length];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = assemble(wanted.resolve(components[i].getGenericType()), values);
        }
        Class<?>[] types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        Constructor<?> constructor = raw.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return constructor.newInstance(arguments);
    }
}
