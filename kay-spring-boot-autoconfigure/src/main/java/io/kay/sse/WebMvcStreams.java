package io.kay.sse;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Supplier;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.TaskDecorator;
import org.springframework.core.task.TaskExecutor;
import org.springframework.core.task.support.CompositeTaskDecorator;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.HttpMediaTypeNotAcceptableException;
import org.springframework.web.accept.ContentNegotiationManager;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.method.support.HandlerMethodReturnValueHandler;
import org.springframework.web.method.support.HandlerMethodReturnValueHandlerComposite;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.LocaleResolver;
import org.springframework.web.servlet.ViewResolver;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerAdapter;
import org.springframework.web.servlet.mvc.method.annotation.ResponseBodyEmitterReturnValueHandler;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;

import io.kay.api.Internal;

/**
 * Has Spring MVC write each streamed {@code Flux} on virtual threads. Its own executor has eight threads for all
 * responses, and a write keeps one for as long as the client does not read. Nothing shows whether kay feeds a
 * {@code Flux} before it is subscribed to, so this holds for all of them.
 */
@Internal
public final class WebMvcStreams implements HandlerMethodReturnValueHandler {

    private static final String NEGOTIATION = "mvcContentNegotiationManager";

    private final RequestMappingHandlerAdapter adapter;
    private final HandlerMethodReturnValueHandler others;
    /** Looked up at the first stream, as some of these beans need the adapter. */
    private final Supplier<Beans> beans;

    private enum Kind {
        EVENTS,
        OTHER_STREAM,
        WHOLE
    }

    private record Beans(@Nullable EventStreams streams, TaskExecutor writers, ContentNegotiationManager negotiation,
            List<ViewResolver> views, @Nullable LocaleResolver locales) {

        static Beans of(ApplicationContext context) {
            SimpleAsyncTaskExecutor writers = new SimpleAsyncTaskExecutor("kay-stream-");
            writers.setVirtualThreads(true);
            writers.setTaskDecorator(
                    new CompositeTaskDecorator(context.getBeanProvider(TaskDecorator.class).orderedStream().toList()));
            return new Beans(context.getBeanProvider(EventStreams.class).getIfUnique(), writers,
                    context.containsBean(NEGOTIATION) ? context.getBean(NEGOTIATION, ContentNegotiationManager.class)
                            : new ContentNegotiationManager(),
                    context.getBeanProvider(ViewResolver.class).orderedStream().toList(),
                    context.containsBean(DispatcherServlet.LOCALE_RESOLVER_BEAN_NAME)
                            ? context.getBean(DispatcherServlet.LOCALE_RESOLVER_BEAN_NAME, LocaleResolver.class)
                            : null);
        }
    }

    private WebMvcStreams(RequestMappingHandlerAdapter adapter, List<HandlerMethodReturnValueHandler> others) {
        this.adapter = adapter;
        this.others = new HandlerMethodReturnValueHandlerComposite().addHandlers(others);
        this.beans = SingletonSupplier
                .of(() -> Beans.of(Objects.requireNonNull(adapter.getApplicationContext())))::obtain;
    }

    /**
     * Puts this handler before Spring's own, which a {@code WebMvcConfigurer} cannot do.
     *
     * @param adapter an adapter that is initialized, and serves no requests yet
     */
    public static void addTo(RequestMappingHandlerAdapter adapter) {
        List<HandlerMethodReturnValueHandler> handlers = new ArrayList<>(
                Objects.requireNonNull(adapter.getReturnValueHandlers()));
        handlers.addFirst(new WebMvcStreams(adapter, handlers));
        adapter.setReturnValueHandlers(handlers);
    }

    @Override
    public boolean supportsReturnType(MethodParameter returnType) {
        Class<?> type = returnType.getParameterType(); // the class of the value, not the declared one
        return Flux.class.isAssignableFrom(type) || Flow.Publisher.class.isAssignableFrom(type)
                || ResponseEntity.class.isAssignableFrom(type);
    }

    @Override
    public void handleReturnValue(@Nullable Object value, MethodParameter returnType, ModelAndViewContainer container,
            NativeWebRequest request) throws Exception {
        ResponseEntity<?> entity = value instanceof ResponseEntity<?> given ? given : null;
        Flux<?> flux = switch (entity != null ? entity.getBody() : value) {
            case Flux<?> same -> same;
            case Flow.Publisher<?> publisher -> JdkFlowAdapter.flowPublisherToFlux(publisher);
            case null, default -> null;
        };
        Kind kind = flux == null ? Kind.WHOLE : kind(entity, returnType, request);
        if (flux == null || kind == Kind.WHOLE) {
            others.handleReturnValue(value, returnType, container, request);
            return;
        }
        boolean events = kind == Kind.EVENTS;
        HttpServletRequest servlet = Objects.requireNonNull(request.getNativeRequest(HttpServletRequest.class));
        if (events && (entity == null || !entity.getHeaders().containsHeader(Events.BUFFERING))) {
            HttpServletResponse response = Objects.requireNonNull(request.getNativeResponse(HttpServletResponse.class));
            if (!response.containsHeader(Events.BUFFERING)) {
                response.setHeader(Events.BUFFERING, "no");
            }
        }
        Flux<?> body = body(flux, events, servlet);
        springsHandler(WebMvcStreamFilter.returned(servlet)).handleReturnValue(
                entity != null ? new ResponseEntity<>(body, entity.getHeaders(), entity.getStatusCode()) : body,
                returnType, container, request);
    }

    /** These are the rules by which Spring decides whether to stream values, or to collect them. */
    private Kind kind(@Nullable ResponseEntity<?> entity, MethodParameter returnType, NativeWebRequest request)
            throws HttpMediaTypeNotAcceptableException {
        Class<?> element = ResolvableType.forMethodParameter(entity != null ? returnType.nested() : returnType)
                .getGeneric()
                .toClass();
        Collection<MediaType> types = mediaTypes(entity, request);
        if (ServerSentEvent.class.isAssignableFrom(element)
                || types.stream().anyMatch(MediaType.TEXT_EVENT_STREAM::includes)) {
            return Kind.EVENTS;
        }
        return CharSequence.class.isAssignableFrom(element) || types.stream().anyMatch(WebMvcStreams::isJsonLines)
                ? Kind.OTHER_STREAM
                : Kind.WHOLE;
    }

    @SuppressWarnings("unchecked")
    private Collection<MediaType> mediaTypes(@Nullable ResponseEntity<?> entity, NativeWebRequest request)
            throws HttpMediaTypeNotAcceptableException {
        MediaType preset = entity == null ? null : entity.getHeaders().getContentType();
        if (preset != null) {
            return List.of(preset);
        }
        Object produced =
                request.getAttribute(HandlerMapping.PRODUCIBLE_MEDIA_TYPES_ATTRIBUTE, RequestAttributes.SCOPE_REQUEST);
        return produced instanceof Collection<?> types && !types.isEmpty() ? (Collection<MediaType>) types
                : beans.get().negotiation().resolveMediaTypes(request);
    }

    private static boolean isJsonLines(MediaType type) {
        return type.getSubtype().endsWith("x-ndjson") || type.getSubtype().equals("jsonl");
    }

    private Flux<?> body(Flux<?> flux, boolean events, HttpServletRequest request) {
        if (request.getMethod().equals("HEAD")) {
            return Flux.empty(); // the server drops this body, so no write would ever show that the client has left
        }
        EventStreams streams = beans.get().streams();
        return events && streams != null ? streams.body(flux) : flux;
    }

    private HandlerMethodReturnValueHandler springsHandler(CompletableFuture<?> mayWrite) {
        Beans found = beans.get();
        TaskExecutor writers = write -> {
            var _ = mayWrite.thenRunAsync(write, found.writers());
        };
        return new ResponseBodyEmitterReturnValueHandler(adapter.getMessageConverters(),
                adapter.getReactiveAdapterRegistry(), writers, found.negotiation(), found.views(), found.locales());
    }
}
