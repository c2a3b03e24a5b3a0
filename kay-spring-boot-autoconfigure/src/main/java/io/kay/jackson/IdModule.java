package io.kay.jackson;

import java.util.function.Supplier;

import org.springframework.boot.convert.ApplicationConversionService;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdScalarSerializer;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.InvalidIdException;
import io.kay.KeyAddress;
import io.kay.convert.KeyConversion;

/**
 * Ids in JSON as text, {@code "0.2.17.1"}, both as values and as map keys. A number would lose digits in JavaScript.
 * Input is checked by {@link ActorSystem#parse} against the type argument, an actor type or trait: {@code Id<Car>}
 * accepts only the id of a car. {@code Id<?>} accepts the id of an instance of any type.
 *
 * <p>A {@link KeyAddress} is the text of its key, which is checked against the type argument too. A key that is a record
 * may also be an object, and is written as one if it has no text that reads as the same key.
 *
 * <p>Messages that could not be sent, because a value is missing for example, are refused too: the cause is an
 * {@link InvalidMessageException} that names the value.
 *
 * <p>Clients may leave out what may be absent, and whatever the constructor of the record replaces. A text above the
 * {@code @MaxLength} of its component is refused, and so are records that are nested more than 256 deep. A null that
 * the application's own code puts into a message is no mistake of the client: the status is 500, and the log says where
 * it happened.
 *
 * <p>The actor type of a key always comes from the declaration, so a {@code KeyAddress<?>} cannot be read.
 */
public final class IdModule extends SimpleModule {

    private static final long serialVersionUID = 1L;

    private final transient Supplier<? extends ActorSystem> system;
    private final transient KeyAddresses addresses;

    /**
     * Creates a module for the ids of one system.
     *
     * @param system supplies the system when the first id is read
     */
    public IdModule(Supplier<? extends ActorSystem> system) {
        this(system, new KeyConversion(ApplicationConversionService::getSharedInstance));
    }

    /**
     * Creates a module that knows the application's own conversions of keys.
     *
     * @param system supplies the system when the first id is read
     * @param keys reads and writes keys
     */
    public IdModule(Supplier<? extends ActorSystem> system, KeyConversion keys) {
        super("kay-ids");
        this.system = system;
        this.addresses = new KeyAddresses(keys);
        addSerializer(addresses.valueWriter());
        addKeySerializer(KeyAddress.class, addresses.nameWriter());
        addSerializer(new Value());
        addKeySerializer(Id.class, new Key());
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.addDeserializers(new Deserializers.Base() {

            @Override
            public ValueDeserializer<?> findBeanDeserializer(JavaType type, DeserializationConfig config,
                    BeanDescription.Supplier description) {
                if (type.hasRawClass(KeyAddress.class)) {
                    return addresses.valueReader(type);
                }
                return type.hasRawClass(Id.class) ? new ValueReader(system, type)
                        : super.findBeanDeserializer(type, config, description);
            }

            @Override
            public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
                return type == Id.class || type == KeyAddress.class;
            }
        });
        context.addKeyDeserializers(
                (type, _, _) -> type.hasRawClass(Id.class) ? new KeyReader(system, type) : null);
        context.addKeyDeserializers(
                (type, _, _) -> type.hasRawClass(KeyAddress.class) ? addresses.nameReader(type) : null);
        context.addDeserializerModifier(new MessageReader.Modifier());
    }

    private static Id<?> parse(Supplier<? extends ActorSystem> system, JavaType id, String text,
            DeserializationContext context) {
        try {
            return system.get().parse(id.containedTypeOrUnknown(0).getRawClass(), text);
        } catch (InvalidIdException e) {
            throw context.instantiationException(Id.class, e);
        }
    }

    private static final class Value extends StdScalarSerializer<Id<?>> {

        Value() {
            super(Id.class, false);
        }

        @Override
        public void serialize(Id<?> id, JsonGenerator json, SerializationContext context) {
            json.writeString(id.toString());
        }
    }

    @SuppressWarnings("rawtypes") // a key serializer is found by its class alone
    private static final class Key extends ValueSerializer<Id> {

        @Override
        public void serialize(Id id, JsonGenerator json, SerializationContext context) {
            json.writeName(id.toString());
        }
    }

    private static final class ValueReader extends StdScalarDeserializer<Id<?>> {

        private final Supplier<? extends ActorSystem> system;
        private final JavaType type;

        ValueReader(Supplier<? extends ActorSystem> system, JavaType type) {
            super(type);
            this.system = system;
            this.type = type;
        }

        @Override
        public Id<?> deserialize(JsonParser json, DeserializationContext context) {
            return json.hasToken(JsonToken.VALUE_STRING) ? parse(system, type, json.getString(), context)
                    : (Id<?>) context.handleUnexpectedToken(type, json);
        }
    }

    private static final class KeyReader extends KeyDeserializer {

        private final Supplier<? extends ActorSystem> system;
        private final JavaType type;

        KeyReader(Supplier<? extends ActorSystem> system, JavaType type) {
            this.system = system;
            this.type = type;
        }

        @Override
        public Object deserializeKey(String key, DeserializationContext context) {
            return parse(system, type, key, context);
        }
    }
}
