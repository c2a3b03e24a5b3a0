package io.kay.events.slice;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

import io.kay.events.runtime.Kind;
import io.kay.events.runtime.Observer;
import io.kay.events.stored.StoredEvent;
import io.kay.internal.extension.DeliveryFailures;
import io.kay.internal.guard.HiddenComponents;

/** Reports each call of the application's methods that throws. */
record ReportingObserver(DeliveryFailures failures) implements Observer {

    @Override
    public String trace() {
        return "";
    }

    @Override
    public <T extends @Nullable Object> T observe(Kind kind, String name, List<StoredEvent> events, Callable<T> call)
            throws Exception {
        try {
            return call.call();
        } catch (Throwable thrown) { // rethrown; a failed assertion is an error
            failures.report("The " + kind.name().toLowerCase(Locale.ROOT) + " \"" + name + "\" failed" + on(events),
                    thrown);
            throw thrown;
        }
    }

    private static boolean mayHide(StoredEvent event) {
        return !ClassUtils.isPresent(event.type(), null)
                || HiddenComponents.mayHide(ClassUtils.resolveClassName(event.type(), null));
    }

    private static String on(List<StoredEvent> events) {
        return switch (events.size()) {
            case 0 -> "";
            case 1 ->
                " on " + events.getFirst().type() + (mayHide(events.getFirst()) ? "" : " " + events.getFirst().json());
            default -> " on " + events.size() + " events";
        };
    }
}
