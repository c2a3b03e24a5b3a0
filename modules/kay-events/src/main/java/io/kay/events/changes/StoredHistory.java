package io.kay.events.changes;

import java.lang.IllegalArgumentException;
import java.util.List;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.events.history.Change;
import io.kay.events.history.History;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.spring.boot.actuate.repair.Timelines;

/** Finds the rows of an instance for Java and for the endpoint. */
record StoredHistory(HistoryTable table, Eraser eraser) implements History, Timelines {

    @Override
    public List<Change> before(long number, Class<?> type, Object instance, int limit) {
        return calls(number, type, instance, limit).stream().map(History.Call::change).toList();
    }

    @Override
    public List<History.Call> calls(long number, Class<?> type, Object instance, int limit) {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("limit is " + limit + "; use 1 to " + MAX_LIMIT);
        }
        ActorTypeDefinition<?> definition = recorded(type);
        return nameOf(definition, instance).map(name -> table.read(definition.name(), name, number, limit))
                .orElse(List.of());
    }

    @Override
    public int erase(Class<?> type, Object instance) {
        ActorTypeDefinition<?> definition = recorded(type);
        return eraser.erase(definition, instance, () -> nameOf(definition, instance));
    }

    private ActorTypeDefinition<?> recorded(Class<?> type) {
        if (!isKept(type)) {
            throw new IllegalArgumentException(type.getSimpleName() + " has no history; annotate it with @KeepHistory");
        }
        return ActorTypeDefinitions.of(type);
    }

    private Optional<String> nameOf(ActorTypeDefinition<?> type, Object instance) {
        KeyDefinition key = type.key();
        return switch (instance) {
            case Id<?> id -> table.instanceWith(type.name(), id);
            case KeyAddress<?> address -> nameOf(type, address.key());
            case Object value when key != null && key.type().isInstance(value) ->
                Optional.of(RecordedType.nameOf(List.of(key.parts(value))));
            default -> throw new IllegalArgumentException(
                    "A " + instance.getClass().getSimpleName() + " names no " + type.name() + "; give its Id"
                            + (key == null ? "" : ", or its key as a " + key.type().getSimpleName()));
        };
    }

    @Override
    public boolean isKept(Class<?> type) {
        return RecordedType.isRecorded(type);
    }

    @Override
    public List<Timelines.Entry> read(Class<?> type, Object instance, long before, int limit, Timelines.Mask mask) {
        return calls(before, type, instance, limit).stream().map(call -> shown(call, mask)).toList();
    }

    private static Timelines.Entry shown(History.Call call, Timelines.Mask mask) {
        Change change = call.change();
        return new Timelines.Entry(change.number(), change.time(), change.id().toString(), change.kind().name(),
                change.message(), mask.apply("history.requestId", change.requestId()), change.traceId(),
                change.fields().entrySet().stream().map(one -> shown(one.getKey(), one.getValue(), mask)).toList(),
                change.operators()
                        .stream()
                        .map(one -> new Timelines.Operator(mask.apply("history.user", one.user()),
                                mask.apply("history.reason", one.reason())))
                        .toList(),
                call.version(), arguments(call, mask));
    }

    /** They are masked under the keys that they have in a queue, such as {@code Wallet.Deposit.cents}. */
    private static @Nullable List<Timelines.Argument> arguments(History.Call call, Timelines.Mask mask) {
        return call.arguments() == null ? null
                : call.arguments()
                        .entrySet()
                        .stream()
                        .map(one -> new Timelines.Argument(one.getKey(),
                                mask.apply(call.change().message() + "." + one.getKey(), one.getValue())))
                        .toList();
    }

    private static Timelines.Difference shown(String field, Change.Difference difference, Timelines.Mask mask) {
        return new Timelines.Difference(field, mask.apply(field, difference.before()),
                mask.apply(field, difference.after()), difference.at());
    }
}
