package io.kay.jackson;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.ser.std.StdScalarSerializer;

import io.kay.InvalidIdException;
import io.kay.KeyAddress;
import io.kay.convert.KeyConversion;

/** A {@link KeyAddress} in JSON is its key alone. The actor type comes from the declaration, never from the client. */
record KeyAddresses(KeyConversion keys) {

    ValueSerializer<KeyAddress<?>> valueWriter() {
        return new StdScalarSerializer<KeyAddress<?>>(KeyAddress.class, false) {

            @Override
            public void serialize(KeyAddress<?> address, JsonGenerator json, SerializationContext context) {
                String text = keys.text(address);
                context.writeValue(json, text == null ? address.key() : text);
            }
        };
    }

    @SuppressWarnings("rawtypes") // a key serializer is found by its class alone
    ValueSerializer<KeyAddress> nameWriter() {
        return new ValueSerializer<KeyAddress>() {

            @Override
            public void serialize(KeyAddress address, JsonGenerator json, SerializationContext context) {
                String text = keys.text(address);
                if (text == null) {
                    throw new IllegalArgumentException("The key of " + address.type().getSimpleName() + " has no text,"
                            + " which the key of a map needs; give it a valueOf(String) that reads its toString()");
                }
                json.writeName(text);
            }
        };
    }

    ValueDeserializer<KeyAddress<?>> valueReader(JavaType declared) {
        return new StdScalarDeserializer<KeyAddress<?>>(declared) {

            @Override
            public KeyAddress<?> deserialize(JsonParser json, DeserializationContext context) {
                return refusing(context, () -> read(actorType(declared), json, context));
            }
        };
    }

    KeyDeserializer nameReader(JavaType declared) {
        return new KeyDeserializer() {

            @Override
            public Object deserializeKey(String name, DeserializationContext context) {
                return refusing(context, () -> keys.parse(actorType(declared), name));
            }
        };
    }

    private KeyAddress<?> read(Class<?> type, JsonParser json, DeserializationContext context) {
        Class<?> key = keys.keyType(type);
        if (key.isRecord() && json.hasToken(JsonToken.START_OBJECT)) {
            return keys.address(type, record(key, json, context));
        }
        boolean isText = json.hasToken(JsonToken.VALUE_STRING)
                || (json.hasToken(JsonToken.VALUE_NUMBER_INT) && Number.class.isAssignableFrom(key));
        return isText && keys.canParse(type) ? keys.parse(type, json.getString()) : keys.address(type, null);
    }

    /** Null if the JSON is no such record. */
    private static @Nullable Object record(Class<?> key, JsonParser json, DeserializationContext context) {
        try {
            Object record = context.readValue(json, key);
            MessageCheck.requireKeyParts(record);
            return record;
        } catch (MismatchedInputException _) { // its text quotes the value
            return null;
        } catch (InvalidMessageException e) {
            throw new InvalidIdException("In a " + key.getSimpleName() + ", " + e.getMessage());
        }
    }

    private static Class<?> actorType(JavaType declared) {
        Class<?> type = declared.containedTypeOrUnknown(0).getRawClass();
        if (type == Object.class || type.isInterface()) {
            throw new InvalidIdException("A key does not tell its actor type; declare one, as in KeyAddress<Cart>");
        }
        return type;
    }

    private static KeyAddress<?> refusing(DeserializationContext context, Supplier<KeyAddress<?>> reading) {
        try {
            return reading.get();
        } catch (InvalidIdException e) {
            throw context.instantiationException(KeyAddress.class, e);
        }
    }
}
