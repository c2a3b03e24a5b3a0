package io.kay.internal.message;

import io.kay.KeyAddress;

/** For generated code, which stores only the key of a {@link KeyAddress}: its declaration names the actor type. */
public final class AddressKeys {

    private AddressKeys() {}

    /** The key of an address. Throws an {@link IllegalArgumentException} unless both classes are as declared. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // a generic record has no class of its own
    public static <K> K key(KeyAddress<?> address, Class<?> actorType, Class<? super K> keyType) {
        if (address.type() != actorType) {
            throw new IllegalArgumentException("A KeyAddress<" + actorType.getSimpleName() + "> addresses a "
                    + address.type().getSimpleName() + "; remove the unchecked cast that let it through");
        }
        if (address.key() instanceof Integer number && keyType == Long.class) { // as when sending to it
            return (K) Long.valueOf(number.intValue());
        }
        if (!keyType.isAssignableFrom(address.key().getClass())) {
            throw new IllegalArgumentException("A KeyAddress of " + actorType.getSimpleName() + " has a key of type "
                    + address.key().getClass().getSimpleName() + "; give it a " + keyType.getSimpleName());
        }
        return (K) address.key();
    }
}
