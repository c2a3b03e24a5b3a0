package io.kay.internal.query.remote;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.kay.InspectionException;
import io.kay.internal.message.schema.FieldForms;
import io.kay.internal.query.pass.DomainRows;
import io.kay.internal.query.pass.TypeVersion;
import io.kay.internal.query.pass.TypeVersion.Column;
import io.kay.internal.query.result.ValueReader;
import io.kay.internal.row.StateField;
import io.kay.internal.storage.migration.FieldHints;
import io.kay.query.FieldPath;
import io.kay.query.QuerySchema;

/**
 * Finds the fields of this version of an actor type in another one, and converts their values. What cannot be converted
 * throws an {@link InspectionException}. One thread at a time.
 */
final class FieldTranslation {

    private static final Set<String> EXACT = Set.of("Byte", "Short", "Integer", "Long", "BigDecimal");
    private static final Set<String> REAL = Set.of("Float", "Double");

    final QuerySchema schema;
    final TypeVersion ours;
    private final TypeVersion theirs;
    private final FieldHints hints;
    private final int domain;

    FieldTranslation(DomainRows asker, TypeVersion theirs, int domain) {
        this.schema = asker.filters().schema();
        this.ours = asker.version().get();
        this.theirs = theirs;
        this.hints = new FieldHints(asker.type().type());
        this.domain = domain;
    }

    InspectionException refusal(String reason) {
        return new InspectionException("Domain " + domain + " cannot run the query: it has another version of "
                + schema.type() + ". " + reason + ". Try again when all machines are updated");
    }

    // Names

    /** The same field in the other version, whose values can be converted; null if that version lacks it. */
    @Nullable
    Column counterpart(Column own) {
        Column other = find(own);
        if (other == null) {
            if (theirs.columns().stream().anyMatch(each -> overlaps(own, each))) {
                throw refusal(own.name() + " has another structure there");
            }
            return null;
        }
        boolean sameType = own.type().equals(other.type());
        // A migration may have changed the meaning together with the type, as from cents to euros.
        if (!own.form().equals(other.form()) || !(sameType || (isNumber(own) && isNumber(other) && !migrates()))) {
            throw refusal("It has " + other.name() + " as " + other.type() + other.form() + ", not " + own.name()
                    + " as " + own.type() + own.form());
        }
        return other;
    }

    private @Nullable Column find(Column own) {
        Column same = theirs.column(own.name());
        return same != null && same.part() == own.part() ? same
                : theirs.columns()
                        .stream()
                        .filter(other -> other.part() == own.part() && ours.column(other.name()) == null
                                && meet(own.fields(), other.fields()) && meet(own.inside(), other.inside()))
                        .findFirst()
                        .orElse(null);
    }

    private static boolean meet(List<String> names, List<String> others) {
        return names.contains(others.getFirst()) || others.contains(names.getFirst());
    }

    /** Whether the values of a field may be in one that is no counterpart, as when one value has become a list. */
    private static boolean overlaps(Column own, Column other) {
        if (isRecord(own) || isRecord(other)) {
            return false;
        } else if (own.part() == FieldPath.Part.VALUES && other.part() != FieldPath.Part.SCALAR) {
            return other.part() == own.part() && meet(own.fields(), other.fields())
                    && (nest(own.inside(), other.inside()) || isPlain(own) || isPlain(other));
        }
        return nest(own.fields(), other.fields());
    }

    private static boolean nest(List<String> names, List<String> others) {
        return names.stream()
                .anyMatch(name -> others.stream()
                        .anyMatch(other -> (name + ".").startsWith(other + ".") || other.startsWith(name + ".")));
    }

    private static boolean isRecord(Column column) {
        return column.type().equals("record");
    }

    private static boolean isPlain(Column column) {
        return column.inside().getFirst().equals(StateField.PLAIN);
    }

    private static boolean isNumber(Column column) {
        return EXACT.contains(column.type()) || isReal(column);
    }

    static boolean isReal(Column column) {
        return REAL.contains(column.type());
    }

    /** The nullable records around a field, from the innermost on. */
    List<Column> recordsAround(Column own) {
        return ours.columns().stream().filter(each -> isRecord(each) && contains(each, own)).toList();
    }

    private static boolean contains(Column record, Column part) {
        return part.name().startsWith(record.name() + ".");
    }

    // Fields that the other version lacks

    /** Whether one version has a migration that the other lacks. */
    private boolean migrates() {
        return ours.migrations() != theirs.migrations();
    }

    /**
     * The stored value of a field without a counterpart: what it would start with in this version. A number, a flag or
     * a constant needs a {@code @Backfill} or an initializer, as nobody could tell its zero from a real one.
     */
    @Nullable
    Object substitute(Column own) {
        FieldPath path = schema.path(own.name());
        String declared = TypeVersion.declared(path);
        if (isRecord(own) && exists(own)) {
            return true;
        } else if (theirs.migrations() > ours.migrations()) {
            throw refusal("It lacks " + own.name() + ", which a migration may have replaced");
        } else if (recordsAround(own).stream().anyMatch(whole -> find(whole) == null && substitute(whole) == null)) {
            return null;
        }
        boolean given = hints.hasInitial(declared);
        if (!given && hints.isNullable(declared)) {
            return null;
        }
        Object value = isRecord(own) ? (Object) true : given ? hints.initial(declared, path.value()) : empty(path);
        if (value == null) {
            throw refusal("It lacks " + own.name() + ", which is neither @Nullable nor has a @Backfill");
        }
        return value;
    }

    /** As {@link #substitute}, for a field that decides which rows a result has, or what they add up to. */
    @Nullable
    Object valueOfAll(Column own) {
        if (migrates()) {
            throw refusal("It lacks " + own.name() + ", which a migration may compute");
        }
        Object value = substitute(own);
        if (schema.path(own.name()).isOfElements()
                || (value != null && recordsAround(own).stream().anyMatch(whole -> find(whole) != null))) {
            throw refusal("It lacks " + own.name());
        }
        return value;
    }

    /** Whether the other version has a part of a record that only this one lets be absent. */
    private boolean exists(Column record) {
        return ours.columns().stream().anyMatch(part -> contains(record, part) && find(part) != null);
    }

    private @Nullable Object empty(FieldPath path) {
        return migrates() ? null : switch (path.part()) {
            case SIZE -> 0;
            case COLLECTION -> path.type() == List.class ? List.of() : new TreeMap<>();
            default -> path.isText() && path.form() == null ? "" : null;
        };
    }

    /** A stored value as a result has it. */
    @Nullable
    Object shown(Column own, @Nullable Object stored) {
        return stored != null && schema.path(own.name()).value().form() instanceof FieldForms.Converted form
                ? form.show(stored, null)
                : stored;
    }

    // Values

    /** Reads the values of a counterpart. With {@code lenient}, an unknown constant keeps its name. */
    ValueReader reader(Column own, Column other, boolean lenient) {
        ValueReader present = own.part() == FieldPath.Part.COLLECTION ? collection(own, lenient) : value -> {
            Object converted = convert(Objects.requireNonNull(value), other, own);
            if (converted == null && !lenient) {
                throw refusal("A value of " + other.name() + " there has no counterpart here, as a new constant");
            }
            return converted == null ? value : converted;
        };
        return value -> {
            // Conditions and orders take such a value for absent, so a @Backfill in the result would contradict them.
            if (value == null && other.mayBeAbsent() && !own.mayBeAbsent() && !lenient) {
                throw refusal("A value of " + other.name() + " is absent there, which this version does not allow");
            }
            return value == null ? null : present.read(value);
        };
    }

    /** Converts a bound of a range or of a page. */
    Object toTheirs(Object value, Column own, Column other) {
        Object converted = convert(value, own, other);
        if (converted == null) {
            throw refusal("It lacks the value with which " + own.name() + " is compared");
        }
        return converted;
    }

    /** Converts a single value in either direction; null if the other type lacks it. */
    static @Nullable Object convert(Object value, Column from, Column to) {
        if (from.isEnum() || to.isEnum()) {
            return constant((String) value, from, to);
        } else if (from.type().equals(to.type())) {
            return value;
        }
        try {
            Number number = (Number) value;
            BigDecimal exact = isReal(from) ? new BigDecimal(number.doubleValue()) : new BigDecimal(value.toString());
            return switch (to.type()) {
                case "Byte" -> exact.byteValueExact();
                case "Short" -> exact.shortValueExact();
                case "Integer" -> exact.intValueExact();
                case "Long" -> exact.longValueExact();
                case "Float" -> new BigDecimal(exact.floatValue()).compareTo(exact) == 0 ? exact.floatValue() : null;
                case "Double" -> new BigDecimal(exact.doubleValue()).compareTo(exact) == 0 ? exact.doubleValue() : null;
                default -> exact;
            };
        } catch (ArithmeticException | NumberFormatException _) {
            return null;
        }
    }

    private static @Nullable String constant(String name, Column from, Column to) {
        if (to.constants().contains(name) || to.renamed().containsKey(name)) {
            return to.constants().contains(name) ? name : to.renamed().get(name);
        }
        List<String> former = from.renamed()
                .keySet()
                .stream()
                .filter(each -> name.equals(from.renamed().get(each)))
                .filter(each -> !to.isEnum() || to.constants().contains(each))
                .toList();
        return former.size() == 1 ? former.getFirst() : to.isEnum() ? null : name;
    }

    private ValueReader collection(Column own, boolean lenient) {
        List<Column> parts = ours.columns().stream().filter(each -> each.fields().equals(own.fields())).toList();
        ValueReader key = parts.stream()
                .filter(each -> each.part() == FieldPath.Part.KEYS)
                .findFirst()
                .map(keys -> keys(keys, lenient))
                .orElse(any -> any);
        ValueReader element =
                element(parts.stream().filter(each -> each.part() == FieldPath.Part.VALUES).toList(), lenient);
        return all -> {
            if (all instanceof Map<?, ?> map) {
                Map<@Nullable Object, @Nullable Object> entries =
                        map instanceof SortedMap ? new TreeMap<>() : new LinkedHashMap<>();
                map.forEach((name, value) -> entries.put(key.read(name), element.read(value)));
                if (entries.size() < map.size()) {
                    throw refusal("Two keys of " + own.name() + " there become the same one here");
                }
                return entries;
            }
            return ((List<?>) Objects.requireNonNull(all)).stream().map(element::read).toList();
        };
    }

    /** Most keys are stored as their texts, so only constants are converted. */
    private ValueReader keys(Column own, boolean lenient) {
        Column other = counterpart(own);
        if (other == null || !other.type().equals(own.type())) {
            throw refusal(own.name() + " has another type there");
        }
        return reader(own, other, lenient);
    }

    /** An element is a single value, or a record as nested maps. Nullable records come after their parts. */
    private ValueReader element(List<Column> parts, boolean lenient) {
        if (parts.stream().allMatch(part -> part.equals(theirs.column(part.name())))) {
            return same -> same;
        }
        Map<Column, ValueReader> readers = new LinkedHashMap<>();
        for (Column own : parts) {
            Column other = counterpart(own);
            if (isPlain(own) && !isRecord(own)) {
                return reader(own, Objects.requireNonNull(other), lenient);
            } else if (other == null && !isPlain(own)) {
                Object value = shown(own, substitute(own));
                readers.put(own, _ -> value);
            } else if (other != null && !isPlain(own)) {
                ValueReader part = reader(own, other, lenient);
                readers.put(own, record -> part.read(get(record, other.inside().getFirst())));
            }
        }
        return record -> {
            Map<String, @Nullable Object> converted = new LinkedHashMap<>();
            readers.forEach((own, reader) -> {
                Object value = reader.read(record);
                if (value == null || !isRecord(own)) {
                    put(converted, own.inside().getFirst(), value);
                }
            });
            return record == null ? null : converted;
        };
    }

    private static @Nullable Object get(@Nullable Object record, String path) {
        Object found = record;
        for (String step : path.split("\\.", -1)) {
            found = found instanceof Map<?, ?> parts ? parts.get(step) : null;
        }
        return found;
    }

    @SuppressWarnings("unchecked") // only this method puts maps there
    private static void put(Map<String, @Nullable Object> record, String path, @Nullable Object value) {
        int dot = path.indexOf('.');
        if (dot < 0) {
            record.put(path, value);
        } else if (record.computeIfAbsent(path.substring(0, dot), _ -> new LinkedHashMap<>()) instanceof Map<?, ?> in) {
            put((Map<String, @Nullable Object>) in, path.substring(dot + 1), value);
        }
    }
}
