package io.kay.events.stored;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;

import io.kay.LimitExceededException;
import io.kay.annotation.Formerly;
import io.kay.guard.HiddenComponents;

/**
 * Writes and reads the records that this module stores. It has a mapper of its own, so that no setting for the
 * application's HTTP changes what is stored. Any thread.
 */
public final class EventJson {

    /** The most characters of one record's JSON. */
    public static final int MAX_CHARS = 65_536;

    private final JsonMapper mapper;
    private final Map<String, Form> forms = new ConcurrentHashMap<>();

    private record Form(Class<?> type, ObjectWriter writer, ObjectReader reader) {}

    public EventJson() {
        // What is stored is the components, as in a message: no annotation, getter or toString has a say.
        mapper = JsonMapper.builder()
                .addModule(Addresses.module())
                .disable(MapperFeature.USE_ANNOTATIONS)
                .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
                .disable(EnumFeature.WRITE_ENUMS_USING_TO_STRING, EnumFeature.READ_ENUMS_USING_TO_STRING)
                .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                .build();
    }

    /**
     * Prepares a class. Jackson's first use of one is slow, and in a handler it would hold up all commits.
     *
     * @throws IllegalArgumentException if its instances could not be read as they were written; the message has the way out
     */
    public void register(Class<?> type) {
        forms.computeIfAbsent(type.getName(), _ -> {
            Storable.require(type);
            return new Form(type, mapper.writerFor(type), mapper.readerFor(type));
        });
    }

    /**
     * The JSON of a record, in one line. Registers its class if necessary.
     *
     * @throws LimitExceededException if it has more than {@link #MAX_CHARS} characters
     */
    public String write(Object record) {
        Form form = forms.get(record.getClass().getName());
        if (form == null) {
            register(record.getClass());
            return write(record);
        }
        String json = form.writer().writeValueAsString(record);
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
        try {
            return form.reader().readValue(json);
        } catch (JacksonException _) { // its components may have changed
            return readUpgraded(form, json);
        }
    }

    private Object readUpgraded(Form form, String json) {
        try {
            JsonNode stored = mapper.reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).readTree(json);
            return form.reader().readValue(JsonUpgrade.upgraded(stored, form.type()));
        } catch (JacksonException e) {
            String problem = "What was stored does not fit " + form.type().getSimpleName()
                    + "; keep a version that can read it until none waits. ";
            // Jackson quotes values, and the rest of a path may have the keys of a map.
            throw HiddenComponents.mayHide(form.type())
                    ? new IllegalArgumentException(problem + e.getClass().getSimpleName()
                            + (e.getPath().isEmpty() ? "" : " at " + e.getPath().getFirst().getPropertyName()))
                    : new IllegalArgumentException(problem + e.getMessage(), e);
        }
    }
}
