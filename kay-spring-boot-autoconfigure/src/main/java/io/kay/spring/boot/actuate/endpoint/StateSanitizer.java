package io.kay.spring.boot.actuate.endpoint;

import java.lang.reflect.Array;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;

import io.kay.Actors;
import io.kay.Answer;
import io.kay.Excerpt;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.Instance;
import io.kay.Panic;
import io.kay.RefusedException;
import io.kay.inspect.FieldChange;
import io.kay.inspect.FieldStatistics;
import io.kay.inspect.PartitionQueues;
import io.kay.inspect.QueueView;
import io.kay.inspect.SentMessage;
import io.kay.inspect.WatchedMessage;
import io.kay.internal.guard.StoredName;
import io.kay.internal.guard.Text;
import io.kay.internal.guard.Thrown;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.schema.DeepValues;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueTexts;
import io.kay.internal.row.redact.HiddenFields;
import io.kay.internal.row.redact.ShownRecord;
import io.kay.query.Summary;

/**
 * Creates the descriptors that contain an application's data. Each value is sanitized under a key made of type and
 * accessors, such as {@code Car.owner.password}. What is {@link io.kay.hidden.Hidden} is masked first, so no function
 * sees it.
 */
final class StateSanitizer {

    /** Jackson reads and writes 500 levels. What lies deeper than this within a value is shown as one text. */
    private static final int MAX_LEVELS = 400;
    /** An overflow within a sanitizing function would pass for its failure, so the large stack comes before one. */
    private static final int LEVELS_ON_OWN_STACK = 100;

    private final Sanitizer sanitizer;
    /** Whether a function has thrown. Set by the thread of any request. */
    private final AtomicBoolean failed;
    private final boolean hasFunctions;
    private final boolean shortens;
    private final HiddenKeys hidden;

    StateSanitizer(Iterable<SanitizingFunction> functions) {
        this(functions, List::of);
    }

    /** The types are asked for when the first value is shown. */
    StateSanitizer(Iterable<SanitizingFunction> functions, Supplier<? extends Collection<Actors<?>>> types) {
        this(new Sanitizer(functions), new AtomicBoolean(), functions.iterator().hasNext(), true,
                new HiddenKeys(types));
    }

    private StateSanitizer(Sanitizer sanitizer, AtomicBoolean failed, boolean hasFunctions, boolean shortens,
            HiddenKeys hidden) {
        this.sanitizer = sanitizer;
        this.failed = failed;
        this.hasFunctions = hasFunctions;
        this.shortens = shortens;
        this.hidden = hidden;
    }

    /** The same, but it shows large values whole. */
    StateSanitizer whole() {
        return new StateSanitizer(sanitizer, failed, hasFunctions, false, hidden);
    }

    boolean hasFunctions() {
        return hasFunctions;
    }

    /** Whether a field, such as {@code Car.owner}, is hidden wholly or in part. */
    boolean isHidden(String key) {
        return !hidden.at(key).isEmpty();
    }

    /** Whether a value, or any part of it, is hidden or changed by a function. */
    boolean changes(String key, @Nullable Object value) {
        return isHidden(key) || (hasFunctions && !Objects.equals(sanitize(key, value, true),
                new StateSanitizer(new Sanitizer(), failed, false, shortens, hidden).sanitize(key, value, true)));
    }

    InstanceDescriptor describe(String type, Instance<?> instance, boolean showValues) {
        return new InstanceDescriptor(instance.id().toString(), sanitize(type, instance.state(), showValues));
    }

    /** A name that the application chose may contain a key; a generated one does not. */
    @Nullable
    Object timerName(String name, boolean showValues) {
        return name.startsWith("#") ? name : sanitized("timer.name", name, showValues);
    }

    PanicDescriptor describe(Panic panic, boolean showValues) {
        Thrown thrown = Thrown.of(panic.cause());
        return new PanicDescriptor(panic.number(), panic.time(), panic.scope().name(), panic.type(),
                panic.id().toString(), sanitize(panic.type() + ".panic.message", Text.of(panic.message()), showValues),
                thrown.className(), exceptionMessage(panic.type(), thrown.message(), showValues), panic.partition(),
                panic.turn(), panic.worker());
    }

    PanicEvidenceDescriptor evidence(Panic panic, List<String> actions, boolean showValues) {
        return new PanicEvidenceDescriptor(describe(panic, showValues),
                sanitize(panic.type(), panic.before(), showValues), sanitize(panic.type(), panic.after(), showValues),
                lines(Thrown.of(panic.cause())),
                Thrown.causesOf(panic.cause())
                        .stream()
                        .map(Thrown::of)
                        .map(cause -> new CauseDescriptor(cause.className(),
                                exceptionMessage(panic.type(), cause.message(), showValues), lines(cause)))
                        .toList(),
                actions);
    }

    private static List<String> lines(Thrown thrown) {
        return thrown.frames().stream().map(StackTraceElement::toString).toList();
    }

    /** The text of an exception of a handler, or of one of its causes. */
    @Nullable
    Object exceptionMessage(String type, @Nullable String text, boolean showValues) {
        return sanitize(type + ".panic.exceptionMessage", text, showValues);
    }

    /** One field of an instance. A masked one does not tell whether it is null. */
    @Nullable
    Object field(String type, String name, @Nullable Object value, boolean showValues) {
        return part(type + "." + name, value, showValues, 1);
    }

    StatisticsDescriptor describe(FieldStatistics found, @Nullable Summary<Object, Object> exact, boolean showValues) {
        String key = found.type() + "." + found.field();
        boolean masked = hides(key, found.min(), showValues) || hides(key, found.max(), showValues)
                || (exact != null && (hides(key, exact.min(), showValues) || hides(key, exact.max(), showValues)));
        return new StatisticsDescriptor(found.type(), found.field(), found.count(), found.notNumbers(),
                number(key, exact == null ? found.min() : exact.min(), showValues),
                number(key, exact == null ? found.max() : exact.max(), showValues),
                number(key, exact == null ? found.mean() : exact.mean(), showValues),
                masked ? List.of()
                        : found.histogram()
                                .stream()
                                .map(bucket -> new StatisticsDescriptor.Bucket(bucket.from(), bucket.to(),
                                        bucket.count()))
                                .toList());
    }

    private @Nullable Object number(String key, @Nullable Object value, boolean showValues) {
        return value == null || value.equals(Double.NaN) ? null : sanitize(key, value, showValues);
    }

    /** Whether sanitizing changes the value of a field of an instance. */
    boolean hides(String type, String field, Instance<?> instance, boolean showValues) {
        Object value = instance.state();
        for (String name : field.split("\\.", -1)) {
            value = value instanceof Map<?, ?> components ? components.get(name) : null;
        }
        return hides(type + "." + field, value, showValues);
    }

    boolean hides(String key, @Nullable Object value, boolean showValues) {
        return !Objects.equals(value, sanitize(key, value, showValues));
    }

    QueuesDescriptor describe(PartitionQueues queues, boolean showValues) {
        return new QueuesDescriptor(queues.type(), queues.partition(),
                describe(queues.type(), queues.user(), showValues),
                describe(queues.type(), queues.essential(), showValues));
    }

    private QueuesDescriptor.Queue describe(String type, QueueView queue, boolean showValues) {
        return new QueuesDescriptor.Queue(queue.messages(), queue.bytes(), queue.oldest().toMillis(),
                queue.types()
                        .stream()
                        .map(count -> new QueuesDescriptor.Count(count.kind().name(), present(count.type()),
                                count.messages(), count.bytes()))
                        .toList(),
                queue.setAside(), queue.notCounted(),
                queue.first()
                        .stream()
                        .map(message -> new QueuesDescriptor.Message(message.kind().name(), present(message.type()),
                                message.recipient().isNone() ? null : message.recipient().toString(),
                                message.key() == null ? null : sanitize(type + ".key", message.key(), showValues),
                                message(type, message.message(), showValues),
                                notShown(type, message, showValues)))
                        .toList());
    }

    /** The reason is sanitized if the user's class threw, as it may quote values. kay's own text is not. */
    private @Nullable Object notShown(String type, QueueView.QueuedMessage message, boolean showValues) {
        return switch (message.notShown()) {
            case null -> null;
            case InspectionException tooLarge -> tooLarge.getMessage();
            case Throwable thrown -> sanitize(type + "." + message.type() + ".notShown",
                    "cannot be decoded: " + (hidden.isInMessage(type, message.type()) ? thrown.getClass().getName()
                            : thrown),
                    showValues);
        };
    }

    private static @Nullable String present(String text) {
        return text.isEmpty() ? null : text;
    }

    WatchDescriptor.Message describe(String type, WatchedMessage seen, boolean showValues) {
        String words = seen.message() instanceof String text ? text : null; // kay's own, without values
        return new WatchDescriptor.Message(seen.number(), seen.at().toNanos() / 1e6,
                words == null ? StoredName.of(seen.message().getClass()) : words,
                words == null ? message(type, seen.message(), showValues) : null, outcome(seen),
                seen.thrown() == null || seen.rolledBack() ? null : seen.thrown().getClass().getName(),
                describe(type, seen.changes(), showValues), seen.sender(), sent(type, seen, showValues),
                seen.sentCount(), describe(type, seen.undone(), showValues));
    }

    private List<WatchDescriptor.Message.Change> describe(String type, List<FieldChange> changes, boolean showValues) {
        return changes.stream()
                .map(change -> new WatchDescriptor.Message.Change(change.field(),
                        field(type, change.field(), change.before(), showValues),
                        field(type, change.field(), change.after(), showValues)))
                .toList();
    }

    private static String outcome(WatchedMessage seen) {
        if (seen.rolledBack()) {
            return "ROLLED_BACK";
        }
        return seen.refusal() == null ? seen.outcome().name() : "REFUSED";
    }

    /** The text of a refusal may quote its components, so it is masked if one of them is. */
    private List<WatchDescriptor.Message.Sent> sent(String type, WatchedMessage seen, boolean showValues) {
        List<WatchDescriptor.Message.Sent> all = new ArrayList<>();
        seen.sent().forEach(sent -> all.add(describe(type, sent, showValues)));
        if (seen.refusal() != null && seen.thrown() instanceof RefusedException refused) {
            Record reason = refused.reason();
            Class<?> kind = reason == null ? refused.getClass() : reason.getClass();
            Object text = reason != null && changes(type + "." + kind.getSimpleName(), reason)
                    ? SanitizableData.SANITIZED_VALUE
                    : sanitize(type + ".panic.exceptionMessage", seen.refusal(), showValues);
            all.add(new WatchDescriptor.Message.Sent("REFUSAL", kind.getName(), seen.sender(), null, text));
        }
        return all;
    }

    /** Values have the keys that they have in the recipient's queue; without its type, no function could know them. */
    private WatchDescriptor.Message.Sent describe(String sender, SentMessage sent, boolean showValues) {
        String type = sent.to().type();
        return new WatchDescriptor.Message.Sent(sent.kind().name(), sent.type(), sent.to(),
                sent.recipient().isNone() ? null : sanitize(sender + ".recipient", sent.recipient(), showValues),
                type == null ? null : message(type, sent.message(), showValues));
    }

    /** A message, its values sanitized under keys such as {@code Car.Enter.position}. */
    @Nullable
    Object message(String type, @Nullable Object message, boolean showValues) {
        return message == null ? null : sanitize(type + "." + message.getClass().getSimpleName(), message, showValues);
    }

    private Map<String, @Nullable Object> sanitize(String key, Map<?, ?> values, boolean showValues) {
        return members(key, values, showValues, 0);
    }

    private Map<String, @Nullable Object> members(String key, Map<?, ?> values, boolean showValues, int level) {
        Map<String, @Nullable Object> sanitized = new LinkedHashMap<>();
        for (Map.Entry<?, ?> entry : values.entrySet()) {
            sanitized.put(entry.getKey().toString(),
                    part(key + "." + entry.getKey(), entry.getValue(), showValues, level + 1));
        }
        return sanitized;
    }

    private List<@Nullable Object> elements(String key, List<?> values, boolean showValues, int level) {
        List<@Nullable Object> sanitized = new ArrayList<>();
        for (Object element : values) {
            sanitized.add(part(key, element, showValues, level + 1));
        }
        return sanitized;
    }

    /**
     * A field, a component or an element. Spring passes null by all functions, which would tell that a masked value is
     * absent, so they are asked about an empty text in its place. If no values are shown, a record or a list is masked
     * as a whole, as its shape would tell the same.
     */
    private @Nullable Object part(String key, @Nullable Object value, boolean showValues, int level) {
        if (!showValues) {
            return SanitizableData.SANITIZED_VALUE;
        }
        if (value == null) {
            UserCode.Outcome<Object> asked =
                    UserCode.call(() -> sanitizer.sanitize(new SanitizableData(null, key, ""), showValues));
            if (SanitizableData.SANITIZED_VALUE.equals(asked.value())) {
                return SanitizableData.SANITIZED_VALUE;
            }
        }
        Object shown = level == LEVELS_ON_OWN_STACK
                ? DeepValues.<@Nullable Object>unlimited(() -> sanitize(key, value, showValues, level))
                : sanitize(key, value, showValues, level);
        return level == MAX_LEVELS && (shown instanceof Map || shown instanceof List) ? shown.toString() : shown;
    }

    @Nullable
    Object sanitize(String key, @Nullable Object value, boolean showValues) {
        return sanitize(key, value, showValues, 0);
    }

    private @Nullable Object sanitize(String key, @Nullable Object value, boolean showValues, int level) {
        HiddenFields parts = hidden.at(key);
        if (parts.isWhole()) {
            return SanitizableData.SANITIZED_VALUE;
        }
        Object visible = value == null ? null : parts.mask(value);
        return switch (shortens ? excerpt(visible) : visible) {
            case Excerpt beginning -> beginning(key, beginning, showValues, level);
            case Map<?, ?> entries when hidesKeys(key, entries, showValues) -> SanitizableData.SANITIZED_VALUE;
            case Map<?, ?> nested -> members(key, nested, showValues, level);
            case List<?> elements -> elements(key, elements, showValues, level);
            case Id<?> id -> sanitized(key, id.toString(), showValues);
            case Answer<?> handle -> sanitized(key, handle.toString(), showValues);
            case Record components -> sanitizeRecord(key, MessageComponents.of(components), showValues, level);
            case TemporalAccessor time when Form.ofJdk(time.getClass()).isPresent() -> {
                Object shown = sanitized(key, time, showValues);
                yield time.equals(shown) ? ValueTexts.of(time) : shown; // Jackson would leave out a zone
            }
            case null, default -> sanitized(key, visible, showValues);
        };
    }

    /** Unlike the names in a record, the keys of a map are the application's data. */
    private boolean hidesKeys(String key, Map<?, ?> entries, boolean showValues) {
        boolean isMap = entries instanceof SortedMap || entries instanceof ShownRecord.Entries;
        return entries.keySet()
                .stream()
                .anyMatch(name -> (isMap || !(name instanceof String))
                        && !name.equals(sanitized(key, name, showValues)));
    }

    /** If a function throws, the value is masked, as it may be confidential. */
    private @Nullable Object sanitized(String key, @Nullable Object value, boolean showValues) {
        UserCode.Outcome<Object> sanitized =
                UserCode.call(() -> sanitizer.sanitize(new SanitizableData(null, key, value), showValues));
        if (sanitized.failure() == null) {
            return sanitized.value();
        }
        if (failed.compareAndSet(false, true)) { // report once, not for each value of each instance
            UserCode.report("SanitizingFunction.apply", SanitizingFunction.class, sanitized.failure());
        }
        return SanitizableData.SANITIZED_VALUE;
    }

    /** The excerpt shown of a value that is too large, with its extent. */
    private Map<String, @Nullable Object> beginning(String key, Excerpt excerpt, boolean showValues, int level) {
        Map<String, @Nullable Object> shown = new LinkedHashMap<>();
        shown.put("first", sanitize(key, excerpt.first(), showValues, level));
        shown.put("shown", excerpt.extent());
        return shown;
    }

    /** The value, or its beginning if it is too large to be shown. */
    private static @Nullable Object excerpt(@Nullable Object value) {
        return switch (value) {
            case String text when text.length() > Excerpt.MAX_LENGTH ->
                new Excerpt(text.substring(0, Excerpt.MAX_LENGTH), Excerpt.MAX_LENGTH, text.length());
            case List<?> list when list.size() > Excerpt.MAX_ELEMENTS ->
                new Excerpt(list.subList(0, Excerpt.MAX_ELEMENTS), Excerpt.MAX_ELEMENTS, list.size());
            case null -> null;
            case Object array when array.getClass().isArray() && Array.getLength(array) > Excerpt.MAX_ELEMENTS ->
                new Excerpt(IntStream.range(0, Excerpt.MAX_ELEMENTS).mapToObj(i -> Array.get(array, i)).toList(),
                        Excerpt.MAX_ELEMENTS, Array.getLength(array));
            default -> value;
        };
    }

    private @Nullable Object sanitizeRecord(String key, Object components, boolean showValues, int level) {
        return components instanceof Map<?, ?> map ? members(key, map, showValues, level)
                : sanitize(key, components, showValues, level);
    }
}
