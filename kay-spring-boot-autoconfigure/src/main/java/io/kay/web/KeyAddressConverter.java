package io.kay.web;

import java.util.Set;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.ConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.converter.GenericConverter;

import io.kay.InvalidIdException;
import io.kay.KeyAddress;
import io.kay.convert.KeyConversion;

/**
 * Converts keys of instances to text and back, for path variables and request parameters.
 * {@code @PathVariable KeyAddress<Device>} accepts each text that Spring can convert to the key of a {@code Device}.
 * Nobody looks whether an instance has the key. Any thread may use it.
 *
 * <p>A key that is a record needs a static method {@code valueOf(String)}, or a bean that is a {@code Converter} from
 * {@code String} to it. A model attribute takes ids and keys only as text, so a parameter such as {@code meter.type} or
 * {@code lamp.bits} gets status 400.
 */
public final class KeyAddressConverter implements GenericConverter {

    private final Supplier<? extends ConversionService> conversions;
    private final KeyConversion keys;

    /** Creates a converter with the conversions that Spring Boot shares between applications. */
    public KeyAddressConverter() {
        this(ApplicationConversionService::getSharedInstance);
    }

    /**
     * Creates a converter.
     *
     * @param conversions supplies what converts the keys themselves, whenever there is one to convert
     */
    public KeyAddressConverter(Supplier<? extends ConversionService> conversions) {
        this.conversions = conversions;
        this.keys = new KeyConversion(conversions);
    }

    @Override
    public Set<ConvertiblePair> getConvertibleTypes() {
        return Set.of(new ConvertiblePair(String.class, KeyAddress.class),
                new ConvertiblePair(KeyAddress.class, String.class));
    }

    @Override
    public @Nullable Object convert(@Nullable Object source, TypeDescriptor sourceType, TypeDescriptor targetType) {
        return switch (source) {
            case String text -> parse(targetType.getResolvableType().getGeneric().resolve(Object.class), text);
            case KeyAddress<?> address -> conversions.get().convert(address.key(), String.class);
            case null, default -> null;
        };
    }

    /**
     * The address of the instance whose key is written in a text.
     *
     * @param <A> the actor type
     * @param type the actor type
     * @param text a key
     * @return the address
     * @throws InvalidIdException if the text is no key of that type
     * @throws IllegalArgumentException if the class is no actor type with a key, or nothing converts text to its key
     */
    public <A> KeyAddress<A> parse(Class<A> type, String text) {
        return keys.parse(type, text);
    }

    /** {@return what reads and checks the keys, so that JSON can accept the same texts} */
    public KeyConversion keys() {
        return keys;
    }
}
