package io.kay.plain;

import java.util.Set;
import java.util.regex.Pattern;

import org.slf4j.Logger;

/**
 * All that the scans of handlers take for granted about code that they do not read. Whatever is not listed here, and
 * cannot be followed, is harmful. Any thread.
 */
final class KnownCode {

    /** The classes that neither change nor contain an object of the user. */
    private static final Pattern IMMUTABLE = Pattern.compile("java\\.(lang\\.(String|Long|Integer|Short|Byte|Double"
            + "|Float|Boolean|Character)|(math|time)\\..*|util\\.(UUID|Currency|Locale)|net\\.URI)"
            + "|io\\.kay\\.(Id|KeyAddress)");
    private static final Pattern READS_COLLECTION = Pattern.compile("java\\.util\\.[\\w$]+\\.(size|isEmpty|isPresent"
            + "|contains(Key|Value)?|get(First|Last|Key|Value|OrDefault)?|indexOf|iterator|hasNext|next|values|keySet"
            + "|entrySet)\\(.*");
    private static final Pattern READS_ARRAYS =
            Pattern.compile("(java\\.util\\.Arrays\\.(equals|hashCode|mismatch|compare|stream)|\\[]\\.clone)\\(.*");
    private static final Pattern CHEAP_VALUE = Pattern.compile(
            "(java\\.util\\.\\w+|io\\.kay\\.Id)\\.(<init>|of|empty\\w*|none)\\(\\).*|java\\.lang\\.\\w+\\.valueOf.*");
    private static final Set<String> API = Set.of("io.kay", "io.kay.sim");

    private KnownCode() {}

    static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null || type.getClassLoader().equals(ClassLoader.getPlatformClassLoader());
    }

    static boolean isImmutable(Class<?> type) {
        return type.isPrimitive() || type.isEnum() || IMMUTABLE.matcher(type.getName()).matches();
    }

    /** Whether a method changes nothing in its collection, and hands the content to nobody but its caller. */
    static boolean readsCollection(Callee callee) {
        return callee.kind() == Callee.Kind.VIRTUAL && READS_COLLECTION.matcher(callee.fullName()).matches();
    }

    /** Whether a method only reads arrays of immutable elements. Some promise that only of their first operand. */
    static boolean readsArrays(Callee callee, boolean onlyFirst) {
        return READS_ARRAYS.matcher(callee.fullName()).matches()
                || (onlyFirst && callee.fullName().startsWith("java.lang.System.arraycopy("));
    }

    /** Whether a method makes an empty collection, an empty value or a boxed number. */
    static boolean makesCheapValue(Callee callee) {
        return CHEAP_VALUE.matcher(callee.fullName()).matches();
    }

    static boolean isNullCheck(Callee callee) {
        return callee.fullName().startsWith("java.util.Objects.requireNonNull(");
    }

    /** Whether a method of {@code SeededRandom} does not keep its generator, as a stream of numbers would. */
    static boolean onlyDraws(Callee callee) {
        return callee.name().matches("next.*|split");
    }

    /** Whether a class calls no instance by itself, apart from the methods of kay that exist for that. */
    static boolean callsNobody(Class<?> type) {
        return type.isArray() || type == Logger.class || isOfJdk(type) || API.contains(type.getPackageName());
    }
}
