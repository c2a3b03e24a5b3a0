package io.kay.spring.boot.caller;

import java.util.Locale;
import java.util.TimeZone;

import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContext;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.i18n.TimeZoneAwareLocaleContext;
import org.springframework.util.ClassUtils;

import io.kay.internal.worker.TurnSurroundings;

/**
 * Fills Spring's holders during a turn with values whose use fails. The compiler refuses the reads that it can see, and
 * this catches those of beans behind an interface. Any thread.
 */
public final class CallerHolders {

    private static final boolean SECURITY = isPresent("org.springframework.security.core.context.SecurityContext");
    private static final boolean SERVLETS = isPresent("jakarta.servlet.http.HttpServletRequest")
            && isPresent("org.springframework.web.context.request.RequestContextHolder");

    private static final LocaleContext NO_LOCALE = new TimeZoneAwareLocaleContext() {

        @Override
        public @Nullable Locale getLocale() {
            HandlerReads.refuse("locale");
            return null;
        }

        @Override
        public @Nullable TimeZone getTimeZone() {
            HandlerReads.refuse("time zone");
            return null;
        }
    };

    private CallerHolders() {}

    /** Has all systems of this process do so from now on. */
    public static void install() {
        TurnSurroundings.setBy(CallerHolders::enter);
    }

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, CallerHolders.class.getClassLoader());
    }

    private static Runnable enter(Class<?> actor) {
        LocaleContext locale = LocaleContextHolder.getLocaleContext();
        LocaleContextHolder.setLocaleContext(NO_LOCALE);
        Runnable user = SECURITY ? NoUser.enter() : () -> {};
        // Code that is right without a request expects null, and a holder cannot decide that at the read.
        Runnable request = SERVLETS && !HandlerReads.hasWaivedMethod(actor) ? NoRequest.enter() : () -> {};
        return () -> {
            request.run();
            user.run();
            LocaleContextHolder.setLocaleContext(locale);
        };
    }
}
