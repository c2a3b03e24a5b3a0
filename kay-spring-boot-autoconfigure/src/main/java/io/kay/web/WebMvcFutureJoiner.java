package io.kay.web;

import java.lang.annotation.Annotation;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import org.jspecify.annotations.Nullable;
import org.springframework.core.MethodParameter;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodReturnValueHandler;
import org.springframework.web.method.support.HandlerMethodReturnValueHandlerComposite;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;

import io.kay.api.Internal;
import io.kay.internal.reply.SystemFuture;

/**
 * Lets the virtual thread of a request wait for a future of kay, which saves Spring MVC's second dispatch. A future that
 * is slow, fails or has no value takes Spring's asynchronous way, so timeouts and the mapping of errors stay Spring's.
 */
@Internal
public final class WebMvcFutureJoiner implements HandlerMethodReturnValueHandler {

    /** Spring's timeout begins after this wait. Tomcat checks it once a second. */
    private static final long WAIT_MILLIS = 100;

    private final HandlerMethodReturnValueHandler others;

    private WebMvcFutureJoiner(List<HandlerMethodReturnValueHandler> others) {
        this.others = new HandlerMethodReturnValueHandlerComposite().addHandlers(others);
    }

    /**
     * Puts a joiner before Spring's own handlers, which a {@code WebMvcConfigurer} cannot do.
     *
     * @param adapter an adapter that is initialized, and serves no requests yet
     */
    public static void addTo(RequestMappingHandlerAdapter adapter) {
        List<HandlerMethodReturnValueHandler> handlers = new ArrayList<>(
                Objects.requireNonNull(adapter.getReturnValueHandlers()));
        handlers.addFirst(new WebMvcFutureJoiner(handlers));
        adapter.setReturnValueHandlers(handlers);
    }

    @Override
    public boolean supportsReturnType(MethodParameter returnType) {
        // This is the class of the value, not the declared one.
        return SystemFuture.class.isAssignableFrom(returnType.getParameterType()) && Thread.currentThread().isVirtual();
    }

    @Override
    public void handleReturnValue(@Nullable Object future, MethodParameter returnType, ModelAndViewContainer container,
            NativeWebRequest request) throws Exception {
        Object answer = promptAnswer((Future<?>) Objects.requireNonNull(future));
        if (answer == null) {
            others.handleReturnValue(future, returnType, container, request);
        } else {
            others.handleReturnValue(answer, new AnswerType(returnType, answer.getClass()), container, request);
        }
    }

    private static @Nullable Object promptAnswer(Future<?> future) {
        try {
            return future.get(WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return null;
        } catch (ExecutionException | TimeoutException | IllegalStateException _) { // cancelled, or not started yet
            return null;
        }
    }

    /** The return type of a method, as if it returned the answer instead of its future. */
    private static final class AnswerType extends MethodParameter {

        private final MethodParameter declared;
        private final Class<?> actual;

        AnswerType(MethodParameter declared, Class<?> actual) {
            super(declared);
            this.declared = declared;
            this.actual = actual;
        }

        @Override
        public Class<?> getParameterType() {
            return actual;
        }

        @Override
        public Type getGenericParameterType() {
            return declared.getGenericParameterType() instanceof ParameterizedType future
                    ? future.getActualTypeArguments()[0]
                    : actual;
        }

        @Override
        public Class<?> getContainingClass() {
            return declared.getContainingClass();
        }

        @Override
        public <A extends Annotation> @Nullable A getMethodAnnotation(Class<A> type) {
            return declared.getMethodAnnotation(type);
        }

        @Override
        public <A extends Annotation> boolean hasMethodAnnotation(Class<A> type) {
            return declared.hasMethodAnnotation(type);
        }

        @Override
        public AnswerType clone() {
            return new AnswerType(declared, actual);
        }
    }
}
