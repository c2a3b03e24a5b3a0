package io.kay.stale;

import java.lang.reflect.AnnotatedElement;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;
import io.kay.internal.guard.Durations;

/** Lets a caller say how stale its answers may be, whatever {@link MayBeStale} says. */
public final class StaleReads {

    private static final ScopedValue<Duration> OF_CALLER = ScopedValue.newInstance();
    private static final ClassValue<Duration> OF_QUESTIONS = new ClassValue<>() {
        @Override
        protected Duration computeValue(Class<?> question) {
            return declaredBy(question).orElse(Duration.ZERO);
        }
    };

    private StaleReads() {}

    /**
     * Runs code whose questions and queries may get stale answers. It covers those that this thread begins meanwhile, and
     * so no {@code Mono} that is subscribed later.
     *
     * @param <T> the result
     * @param staleness the age from which an answer has all changes; zero demands fresh answers
     * @param reading runs at once, on this thread
     * @return its result
     */
    public static <T extends @Nullable Object> T allow(Duration staleness, Supplier<T> reading) {
        return ScopedValue.where(OF_CALLER, Durations.requireNotNegative("staleness", staleness)).call(reading::get);
    }

    /** What the caller allows, or else what is declared. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public static Duration allowed(Duration declared) {
        return OF_CALLER.orElse(declared);
    }

    /** What the caller allows, or else the class of its question. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public static Duration allowedFor(Class<?> question) {
        return allowed(OF_QUESTIONS.get(question));
    }

    /** What the annotation of a class or method allows. */
    @Internal
    @SuppressWarnings("doclint:missing")
    public static Optional<Duration> declaredBy(AnnotatedElement element) {
        return Optional.ofNullable(element.getAnnotation(MayBeStale.class))
                .map(stale -> Durations.requireNotNegative("@MayBeStale of " + element,
                        Duration.ofSeconds(stale.seconds())));
    }
}
