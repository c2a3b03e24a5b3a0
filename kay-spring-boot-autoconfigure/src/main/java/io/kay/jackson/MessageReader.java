package io.kay.jackson;

import java.util.Map;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.PropertyBindingException;

import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Spawning;

/**
 * Reads messages from JSON and refuses those that could not be sent. A null in a message is then a mistake of the
 * application, not of its client.
 */
final class MessageReader extends DelegatingDeserializer {

    private final JavaType type;

    private MessageReader(JavaType type, ValueDeserializer<?> components) {
        super(components);
        this.type = type;
    }

    /** Gives such a reader to each record that is a message. */
    static final class Modifier extends ValueDeserializerModifier {

        private static final long serialVersionUID = 1L;

        @Override
        public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config,
                BeanDescription.Supplier description, ValueDeserializer<?> components) {
            JavaType type = description.getType();
            boolean isMessage = type.isRecordType() && (type.isTypeOrSubTypeOf(Message.class)
                    || type.isTypeOrSubTypeOf(Spawning.class) || type.isTypeOrSubTypeOf(KeyedSpawning.class));
            return isMessage ? new MessageReader(type, components) : components;
        }
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> components) {
        return new MessageReader(type, components);
    }

    @Override
    public Object deserialize(JsonParser json, DeserializationContext context) {
        try {
            Object message = super.deserialize(json, context);
            MessageCheck.requireValues(message);
            if (message instanceof KeyedSpawning<?> spawning) {
                JavaType actor = type.findSuperType(KeyedSpawning.class).containedTypeOrUnknown(0);
                MessageCheck.requireKey(actor.getRawClass(), spawning);
            }
            return message;
        } catch (InvalidMessageException e) {
            throw context.instantiationException(type.getRawClass(), e);
        } catch (InputCoercionException e) {
            throw context.instantiationException(type.getRawClass(),
                    new InvalidMessageException(path(e) + " is out of range"));
        } catch (StreamConstraintsException _) {
            throw context.instantiationException(type.getRawClass(),
                    new InvalidMessageException("The JSON is nested too deeply, or a name or value in it is too long"));
        } catch (MismatchedInputException e) {
            if (e.getPath().isEmpty() || e instanceof PropertyBindingException) {
                throw e;
            }
            throw context.instantiationException(type.getRawClass(),
                    new InvalidMessageException(path(e) + " is missing or has a value of the wrong kind"));
        }
    }

    /** Where the mismatch is. */
    private static String path(JacksonException mismatch) {
        String path = "";
        for (JacksonException.Reference step : mismatch.getPath()) {
            String name = step.getPropertyName();
            if (name == null) {
                path = MessageCheck.item(path, step.getIndex());
            } else {
                path = step.from() instanceof Map ? MessageCheck.entry(path) : MessageCheck.part(path, name);
            }
        }
        return path;
    }
}
