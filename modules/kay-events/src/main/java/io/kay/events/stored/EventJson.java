package io.kay.events.stored;

import java.time.DateTimeException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

import io.kay.LimitExceededException;
import io.kay.annotation.Formerly;
import io.kay.internal.extension.Publisher;
import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.row.KeyFormat;
import io.kay.internal.row.form.ValueType;

/**
 * Writes and reads the records that this module stores. It has a mapper of its own, so that no setting for the
 * application's HTTP changes what is stored. Any thread.
 *
 * <p>JSON 2 begins with a header: the {@linkplain StoredType types} of the components, and for an event a hash of its
 * publisher. JSON 1 has none. The header is a member of the object.
 *
 * <pre>
 * {"#2":"(LT)1x9k2 k3j9x0a7b","order":7,"zip":"01067"}
 * </pre>
 */
public final class EventJson {

    /** The most characters of one record's JSON. */
    public static final int MAX_CHARS = 65_536;

    /** In the place of the hash of a publisher that was not stored. */
    public static final long NO_PUBLISHER = -1;

    private static final String HEADER = "{\"#2\":\"";
    /** Nine digits in base 36. */
    private static final int PUBLISHER_BITS = 46;

    private final JsonMapper mapper;
    private final Map<String, Form> forms = new ConcurrentHashMap<>();

    private record Form(Class<?> type, String header, ValueType value) {}

    public EventJson() {
        // By default, Jackson would not read all numbers and keys that it writes.
        StreamReadConstraints limits =
                StreamReadConstraints.builder().maxNumberLength(MAX_CHARS).maxNameLength(MAX_CHARS).build();
        // An enum constant is stored as its name: no annotation or toString has a say.
        mapper = JsonMapper
                .builder(JsonFactory.builder()
                        .streamReadConstraints(limits)
                        .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
                        .build())
                .disable(MapperFeature.USE_ANNOTATIONS)
                .disable(EnumFeature.READ_ENUMS_USING_TO_STRING)
                .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .build();
        // Jackson's first use is slow, so it must not happen in a handler.
        var _ = mapper.writeValueAsString(List.of(0.0, Duration.ZERO));
    }

    /**
     * Prepares a class. That reads class files, and in a handler it would hold up all commits.
     *
     * @throws IllegalArgumentException if its instances could not be read as they were written; the message has the way out
     */
    public void register(Class<?> type) {
        forms.computeIfAbsent(type.getName(), _ -> {
            ValueType value = Storable.require(type);
            return new Form(type, HEADER + StoredType.describe(value) + " ", value);
        });
    }

    /**
     * The JSON of a record, in one line. Registers its class if necessary.
     *
     * @throws LimitExceededException if it has more than {@link #MAX_CHARS} characters
     */
    public String write(Object record) {
        return withHeader(record, "");
    }

    /** As {@link #write(Object)}, for an event. */
    public String write(Object record, Publisher from) {
        return withHeader(record, Long.toString(hash(from), Character.MAX_RADIX));
    }

    private String withHeader(Object record, String publisher) {
        String plain = writePlain(record);
        return formOf(record).header() + publisher + (plain.equals("{}") ? "\"" : "\",") + plain.substring(1);
    }

    /** What the events of one instance have in common. It is stored, so it never changes. */
    public static long hash(Publisher from) {
        return KeyFormat.mixed(from.identity()) >>> (Long.SIZE - PUBLISHER_BITS);
    }

    /** The {@link #hash} in the JSON of an event, or {@link #NO_PUBLISHER}. */
    static long publisher(String json) {
        int end = json.startsWith(HEADER) ? json.indexOf('"', HEADER.length()) : 0;
        int start = json.lastIndexOf(' ', end) + 1;
        return start == end ? NO_PUBLISHER : Long.parseLong(json, start, end, Character.MAX_RADIX);
    }

    private Form formOf(Object record) {
        Form form = forms.get(record.getClass().getName());
        if (form == null) {
            register(record.getClass());
            return formOf(record);
        }
        return form;
    }

    /** As {@link #write(Object)}, but as JSON 1, for a key: equal keys must have equal texts in all versions. */
    public String writePlain(Object record) {
        String json = JsonValues.text(mapper, record, formOf(record).value());
        if (json.length() > MAX_CHARS) {
            throw new LimitExceededException(record.getClass().getSimpleName() + " takes " + json.length()
                    + " characters as JSON, and at most " + MAX_CHARS + " are allowed; leave the large value out");
        }
        return json;
    }

    /** The registered class that has a name, or had it by {@link Formerly}. */
    public Optional<Class<?>> find(String type) {
        return form(type).map(Form::type);
    }

    private Optional<Form> form(String type) {
        Form current = forms.get(type);
        if (current != null) {
            return Optional.of(current);
        }
        List<Form> renamed = forms.values().stream().filter(form -> wasNamed(form.type(), type)).toList();
        return renamed.size() == 1 ? Optional.of(renamed.getFirst()) : Optional.empty();
    }

    private static boolean wasNamed(Class<?> type, String stored) {
        Formerly formerly = type.getAnnotation(Formerly.class);
        String dotted = "." + stored.replace('$', '.');
        return formerly != null
                && Arrays.stream(formerly.value()).anyMatch(name -> dotted.endsWith("." + name.replace('$', '.')));
    }

    /**
     * Reads what this or another version of the application has written.
     *
     * @throws IllegalArgumentException if no registered class has or had the name, or the JSON does not fit it
     */
    public Object read(String type, String json) {
        Form form = form(type).orElseThrow(() -> new IllegalArgumentException("This version has no class " + type
                + ". If it was renamed, annotate one record with @Formerly(\"" + type.replace('$', '.') + "\")"));
        int end = json.startsWith(HEADER) ? json.indexOf('"', HEADER.length()) : -1;
        if (end < 0 && json.startsWith("{\"#")) {
            throw new IllegalArgumentException("A newer version of kay has stored this " + type + "; run that version");
        }
        String plain = end < 0 ? json : "{" + json.substring(end + (json.startsWith(",", end + 1) ? 2 : 1));
        if (json.startsWith(form.header())) {
            try {
                return Objects.requireNonNull(JsonValues.parse(mapper.createParser(plain), form.value()));
            } catch (RuntimeException _) {
                // A box that has become a primitive has the same header. The upgrade mends that, or tells what is wrong.
            }
        }
        JsonParser parser;
        try {
            StoredType was = end < 0 ? StoredType.UNKNOWN : StoredType.parse(json.substring(HEADER.length(), end));
            parser = mapper.treeAsTokens(new JsonUpgrade(mapper).upgraded(plain, was, form.value()));
        } catch (JacksonException | DateTimeException e) { // the upgrade's own refusals quote no value
            throw misfit(form.type(), e);
        }
        try {
            return Objects.requireNonNull(JsonValues.parse(parser, form.value()));
        } catch (RuntimeException e) { // also from a constructor or a converter
            throw misfit(form.type(), e);
        }
    }

    private static IllegalArgumentException misfit(Class<?> type, RuntimeException cause) {
        String problem = "What was stored does not fit " + type.getSimpleName()
                + "; keep a version that can read it until none waits. ";
        // The cause may quote values.
        return HiddenComponents.mayHide(type)
                ? new IllegalArgumentException(problem + cause.getClass().getSimpleName()
                        + (cause instanceof JacksonException e && !e.getPath().isEmpty()
                                ? " at " + e.getPath().getFirst().getPropertyName()
                                : ""))
                : new IllegalArgumentException(problem + cause.getMessage(), cause);
    }
}
