package io.kay.imports;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.kay.Id;
import io.kay.KeyAddress;

/** Ties a correction to the instances that its dry run has found. Nothing is kept, so any pod can compare them. */
final class Recipients {

    private Recipients() {}

    /**
     * Returns a text that differs if the recipients do, whatever their order.
     *
     * @param recipients ids, or addresses of keys
     * @param incarnation changes when ids may have passed to other instances, which does not concern keys
     */
    static String digest(Collection<Object> recipients, Supplier<String> incarnation) {
        boolean byId = recipients.stream().anyMatch(Id.class::isInstance);
        MessageDigest sha = Hashes.sha256();
        Stream.concat(Stream.of(byId ? incarnation.get() : ""), recipients.stream().map(Recipients::text).sorted())
                .forEach(text -> sha.update((text.length() + ":" + text).getBytes(StandardCharsets.UTF_8)));
        return Hashes.ofFile(sha).toString();
    }

    private static String text(Object recipient) {
        return String.valueOf(recipient instanceof KeyAddress<?> address ? address.key() : recipient);
    }
}
