package io.kay.internal.dispatch.plain;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import org.slf4j.Logger;

/**
 * All that the scans of bytecode take for granted about code that they do not read. Whatever is not listed here, and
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
    private static final Set<String> API = Set.of("io.kay", "io.kay.sim", "io.kay.space");

    /** The parts of the JDK that reach no file, socket, process or other thread. */
    private static final Pattern IN_PROCESS = Pattern.compile("java\\.(lang\\.(?!Process|Runtime\\.|Thread(Group)?\\."
            + "|Thread\\$|System\\.(exit|set|clear|load))[\\w$]+|util\\.(?!Timer|ServiceLoader)[\\w$]+"
            + "|util\\.(function|stream|regex|random|logging|concurrent\\.(atomic|locks))\\.[\\w$]+"
            + "|util\\.concurrent\\.(Concurrent|CopyOnWrite|Completable|Completion|Future|TimeUnit|ThreadLocalR)"
            + "[\\w$]*"
            + "|(time|math|text|security|nio\\.charset)\\..*|nio\\.\\w+Buffer|net\\.UR(I|L..coder)"
            + "|io\\.(String|ByteArray)\\w+|sql\\.(ResultSet\\w*|Timestamp|Date|Time))\\.(?!\\w*Async$|parallel)[\\w<>]+"
            + "|java\\.lang\\.Thread\\.(currentThread|sleep|getName|interrupt)|java\\.io\\.PrintStream\\.print\\w*"
            + "|java\\.lang\\.reflect\\.\\w+\\.(get|is)\\w+|javax\\.crypto\\..*");
    /** The objects of the JDK whose state makes no difference to a second run. */
    private static final Pattern STATELESS = Pattern.compile("java\\.(time\\..*|lang\\.(Class|Object|\\w*ThreadLocal.*)"
            + "|util\\.(regex\\.Pattern.*|logging\\..*|concurrent\\.locks\\..*|.*(Random|Comparator).*"
            + "|ImmutableCollections.*|Collections\\$(Unmodifiable|Empty|Singleton).*)|(text|security)\\..*)"
            + "|sun\\.nio\\.cs\\..*");
    private static final Pattern VIEW = Pattern
            .compile("keySet|values|entrySet|(listI|i)terator|reversed|(sub|head|tail|descending)(List|Set|Map)");
    /** A cache that is filled when it lacks a value is the same after a second run. */
    private static final Pattern READS_SHARED = Pattern.compile("size|length|is[A-Z]\\w*|contains\\w*|get(?!And)\\w*"
            + "|(lastI|i)ndexOf|hasNext|stream|forEach|to[A-Z]\\w*|peek\\w*|(first|last|floor|ceiling|higher|lower)\\w*"
            + "|orElse\\w*|ifPresent\\w*|map|flatMap|filter|\\w+Value|sum|clone|computeIfAbsent");
    private static final Pattern CHANGES_FIRST =
            Pattern.compile("java\\.util\\.Collections\\.(addAll|shuffle|reverse|rotate|swap)\\(.*");

    private KnownCode() {}

    /** Whether a class is kay's, whose calls and sends take part in the open transaction, but for subscriptions. */
    static boolean joinsTransaction(Class<?> type) {
        return type.getName().startsWith("io.kay.");
    }

    /** Whether a method of the JDK touches nothing but the objects that it is given. */
    static boolean staysInProcess(Class<?> owner, String method) {
        return owner.isArray() || Throwable.class.isAssignableFrom(owner)
                || IN_PROCESS.matcher(owner.getName() + "." + method).matches();
    }

    /** Whether a method of the JDK may change its first operand, which is a given object. */
    static boolean mayChange(Object operand, Callee callee) {
        if (!callee.hasReceiver()) {
            return CHANGES_FIRST.matcher(callee.fullName()).matches();
        }
        return !isPure(callee) && !(operand instanceof Enum) && !returnsView(operand, callee)
                && !STATELESS.matcher(operand.getClass().getName()).matches()
                && (callee.name().equals("setValue") || !READS_SHARED.matcher(callee.name()).matches())
                && !(isCollection(operand) && callee.name().equals("next"));
    }

    /** Whether the result of a method changes the collection that it is called on. */
    static boolean returnsView(Object receiver, Callee callee) {
        return isCollection(receiver) && VIEW.matcher(callee.name()).matches();
    }

    private static boolean isCollection(Object object) {
        return object instanceof Collection || object instanceof Map;
    }

    /** What harmless code may call on an argument in each run: a function, or a transaction's first callback. */
    static List<Callee> callbacks(Class<?> parameter) {
        List<Method> all = parameter.isInterface() ? List.of(parameter.getMethods()) : List.of();
        List<Callee> functions = all.stream()
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .map(Callee::ofMethod)
                .filter(callee -> !isPure(callee))
                .toList();
        return functions.size() == 1 ? functions
                : all.stream().filter(method -> method.getName().equals("beforeCommit")).map(Callee::ofMethod).toList();
    }

    /** Whether a method is one of those of {@code Object} that any class implements without an effect. */
    static boolean isPure(Callee callee) {
        return callee.name().matches("equals|hashCode|toString|getClass");
    }

    /** Whether a method looks like one of a projection or another interface of mere data. */
    static boolean isGetter(Callee callee) {
        return callee.name().matches("(get|is)[A-Z].*") && callee.type().parameterCount() == 0;
    }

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
