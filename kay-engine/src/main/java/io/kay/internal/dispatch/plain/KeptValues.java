package io.kay.internal.dispatch.plain;

import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.annotation.Formerly;
import io.kay.internal.row.form.ConverterTrial;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueTexts;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;
import io.kay.upgrade.Backfill;

/**
 * Writes the answers and the content of lambdas' requests as text, since no codec is generated for them. An answer names
 * no class, and fields go by their names, so another build can read it. It is a stored format. Any thread.
 *
 * <pre>
 * value = "-" (null) | "=" text of a simple value | "[" part* (elements) | "{" part* (names or keys, and values)
 * part  = its length ":" its text
 * </pre>
 */
public final class KeptValues {

    /** The text of an absent value. */
    public static final String NULL = "-";

    private static final int MAX_DEPTH = 200;
    private static final ValueType ANY = new ValueType.Unsupported(Object.class, Object.class);

    private static final ClassValue<ValueType> TYPES = new ClassValue<>() {
        @Override
        protected ValueType computeValue(Class<?> type) {
            return ValueTypes.of(type);
        }
    };

    private static final Map<Class<?>, Function<String, Object>> PARSERS = Map.ofEntries(
            Map.entry(String.class, text -> text), Map.entry(Boolean.class, Boolean::valueOf),
            Map.entry(Character.class, text -> text.charAt(0)), Map.entry(Byte.class, Byte::valueOf),
            Map.entry(Short.class, Short::valueOf), Map.entry(Integer.class, Integer::valueOf),
            Map.entry(Long.class, Long::valueOf), Map.entry(Float.class, Float::valueOf),
            Map.entry(Double.class, Double::valueOf), Map.entry(BigDecimal.class, BigDecimal::new),
            Map.entry(Instant.class, Instant::parse), Map.entry(Duration.class, Duration::parse),
            Map.entry(LocalDate.class, LocalDate::parse), Map.entry(UUID.class, UUID::fromString),
            Map.entry(Id.class, text -> new Id<>(Long.parseLong(text))),
            Map.entry(byte[].class, text -> Base64.getDecoder().decode(text)));

    /** What a text is for. */
    private enum Purpose {
        ANSWER,
        /** Content, with all its parts under their present names. */
        CONTENT,
        /** Content as a version would write it that lacks the parts which have their {@link Backfill}. */
        BEFORE_ADDITIONS,
        /** The same, of a version from before each {@link Formerly}. */
        BEFORE_RENAMES
    }

    /** An argument of a parameter with a {@link Backfill}, as a part of some content. */
    public record Backfilled(@Nullable Object value, Backfill backfill) {}

    private final Purpose purpose;
    /** Whether equal values must give one text: 10.50 is then 10.5, and sets and maps have no order. */
    private final boolean byValue;
    private int depth;
    private boolean metRename;
    private boolean metRenamedClass;
    private boolean writesFormerClasses;

    private KeptValues(Purpose purpose) {
        this.purpose = purpose;
        this.byValue = purpose != Purpose.ANSWER;
    }

    public static ValueType typeOf(Class<?> type) {
        return TYPES.get(type);
    }

    /** Refuses a type whose values could not be read again. The subject begins the message. */
    public static void requireKeepable(ValueType type, String subject) {
        requireReadable(type, part -> subject + " has a " + part.getName()
                + ", which cannot be kept for a repeated request; return a record that declares the values");
    }

    /** The same, with the caller's message for the class of the part that is in the way. */
    public static void requireReadable(ValueType type, Function<Class<?>, String> refusal) {
        requireReadable(type, refusal, new HashSet<>());
    }

    private static void requireReadable(ValueType type, Function<Class<?>, String> refusal, Set<ValueType> seen) {
        Stream<ValueType> parts = switch (type) {
            case ValueType.Option option -> Stream.of(option.element());
            case ValueType.Converted converted -> Stream.of(converted.stored());
            case ValueType.Sequence sequence -> Stream.of(sequence.element());
            case ValueType.Mapping mapping -> Stream.of(mapping.key(), mapping.value());
            case ValueType.Composite composite -> composite.components().stream().map(ValueType.Component::type);
            case ValueType.Simple simple when simple.type() != KeyAddress.class && simple.type() != Answer.class ->
                Stream.empty();
            default -> throw new IllegalArgumentException(refusal.apply(type.type()));
        };
        parts.filter(seen::add).forEach(part -> requireReadable(part, refusal, seen));
    }

    public static String ofAnswer(ValueType type, @Nullable Object answer) {
        return new KeptValues(Purpose.ANSWER).write(type, boxed(type) == Void.class ? null : answer);
    }

    /** A text that is the same for equal content. It is only compared. */
    public static String ofContent(List<? extends @Nullable Object> content) {
        return new KeptValues(Purpose.CONTENT).write(ANY, content);
    }

    /**
     * The texts that earlier versions may have written for the same content. Arguments have no names, so only the last
     * ones count as added.
     */
    public static List<String> ofEarlierContent(List<? extends @Nullable Object> content) {
        int size = content.size();
        while (size > 0 && (content.get(size - 1) instanceof Backfilled last ? isDefault(last.value, last.backfill)
                : isDefault(content.get(size - 1), null))) {
            size--;
        }
        List<?> needed = content.subList(0, size);
        KeptValues first = new KeptValues(Purpose.BEFORE_ADDITIONS);
        List<String> texts = new ArrayList<>(List.of(first.write(ANY, needed)));
        if (first.metRename) {
            texts.add(new KeptValues(Purpose.BEFORE_RENAMES).write(ANY, needed));
        }
        if (first.metRenamedClass) { // it may have been renamed with its components, or after them
            for (Purpose purpose : List.of(Purpose.BEFORE_ADDITIONS, Purpose.BEFORE_RENAMES)) {
                KeptValues writer = new KeptValues(purpose);
                writer.writesFormerClasses = true;
                texts.add(writer.write(ANY, needed));
            }
        }
        return texts.stream().distinct().toList();
    }

    /** Whether a value is what a version without its parameter or component means. */
    private static boolean isDefault(@Nullable Object value, @Nullable Backfill backfill) {
        Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
        if (backfill == null || present == null) {
            return backfill == null && present == null;
        }
        try {
            return ofContent(List.of(present)).equals(ofContent(List.of(parse(actualType(present), backfill))));
        } catch (RuntimeException _) { // no value of this type has that text
            return false;
        }
    }

    private static Object parse(ValueType type, Backfill backfill) {
        return type instanceof ValueType.Converted converted && !converted.form().isOfJdk()
                ? converted.form().fromStored(parse(converted.stored(), backfill))
                : ValueTexts.parse(boxed(type), backfill.value());
    }

    private static List<String> formerNames(AnnotatedElement declaration) {
        Formerly formerly = declaration.getAnnotation(Formerly.class);
        return formerly == null ? List.of() : List.of(formerly.value());
    }

    private static List<String> formerNames(Enum<?> constant) {
        try {
            return formerNames(constant.getDeclaringClass().getField(constant.name()));
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("Each constant has a field", e);
        }
    }

    private String name(String present, List<String> former) {
        metRename |= !former.isEmpty();
        return purpose == Purpose.BEFORE_RENAMES && !former.isEmpty() ? former.getFirst() : present;
    }

    private String nameOf(Class<?> record) {
        List<String> former = formerNames(record);
        metRenamedClass |= !former.isEmpty();
        return writesFormerClasses && !former.isEmpty() ? former.getFirst().replaceFirst(".*[.$]", "")
                : record.getSimpleName();
    }

    private String component(ValueType.Composite whole, ValueType.Component component, @Nullable Object value) {
        String text = write(component.type(), value);
        return switch (purpose) {
            // A version from before a rename finds the value under the name that it knows.
            case ANSWER -> names(whole, component)
                    .map(name -> part(name) + part(text))
                    .collect(Collectors.joining());
            case CONTENT -> text.equals(NULL) ? "" : part(component.name()) + part(text);
            case BEFORE_ADDITIONS, BEFORE_RENAMES ->
                isDefault(value, component.field().getAnnotation(Backfill.class)) ? ""
                        : part(name(component.name(), formerNames(component.field()))) + part(text);
        };
    }

    private String write(ValueType type, @Nullable Object value) {
        if (value == null) {
            return NULL;
        } else if (value instanceof Backfilled argument) {
            return write(type, argument.value);
        } else if (++depth > MAX_DEPTH) {
            throw new IllegalArgumentException("A " + value.getClass().getSimpleName() + " in a request refers back"
                    + " to itself, or is nested too deeply; make the field that points back transient");
        }
        String text = switch (type) {
            // Two records of one interface may differ only in their classes.
            case ValueType.Unsupported _ -> (value instanceof Record ? nameOf(value.getClass()) : "")
                    + write(actualType(value), value);
            case ValueType.Simple _ -> "=" + simple(value);
            case ValueType.Option option -> write(option.element(), option.unwrap(value));
            case ValueType.Converted converted -> write(converted.stored(),
                    byValue ? ConverterTrial.toCompare(converted.form(), value, "a repeated request")
                            : converted.form().toStored(value));
            case ValueType.Sequence sequence -> join("[", value instanceof Set,
                    sequence.elements(value).stream().map(each -> part(write(sequence.element(), each))));
            case ValueType.Mapping map -> join("{", true, ((Map<?, ?>) value).entrySet()
                    .stream()
                    .map(each -> part(write(map.key(), each.getKey())) + part(write(map.value(), each.getValue()))));
            case ValueType.Composite composite -> join("{", true,
                    composite.components()
                            .stream()
                            .map(each -> component(composite, each, composite.get(value, each))));
        };
        depth--;
        return text;
    }

    private static ValueType actualType(Object value) {
        ValueType type = switch (value) {
            case Collection<?> _ -> new ValueType.Sequence(List.class, ANY);
            case Map<?, ?> _ -> new ValueType.Mapping(Map.class, ANY, ANY);
            case Optional<?> _ -> new ValueType.Option(Optional.class, ANY);
            case Enum<?> constant -> typeOf(constant.getDeclaringClass());
            default -> typeOf(Form.ofJdkValue(value).<Class<?>>map(Form::type).orElse(value.getClass()));
        };
        if (type instanceof ValueType.Unsupported) {
            throw new IllegalArgumentException("A " + value.getClass().getName() + " cannot be compared with that of"
                    + " a repeated request; pass texts, numbers, records and collections of them");
        }
        return type;
    }

    private String simple(Object value) {
        return switch (value) {
            case byte[] bytes -> Base64.getEncoder().encodeToString(bytes);
            case Id<?> id -> Long.toString(id.bits());
            case BigDecimal number when byValue -> number.stripTrailingZeros().toString();
            case Number number when byValue && number.doubleValue() == 0 -> "0";
            case Enum<?> constant -> purpose == Purpose.ANSWER || purpose == Purpose.CONTENT ? constant.name()
                    : name(constant.name(), formerNames(constant));
            default -> value.toString();
        };
    }

    private String join(String mark, boolean unordered, Stream<String> parts) {
        return (byValue && unordered ? parts.sorted() : parts).collect(Collectors.joining("", mark, ""));
    }

    private static String part(String text) {
        return text.length() + ":" + text;
    }

    /**
     * Reads what {@link #ofAnswer} has written. The text does not tell its type, so each value must be one that would
     * be written in the same way again. Throws a runtime exception if the text does not fit the type.
     */
    public static @Nullable Object read(ValueType type, String text) {
        if (boxed(type) == Void.class || (text.equals(NULL) && !type.type().isPrimitive())) {
            return type instanceof ValueType.Option option ? option.wrap(null) : null;
        }
        return switch (type) {
            case ValueType.Option option -> option.wrap(read(option.element(), text));
            case ValueType.Converted(var _, Form form, ValueType as) -> {
                Object stored = Objects.requireNonNull(read(as, text));
                Object value = form.fromStored(stored);
                require(!form.isOfJdk() || form.toStored(value).equals(stored)); // a YearMonth would lose the day
                yield value;
            }
            case ValueType.Sequence sequence ->
                sequence.create(elements(text).stream().map(each -> read(sequence.element(), each)).toList());
            case ValueType.Mapping mapping -> {
                Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
                Map<String, String> entries = pairs(text);
                entries.forEach((key, value) -> map.put(read(mapping.key(), key), read(mapping.value(), value)));
                require(map.size() == entries.size());
                yield map;
            }
            case ValueType.Composite composite -> {
                Map<String, String> fields = pairs(text);
                require(fields.keySet().stream().noneMatch(name -> name.startsWith("="))); // those are keys of a map
                yield composite
                        .create(composite.components().stream().map(each -> read(composite, each, fields)).toList());
            }
            default -> type.type().isEnum() ? constant(type.type(), after("=", text)) : exact(type, after("=", text));
        };
    }

    /** The JDK's parsers read 01067 as 1067, any word as false, and a long as the nearest double. */
    private static Object exact(ValueType type, String text) {
        Object value = Objects.requireNonNull(PARSERS.get(boxed(type))).apply(text);
        require(new KeptValues(Purpose.ANSWER).simple(value).equals(text) || ((value instanceof Double
                || value instanceof Float) && new BigDecimal(((Number) value).doubleValue()).toString().equals(text)));
        return value;
    }

    /** A field that the writing build did not have must have a {@link Backfill}, or be one that may be absent. */
    private static @Nullable Object read(ValueType.Composite whole, ValueType.Component field,
            Map<String, String> fields) {
        String text = names(whole, field).map(fields::get).filter(Objects::nonNull).findFirst().orElse(null);
        Backfill backfill = field.field().getAnnotation(Backfill.class);
        if (text != null) {
            return read(field.type(), text);
        }
        Object value = backfill == null ? null : parse(field.type().present(), backfill);
        return field.type() instanceof ValueType.Option option ? option.wrap(value)
                : Objects.requireNonNull(value, field.name());
    }

    /** The name of a component, and then those of its former names that no other one has now. */
    private static Stream<String> names(ValueType.Composite whole, ValueType.Component component) {
        return Stream.concat(Stream.of(component.name()), formerNames(component.field()).stream()
                .filter(former -> whole.components().stream().noneMatch(other -> other.name().equals(former))));
    }

    private static Object constant(Class<?> type, String name) {
        List<Enum<?>> all = List.of((Enum<?>[]) type.getEnumConstants());
        return Stream.concat(all.stream().filter(each -> each.name().equals(name)),
                all.stream().filter(each -> formerNames(each).contains(name))).findFirst().orElseThrow();
    }

    private static Class<?> boxed(ValueType type) {
        return MethodType.methodType(type.type()).wrap().returnType();
    }

    private static String after(String mark, String text) {
        require(text.startsWith(mark));
        return text.substring(1);
    }

    private static void require(boolean fits) {
        if (!fits) {
            throw new IllegalArgumentException("The kept value is of another kind");
        }
    }

    /** The texts of the elements of a list, set or array. */
    public static List<String> elements(String text) {
        return parts(after("[", text));
    }

    /** The texts of the components of a record by name, or of the entries of a map. */
    public static Map<String, String> pairs(String text) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (Iterator<String> parts = parts(after("{", text)).iterator(); parts.hasNext();) {
            pairs.put(parts.next(), parts.next());
        }
        return pairs;
    }

    private static List<String> parts(String text) {
        List<String> parts = new ArrayList<>();
        for (int end = 0; end < text.length();) {
            int colon = text.indexOf(':', end);
            end = colon + 1 + Integer.parseInt(text.substring(end, colon));
            parts.add(text.substring(colon + 1, end));
        }
        return parts;
    }
}
