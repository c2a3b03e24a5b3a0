package io.kay.events.relay;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

import io.kay.Fate;
import io.kay.World;
import io.kay.events.history.ErasesHistory;
import io.kay.events.relay.Supervising.Content;
import io.kay.events.stored.EventJson;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.extension.HandlerMethods;
import io.kay.internal.guard.StoredName;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.redact.HiddenValues;
import io.kay.plain.AnswersLater;

/** Calls the methods of one plain actor class with the messages of its tasks, from within a running handler. Any thread. */
public final class Handlers {

    private static final ClassValue<Handlers> OF_CLASSES = new ClassValue<>() {
        @Override
        protected Handlers computeValue(Class<?> type) {
            return new Handlers(type);
        }
    };

    private final Class<?> type;
    private final EventJson json = new EventJson();
    /** By their present and former names. */
    private final Map<String, MessageCodec<?>> handled = new HashMap<>();
    private final Map<String, Handler> found = new ConcurrentHashMap<>();

    /** The accessors give the arguments of a recorded call. They are null if the method takes the message itself. */
    private record Handler(Class<?> message, Method method, @Nullable List<Method> accessors) {

        @Nullable
        Object[] arguments(Object record, World world) {
            return accessors == null ? Arrays.copyOf(new Object[] {record, world}, method.getParameterCount())
                    : accessors.stream().map(accessor -> ReflectionUtils.invokeMethod(accessor, record)).toArray();
        }
    }

    private Handlers(Class<?> type) {
        this.type = type;
        List<MessageCodec<?>> codecs = ActorTypeDefinitions.of(type).handled();
        codecs.forEach(codec -> codec.formerNames().forEach(former -> handled.put(former, codec)));
        codecs.forEach(codec -> handled.put(codec.name(), codec)); // a present name wins
    }

    public static Handlers of(Class<?> type) {
        return OF_CLASSES.get(type);
    }

    /**
     * Prepares the calls with a class of message.
     *
     * @throws IllegalArgumentException if a task cannot send it; the message has the way out
     */
    public void require(Class<?> message) {
        var _ = handler(StoredName.of(message));
    }

    Fate call(Object actor, Content content, World world) {
        Handler handler = handler(content.type());
        Object message = json.read(handler.message().getName(), content.json());
        try {
            Object result = ReflectionUtils.invokeMethod(handler.method(), actor, handler.arguments(message, world));
            return result instanceof Fate fate ? fate : Fate.LIVE;
        } catch (RuntimeException e) { // the engine sees only the JSON, so it cannot know these values
            HiddenValues hidden = new HiddenValues();
            hidden.addRecord(message);
            hidden.blankIn(e);
            throw e;
        }
    }

    private Handler handler(String name) {
        return found.computeIfAbsent(name, this::find);
    }

    private Handler find(String name) {
        MessageCodec<?> codec = handled.get(name);
        if (codec == null) {
            throw new IllegalArgumentException(type.getSimpleName() + " has no handler for " + name
                    + ", which its task has sent. If the method was renamed, annotate it with @Formerly");
        }
        Class<?> message = codec.type();
        boolean isCall = StoredName.isOfCall(message);
        Method method = onlyMethod(message, isCall);
        if (codec.requestIdName() != null || method.isAnnotationPresent(AnswersLater.class)
                || method.isAnnotationPresent(ErasesHistory.class)) {
            throw new IllegalArgumentException(type.getSimpleName() + "." + method.getName() + " cannot take a part or"
                    + " the result of a supervised task, as it has a request id, @AnswersLater or @ErasesHistory; let"
                    + " the task call a method without these");
        }
        json.register(message);
        return new Handler(message, accessible(method), !isCall ? null
                : Stream.of(message.getRecordComponents()).map(each -> accessible(each.getAccessor())).toList());
    }

    /** Class files do not show at run time which method has {@code @Receive}, so only one may fit. */
    private Method onlyMethod(Class<?> message, boolean isCall) {
        Map<String, Method> byName = new TreeMap<>();
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
            int modifiers = method.getModifiers();
            if (!Modifier.isStatic(modifiers) && HandlerMethods.handles(method, message)
                    && (isCall ? Modifier.isPublic(modifiers)
                            : !Modifier.isPrivate(modifiers) && takesOnly(method, message))) {
                byName.putIfAbsent(method.getName(), method);
            }
        }
        if (byName.size() != 1) {
            throw new IllegalArgumentException(type.getSimpleName() + " supervises tasks, so exactly one of its methods"
                    + " must take just " + message.getSimpleName() + ", but it has " + byName.keySet()
                    + "; keep one, and make the others private");
        }
        return byName.values().iterator().next();
    }

    private static boolean takesOnly(Method method, Class<?> message) {
        List<Class<?>> parameters = List.of(method.getParameterTypes());
        return parameters.equals(List.of(message)) || parameters.equals(List.of(message, World.class));
    }

    private static Method accessible(Method method) {
        ReflectionUtils.makeAccessible(method);
        return method;
    }
}
