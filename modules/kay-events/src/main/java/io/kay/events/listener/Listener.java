package io.kay.events.listener;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Async;

import io.kay.events.EventId;
import io.kay.events.KayListener;
import io.kay.events.lane.BacklogLimit;
import io.kay.events.lane.Lanes;
import io.kay.events.route.Destination;
import io.kay.events.runtime.BeanMethod;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.Kind;
import io.kay.events.runtime.SetupException;
import io.kay.events.stored.StoredEvent;
import io.kay.internal.extension.Publisher;
import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.guard.UserCode;
import io.kay.internal.row.redact.HiddenValues;

/** One method with {@code @KayListener}. */
final class Listener implements Destination {

    private final BeanMethod<KayListener> method;
    private final EventsRuntime runtime;
    private final BacklogLimit limit;
    private final String name;
    private final boolean takesList;
    private final Class<?> takes;

    /** Refuses the start unless the method can be a listener. */
    Listener(BeanMethod<KayListener> method, EventsRuntime runtime, BacklogLimit limit) {
        this.limit = limit;
        this.method = method;
        this.runtime = runtime;
        this.name = method.checkedName(method.annotation().value());
        this.takesList = parameter(0).toClass() == List.class;
        this.takes = (takesList ? parameter(0).getGeneric() : parameter(0)).toClass();
        checkParameters();
        checkThatItsReturnEndsItsWork();
    }

    private ResolvableType parameter(int index) {
        return index < method.method().getParameterCount()
                ? ResolvableType.forMethodParameter(method.method(), index, method.type())
                : ResolvableType.NONE;
    }

    private void checkParameters() {
        int count = method.method().getParameterCount();
        ResolvableType second = parameter(1);
        boolean ids = takesList ? second.toClass() == List.class && second.getGeneric().toClass() == EventId.class
                : second.toClass() == EventId.class;
        if (count != 1 && !(count == 2 && ids)) {
            throw refusal("has parameters that kay cannot fill",
                    "Give it the parameters (E event), (E event, EventId id), "
                            + "(List<E> events) or (List<E> events, List<EventId> ids), where E is the type of its events.");
        }
        // Object or Serializable would bring it whatever is published later, tasks too.
        if (!(takes.isRecord() || takes.isInterface()) || takes.getName().startsWith("java.")) {
            throw refusal("takes " + parameter(0),
                    "Let it take a record, an interface of your own that several records implement, or a List of either.");
        }
    }

    private void checkThatItsReturnEndsItsWork() {
        Class<?> returned = method.method().getReturnType();
        if (returned != void.class) {
            throw refusal("returns " + returned.getSimpleName() + ", which nobody would read or wait for",
                    "Make it void, and let it wait for its work, as with join() or block(). For a result, use @KayTask.");
        }
        if (has(Async.class.getName())) {
            throw refusal("is @Async, so its events would count as delivered before it has run",
                    "Remove @Async. A listener has threads of its own, and may block.");
        }
    }

    /** Whether the method or its class has an annotation, which need not be on the class path. */
    boolean has(String annotation) {
        return Stream.of(method.method(), method.type())
                .anyMatch(element -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY)
                        .isPresent(annotation));
    }

    /** The problem is the predicate of a sentence about this listener. */
    SetupException refusal(String problem, String wayOut) {
        return new SetupException(description() + " " + problem + ".", wayOut);
    }

    String name() {
        return name;
    }

    BeanMethod<KayListener> method() {
        return method;
    }

    boolean takesList() {
        return takesList;
    }

    @Override
    public String description() {
        return "The listener \"" + name + "\" (" + method + ")";
    }

    @Override
    public Class<?> takes() {
        return takes;
    }

    @Override
    public void send(Object record, StoredEvent event, Publisher from) {
        limit.admit(name, event, from);
        Lanes.append(name, event, from);
    }

    /** Calls the method once. Unless it takes a list, there is one event. */
    void call(List<StoredEvent> stored) throws Exception {
        runtime.observer().observe(Kind.LISTENER, name, stored, () -> {
            List<Object> events = new ArrayList<>(stored.size());
            stored.forEach(event -> events.add(read(event)));
            Object first = takesList ? events : events.getFirst();
            if (method.method().getParameterCount() == 1) {
                return method.invoke(first);
            }
            List<EventId> ids = stored.stream().map(event -> new EventId(event.id())).toList();
            return method.invoke(first, takesList ? ids : ids.getFirst());
        });
    }

    /** Blanks the hidden values of some events in what was thrown after their call, as by a commit. */
    void blankHiddenIn(Throwable thrown, List<StoredEvent> stored) {
        HiddenValues hidden = new HiddenValues();
        for (StoredEvent event : stored) {
            if (runtime.json().find(event.type()).filter(HiddenComponents::mayHide).isPresent()) {
                hidden.addRecord(UserCode.call(() -> read(event)).value());
            }
        }
        hidden.blankIn(thrown);
    }

    private Object read(StoredEvent stored) {
        Object event = runtime.json().read(stored.type(), stored.json());
        if (!takes.isInstance(event)) {
            throw new IllegalArgumentException("In this version the listener takes " + takes.getName() + ", and not "
                    + stored.type() + ". Let it take an interface of both, or skip the event");
        }
        return event;
    }
}
