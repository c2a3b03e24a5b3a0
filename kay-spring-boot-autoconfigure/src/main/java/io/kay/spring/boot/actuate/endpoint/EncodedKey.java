package io.kay.spring.boot.actuate.endpoint;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** A key in a path as Base64, because servers and Spring Security refuse a slash and other signs even if escaped. */
final class EncodedKey {

    private EncodedKey() {}

    /** Turns {@code types/Wallet/encoded-keys/YS9i} into the path with {@code keys} and "a/b", and leaves any other. */
    static List<String> decode(List<String> path) {
        if (path.size() < 4 || !path.get(2).equals("encoded-keys")) {
            return path;
        }
        try {
            List<String> plain = new ArrayList<>(path);
            plain.set(2, "keys");
            plain.set(3, new String(Base64.getUrlDecoder().decode(path.get(3)), StandardCharsets.UTF_8));
            return plain;
        } catch (IllegalArgumentException _) {
            return path; // no route has it
        }
    }
}
