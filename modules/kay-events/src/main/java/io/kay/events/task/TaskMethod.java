package io.kay.events.task;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;

import io.kay.Id;
import io.kay.Message;
import io.kay.events.EventId;
import io.kay.events.KayTask;
import io.kay.events.Task;
import io.kay.events.TaskFailed;
import io.kay.events.TaskPublisher;
import io.kay.events.attempt.Attributes;
import io.kay.events.attempt.Call;
import io.kay.events.attempt.Outcome;
import io.kay.events.attempt.Retries;
import io.kay.events.relay.Handlers;
import io.kay.events.relay.Start;
import io.kay.events.route.Destination;
import io.kay.events.runtime.BeanMethod;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.JobLog;
import io.kay.events.runtime.Kind;
import io.kay.events.runtime.Reasons;
import io.kay.events.runtime.SetupException;
import io.kay.events.stored.StoredEvent;
import io.kay.events.supervision.Progress;
import io.kay.events.supervision.TaskSupervisor;
import io.kay.events.task.Reporter.Origin;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.plain.PlainDefinition;
import io.kay.internal.extension.Publisher;

/** A method with {@link KayTask}. Any thread. */
final class TaskMethod implements Destination {

    private static final Set<List<Class<?>>> FURTHER_PARAMETERS =
            Set.of(List.of(), List.of(EventId.class), List.of(Progress.class), List.of(EventId.class, Progress.class));

    private final BeanMethod<KayTask> bean;
    private final JobLog log;
    private final EventsRuntime runtime;
    private final String name;
    private final List<Class<?>> parameters;
    /** The type argument of its {@link Progress}; null if it takes none. */
    private final @Nullable Class<?> reportsTo;
    private final List<Class<?>> results;
    private final Retries retries;
    private final int concurrency;
    private final Permits permits;
    private final TaskBacklog backlog;

    /** Refuses the start if the method or its annotation is wrong. */
    TaskMethod(BeanMethod<KayTask> bean, Environment environment, EventsRuntime runtime, JobLog log) {
        this.bean = bean;
        this.log = log;
        this.runtime = runtime;
        KayTask task = bean.annotation();
        Attributes attributes = new Attributes(bean, environment);
        name = bean.checkedName(task.name());
        attributes.requirePlainCall();
        parameters = List.of(bean.method().getParameterTypes());
        if (parameters.isEmpty() || !Task.class.isAssignableFrom(parameters.getFirst())
                || !FURTHER_PARAMETERS.contains(parameters.subList(1, parameters.size()))) {
            throw attributes.refusal("has the parameters " + parameters.stream().map(Class::getSimpleName).toList(),
                    "Take a record that implements Task, and after it an EventId if you need one, and then a Progress if it reports parts.");
        }
        reportsTo = parameters.getLast() != Progress.class ? null
                : ResolvableType.forMethodParameter(bean.method(), parameters.size() - 1).getGeneric().toClass();
        Class<?> returned = bean.method().getReturnType();
        results = returned == void.class ? List.of() : records(returned).toList();
        if (!results.stream()
                .allMatch(result -> (result.isRecord() || result == Message.class)
                        && Message.class.isAssignableFrom(result))) {
            throw attributes.refusal("returns " + returned.getSimpleName(),
                    "Return a record that is a Message for the publisher, a sealed interface of such records, or void.");
        }
        retries = attributes.retries(attributes.count("attempts", task.attempts(), task.attemptsString()),
                task.backoff(), task.multiplier(), task.maxBackoff(), task.timeout(), List.of(task.noRetryFor()));
        concurrency = attributes.count("concurrency", task.concurrency(), task.concurrencyString());
        permits = new Permits(runtime.host().concurrency().applyAsInt(concurrency));
        backlog = new TaskBacklog(name);
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isInterface() && type.isSealed()
                ? Arrays.stream(type.getPermittedSubclasses()).flatMap(TaskMethod::records)
                : Stream.of(type);
    }

    String name() {
        return name;
    }

    BeanMethod<KayTask> bean() {
        return bean;
    }

    Retries retries() {
        return retries;
    }

    int concurrency() {
        return concurrency;
    }

    Permits permits() {
        return permits;
    }

    TaskBacklog backlog() {
        return backlog;
    }

    boolean isVoid() {
        return results.isEmpty();
    }

    @Override
    public String description() {
        return "The task \"" + name + "\" (" + bean + ")";
    }

    @Override
    public Class<?> takes() {
        return parameters.getFirst();
    }

    @Override
    public void check(Class<?> publisher, Class<?> record) {
        List<Class<?>> handled =
                ActorTypeDefinitions.of(publisher).handled().stream().<Class<?>>map(codec -> codec.type()).toList();
        String publishes = publisher.getSimpleName() + " publishes the task " + record.getSimpleName();
        if (!handled.contains(TaskFailed.class)) {
            throw new SetupException(publishes + ", but would not learn that it has failed.", "Let "
                    + publisher.getSimpleName()
                    + " implement TaskPublisher, and add " + (isPlain(publisher) ? "public" : "@Receive")
                    + " void failed(TaskFailed failed).");
        }
        checkSupervision(publisher, publishes);
        for (Class<?> result : results) {
            // The call of a plain class's method has no class that a task could name.
            if (result == Message.class
                    ? !ResolvableType.forMethodReturnType(bean.method())
                            .getGeneric()
                            .toClass()
                            .isAssignableFrom(publisher)
                    : !handled.contains(result)) {
                throw new SetupException(
                        publishes + ", but does not handle " + result.getSimpleName() + ", which " + bean + " returns.",
                        "Return a Message<" + publisher.getSimpleName()
                                + ">, and add a @Receive handler for it. For several"
                                + " publishers, return the message of a trait that all of them have.");
            }
        }
    }

    private static boolean isPlain(Class<?> publisher) {
        return ActorTypeDefinitions.of(publisher) instanceof PlainDefinition;
    }

    private void checkSupervision(Class<?> publisher, String publishes) {
        String type = publisher.getSimpleName();
        boolean supervises = TaskSupervisor.class.isAssignableFrom(publisher);
        if (reportsTo != null && (reportsTo != publisher || !supervises)) {
            throw new SetupException(publishes + ", but cannot take the parts that " + bean + " reports.",
                    "Let " + type + " implement TaskSupervisor, and let the method take a Progress<" + type + ">.");
        }
        if (!supervises) {
            return;
        }
        if (!isPlain(publisher)) {
            throw new SetupException(type + " has accessors, so it cannot be a TaskSupervisor.",
                    "Make it a plain class with fields, or let it implement TaskPublisher.");
        }
        try {
            Stream.concat(Stream.of(TaskFailed.class), results.stream().filter(Class::isRecord)).forEach(outcome -> {
                Handlers.of(publisher).require(outcome);
                runtime.json().register(outcome);
            });
        } catch (IllegalArgumentException e) {
            throw new SetupException(publishes + ", but could not take its outcome.", e.getMessage() + ".");
        }
    }

    @Override
    public void send(Object record, StoredEvent event, Publisher from) {
        String reference = Objects.requireNonNull(((Task) record).reference(),
                () -> record.getClass().getSimpleName() + ".reference() has returned null; return an empty text");
        Id<TaskPublisher> publisher = new Id<>(from.id().bits());
        String line = event.line();
        from.throttle().enqueue(backlog, StoredEvent.bytesOf(line) + StoredEvent.bytesOf(reference));
        Start start = Start.running().orElse(null);
        if (start != null) {
            start.spawned(from.world().spawn(new OpenTask.BeginSupervised(name, line, reference, publisher)));
        } else if (reportsTo == null) {
            from.world().spawn(new OpenTask.Begin(name, line, reference, publisher));
        } else {
            throw new IllegalArgumentException(description() + " reports parts, so world.publish cannot begin it; use"
                    + " tasks(world).start");
        }
    }

    /** Makes one attempt for a task that has reserved a permit. It blocks. The origin of an ordinary task has no supervisor. */
    Outcome carryOut(Origin origin, StoredEvent event, Call call) {
        if (!permits.claim(origin.task())) {
            return Outcome.NOT_BEGUN;
        }
        try {
            return runtime.isRunning() ? readAndCall(origin, event, call) : Outcome.NOT_BEGUN;
        } finally {
            permits.release();
        }
    }

    private Outcome readAndCall(Origin origin, StoredEvent event, Call call) {
        Object record;
        try {
            record = takes().cast(runtime.json().read(event.type(), event.json()));
        } catch (RuntimeException e) {
            return new Outcome(Outcome.Ending.UNREADABLE, Reasons.of(e));
        }
        Object[] arguments = Arrays.copyOf(new Object[] {record, new EventId(event.id())}, parameters.size());
        if (reportsTo != null) {
            arguments[arguments.length - 1] =
                    origin.supervisor().isNone() ? dropping(event) : new Reporter<>(reportsTo, origin, call, runtime);
        }
        return call.make(retries, runtime::isRunning,
                () -> runtime.observer().observe(Kind.TASK, name, List.of(event), () -> invoke(arguments, call)));
    }

    /** For a task that a version of the application has published whose method took no {@link Progress}. */
    private Progress<Object> dropping(StoredEvent event) {
        log.warn(name, "The task \"" + name + "\" " + event.id()
                + " was published before its method reported parts, so they are dropped", null);
        return _ -> {};
    }

    private @Nullable Object invoke(Object[] arguments, Call call) throws Exception {
        try {
            return bean.invoke(arguments);
        } catch (Exception e) {
            if (call.isUnwanted()) { // it ends as it was told to, which meters and tests must not count as a failure
                return null;
            }
            throw e;
        } finally {
            if (arguments[arguments.length - 1] instanceof Reporter<?> reporter) {
                reporter.close();
            }
        }
    }
}
