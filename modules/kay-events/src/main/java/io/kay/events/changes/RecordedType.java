package io.kay.events.changes;

import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.World;
import io.kay.events.history.Change;
import io.kay.events.history.ErasesHistory;
import io.kay.events.history.KeepArguments;
import io.kay.events.history.KeepHistory;
import io.kay.events.runtime.SetupException;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.extension.CallRecorder;
import io.kay.internal.extension.HandlerMethods;
import io.kay.internal.extension.KeyText;
import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StoredElements;
import io.kay.internal.row.redact.HiddenFields;
import io.kay.internal.row.redact.SqlValues;

/** Publishes the changes of one actor type with {@link KeepHistory}. Any thread. */
public final class RecordedType implements CallRecorder {

    /** Alarms move without a handler, and the others mean nothing outside the process. */
    private static final Set<FieldKind> UNRECORDED = Set.of(FieldKind.ALARM, FieldKind.ANSWER, FieldKind.EXTERNAL);
    private static final int LONGEST_NAME = 200;

    private final ActorTypeDefinition<?> type;
    private final Supplier<String> traceId;
    private final String version;
    private final List<Recorded> fields = new ArrayList<>();
    private final List<Recorded> key = new ArrayList<>();
    private final List<Handler> handlers = new ArrayList<>();

    /** A field by its number in the layout, with those of its flag and of the rest of its form, or else -1. */
    private record Recorded(int number, int flag, int rest, boolean isFlag, String name, HiddenFields hidden) {

        boolean isWritten(CallRecorder.Call call) {
            return call.isWritten(number) || (flag >= 0 && call.isWritten(flag)) || (rest >= 0 && call.isWritten(rest));
        }

        /** A flag stands for its value without the parts, which have entries of their own. */
        @Nullable
        Object shown(Object value) {
            return !isFlag || hidden.isWhole() ? hidden.mask(value) : Boolean.TRUE.equals(value) ? Map.of() : null;
        }

        /** Masks only those elements of a list or map that are read. */
        @Nullable
        Object shownLazily(Object value) {
            if (hidden.isWhole() || hidden.isEmpty()) {
                return shown(value);
            } else if (value instanceof Map<?, ?> map && map.size() > Differences.FEW_ELEMENTS) {
                Iterable<Object> masked = () -> map.entrySet().stream().map(this::masked).iterator();
                return StoredElements.asMap(masked, map.size());
            }
            if (!(value instanceof List<?> list)) {
                return shown(value);
            }
            return new AbstractList<Object>() {
                @Override
                public int size() { return list.size(); }

                @Override
                public Object get(int index) {
                    return ((List<?>) hidden.mask(list.subList(index, index + 1))).getFirst();
                }
            };
        }

        private Object masked(Map.Entry<?, ?> entry) {
            Object one = hidden.mask(Collections.singletonMap(entry.getKey(), entry.getValue()));
            return ((Map<?, ?>) one).entrySet().iterator().next();
        }
    }

    /** The codec is null unless the message has a request id that may be shown, and the arguments unless recorded. */
    private record Handler(String name, Change.Kind kind, @Nullable MessageCodec<Object> codec,
            @Nullable Arguments arguments) {}

    public RecordedType(ActorTypeDefinition<?> type, String version, Supplier<String> traceId) {
        this.version = storable(version);
        this.type = type;
        this.traceId = traceId;
        type.layout().fields().forEach(this::add);
        List<Method> erasing = HandlerMethods.with(ErasesHistory.class, type.type()).toList();
        erasing.forEach(this::requireHandler);
        type.handled().forEach(codec -> add(codec, erasing));
        type.alarms()
                .forEach(alarm -> handlers.add(new Handler("alarm " + alarm.name(), Change.Kind.CHANGED, null, null)));
    }

    public static boolean isRecorded(Class<?> type) {
        if (recordsArguments(type) && !type.isAnnotationPresent(KeepHistory.class)) {
            throw new IllegalStateException(
                    type.getSimpleName() + " has @KeepArguments, but no history; add @KeepHistory");
        }
        return type.isAnnotationPresent(KeepHistory.class);
    }

    private static boolean recordsArguments(Class<?> type) {
        return type.isAnnotationPresent(KeepArguments.class);
    }

    private void add(StateField field) {
        List<StateField> all = type.layout().fields();
        String name = field.isFlag() ? field.subject() : field.name();
        int number = all.indexOf(field);
        Recorded recorded = new Recorded(number,
                all.stream().map(StateField::offset).toList().indexOf(field.presentAt()),
                field.rest() == null ? -1 : number + 1, field.isFlag(), name, HiddenFields.of(type.type()).at(name));
        if (field.isFlag() ? !isToldByPart(field) : (!field.isHidden() && !UNRECORDED.contains(field.kind()))) {
            fields.add(recorded);
        }
        KeyDefinition declared = type.key();
        if (declared != null && (field.name() + ".").startsWith(declared.name() + ".")) {
            key.add(recorded);
        }
    }

    /** Whether some field that is shown is null exactly while the value of a flag is absent. */
    private boolean isToldByPart(StateField flag) {
        return type.layout()
                .fields()
                .stream()
                .anyMatch(part -> part.presentAt() == flag.offset() && !part.isHidden()
                        && !HiddenFields.of(type.type()).at(part.name()).isWhole());
    }

    private void requireHandler(Method method) {
        if (type.handled().stream().noneMatch(codec -> HandlerMethods.handles(method, codec.type()))) {
            throw new SetupException(
                    type.name() + "." + method.getName() + " has @ErasesHistory, but handles no message.",
                    "Annotate a public method or one with @Receive. An alarm can send its instance that message.");
        }
    }

    @SuppressWarnings("unchecked") // it gets only the messages of its handler
    private void add(MessageCodec<?> codec, List<Method> erasing) {
        boolean showsId = Stream.of(codec.type().getRecordComponents())
                .anyMatch(part -> part.getName().equals(codec.requestIdName()) && !HiddenComponents.isHidden(part));
        Change.Kind kind =
                erasing.stream().anyMatch(method -> HandlerMethods.handles(method, codec.type())) ? Change.Kind.ERASED
                        : codec.kind() == MessageCodec.Kind.SPAWNING ? Change.Kind.BORN : Change.Kind.CHANGED;
        // The arguments of an erasing call often name what is to be forgotten.
        boolean withArguments = recordsArguments(type.type()) && kind != Change.Kind.ERASED;
        handlers.add(new Handler(codec.type().getSimpleName(), kind, showsId ? (MessageCodec<Object>) codec : null,
                withArguments ? new Arguments(codec, HiddenFields.of(type.type())) : null));
    }

    @Override
    public @Nullable String note(int handler, Supplier<@Nullable Object> message) {
        Arguments arguments = handlers.get(handler).arguments;
        return arguments != null && arguments.areMutable() ? arguments.json(Objects.requireNonNull(message.get()))
                : null;
    }

    @Override
    public void returned(CallRecorder.Call call, World world) {
        Handler handler = handlers.get(call.handler());
        boolean begins = handler.kind != Change.Kind.CHANGED;
        Differences differences = new Differences();
        boolean getsRow = begins || call.dies() || (handler.arguments != null && handler.arguments.haveRequestId());
        for (Recorded field : fields) {
            if (begins && !field.hidden.isWhole()) {
                differences.addWhole(field.name, field.shownLazily(call.after(field.number)));
            } else if (call.dies() && !field.hidden.isWhole()) {
                Object last = field.shownLazily(call.after(field.number));
                differences.addLast(field.name,
                        field.isWritten(call) ? field.shownLazily(call.before(field.number)) : last, last);
            } else if (!begins && field.isWritten(call)) {
                CallRecorder.Part part = call.written(field.number);
                if (!Differences.areEqual(part.before(), part.after())) {
                    getsRow = true;
                    differences.add(field.name, field.shownLazily(part.before()), field.shownLazily(part.after()),
                            part.at());
                }
            }
        }
        if (getsRow) {
            String arguments = arguments(handler, call);
            String id = call.id().toString();
            world.publish(new Changed(type.name(),
                    key.isEmpty() ? id : nameOf(key.stream().map(part -> call.after(part.number)).toList()), id,
                    world.now(), call.dies() && !begins ? Change.Kind.DIED : handler.kind, handler.name,
                    requestId(handler, call), traceId.get(),
                    begins && call.dies() ? "" : differences.json(Differences.MAX_CHARS - arguments.length()), version,
                    arguments));
        }
    }

    private static String arguments(Handler handler, CallRecorder.Call call) {
        String noted = call.noted();
        return handler.arguments == null ? ""
                : noted != null ? noted : handler.arguments.json(Objects.requireNonNull(call.message()));
    }

    private static String requestId(Handler handler, CallRecorder.Call call) {
        return handler.codec == null ? ""
                : storable(handler.codec.requestId(Objects.requireNonNull(call.message())).toString());
    }

    /** A key as the table has it: its text, or a JSON array if it has several parts. */
    static String nameOf(List<?> parts) {
        return parts.size() == 1 ? storable(KeyText.of(parts.getFirst()))
                : storable(new SqlValues().json(
                        parts.stream().map(part -> part instanceof String text ? storable(text) : part).toList()));
    }

    /** A text that a column cannot hold gets a digest, so that it still differs from all others. */
    private static String storable(String text) {
        String kept = new SqlValues().text(text.substring(0, Math.min(text.length(), LONGEST_NAME)));
        if (kept.equals(text)) {
            return text;
        }
        ByteBuffer bytes = ByteBuffer.allocate(text.length() * Character.BYTES);
        bytes.asCharBuffer().put(text);
        return kept + "#" + UUID.nameUUIDFromBytes(bytes.array());
    }
}
