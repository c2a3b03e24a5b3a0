package io.kay.internal.guard;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs a warning once for each place in the application's code. Each use walks the stack. Any thread. */
public final class PlaceWarnings {

    private static final Logger LOG = LoggerFactory.getLogger("io.kay.transaction.Transactions");
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final List<String> LIBRARIES =
            List.of("java.", "jdk.", "sun.", "org.springframework.", "reactor.", "io.micrometer.");

    private static final ClassValue<Boolean> OF_APPLICATION = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            String name = type.getName();
            boolean generated = Proxy.isProxyClass(type) || name.contains("$$") || name.contains("__");
            // The tests of kay share its packages, and stand for applications.
            boolean ofKay = name.startsWith("io.kay.")
                    && !String.valueOf(type.getProtectionDomain().getCodeSource()).contains("/test-classes/");
            return !generated && !ofKay && LIBRARIES.stream().noneMatch(name::startsWith);
        }
    };

    private final Set<List<String>> warned = ConcurrentHashMap.newKeySet();

    /**
     * Logs a text with the innermost line of the application on this thread's stack.
     *
     * @param kind tells the warnings of one place apart; it must contain no ids or values
     * @param text sentences without the last full stop
     */
    public void warn(String kind, Supplier<String> text) {
        String place = STACK.walk(frames -> frames.filter(frame -> OF_APPLICATION.get(frame.getDeclaringClass()))
                .findFirst()
                .map(Object::toString)
                .orElse("an unknown place"));
        if (warned.add(List.of(kind, place))) {
            UserCode.log(() -> LOG.warn("{}. Logged once for {}", text.get(), place));
        }
    }
}
