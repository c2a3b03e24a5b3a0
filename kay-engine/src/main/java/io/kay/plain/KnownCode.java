package io.kay.plain;

import java.util.regex.Pattern;

/** What the scans of bytecode take for granted about classes that they do not read. Any thread. */
final class KnownCode {

    /** The classes that neither change nor contain an object of the user. */
    private static final Pattern IMMUTABLE = Pattern.compile("java\\.(lang\\.(String|Long|Integer|Short|Byte|Double"
            + "|Float|Boolean|Character)|(math|time)\\..*|util\\.(UUID|Currency|Locale)|net\\.URI)"
            + "|io\\.kay\\.(Id|KeyAddress)");

    private KnownCode() {}

    static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader().equals(ClassLoader.getPlatformClassLoader());
    }

    static boolean isImmutable(Class<?> type) {
        return type.isPrimitive() || type.isEnum() || IMMUTABLE.matcher(type.getName()).matches();
    }
}
