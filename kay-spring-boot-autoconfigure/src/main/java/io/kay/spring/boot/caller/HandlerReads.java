package io.kay.spring.boot.caller;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.StackWalker.StackFrame;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.guard.ActorClasses;

/** Decides by the stack whether the read of a caller's value is a mistake. Any thread. */
final class HandlerReads {

    /** Logs and meters only describe a call, and the others take the default locale, or save and set a value. */
    private static final Pattern HARMLESS = Pattern.compile("(ch\\.qos\\.logback|org\\.apache\\.logging|io\\.micrometer"
            + "|org\\.springframework\\.(validation|format|boot\\.validation))\\..*"
            + "|.*(ContextHolder\\.set\\w+|SecurityContextImpl\\.(equals|hashCode|toString))");

    /** The word that waives the processor's check for the same mistake. */
    private static final String CHECK = "kay:thread-value";

    /** The methods that waive that check or all, as the processor lists them beside their class. */
    private static final ClassValue<Set<String>> WAIVED = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".kay-waivers")) {
                return in == null ? Set.of()
                        : new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                                .filter(line -> line.endsWith(")") || line.endsWith(") " + CHECK))
                                .map(line -> line.substring(0, line.indexOf('(')))
                                .collect(Collectors.toUnmodifiableSet());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    private static final ClassValue<Boolean> INHERITS_WAIVER = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> actor) {
            return ActorClasses.hierarchy(actor).anyMatch(type -> !WAIVED.get(type).isEmpty());
        }
    };

    private HandlerReads() {}

    static boolean hasWaivedMethod(Class<?> actor) {
        return INHERITS_WAIVER.get(actor);
    }

    /** Throws if a handler reads a value, unless that is harmless or waived. */
    static void refuse(String value) {
        List<StackFrame> all = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.toList());
        List<StackFrame> ofHandler = all.stream()
                .takeWhile(frame -> !Dispatcher.class.isAssignableFrom(frame.getDeclaringClass()))
                .toList();
        if (ofHandler.size() < all.size() && ofHandler.stream().noneMatch(HandlerReads::allows)) {
            throw new IllegalStateException("A handler runs on kay's thread, which does not have the caller's " + value
                    + "; read that in the caller, and pass it as a parameter. If the handler is right without it, write"
                    + " @SuppressWarnings(\"" + CHECK + "\") on the handler");
        }
    }

    private static boolean allows(StackFrame frame) {
        return HARMLESS.matcher(frame.getClassName() + "." + frame.getMethodName()).matches()
                || WAIVED.get(frame.getDeclaringClass()).contains(frame.getMethodName());
    }
}
