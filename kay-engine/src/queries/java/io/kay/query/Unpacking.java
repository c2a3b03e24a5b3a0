package io.kay.query;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.kay.KeyAddress;
import io.kay.internal.row.form.Form;
import io.kay.internal.row.form.ValueTexts;
import io.kay.internal.row.form.ValueType;

/**
 * Turns a converted or packed value, as a row shows it, into the type of a result. It goes by the declared type, since
 * the layout does not describe such a value.
 */
final class Unpacking {

    private final String actor;
    private final String field;

    /** By the declared and the wanted type. A value may contain itself, so an entry is there before it is complete. */
    private final Map<List<Object>, Conversion[]> composites = new HashMap<>();

    Unpacking(String actor, String field) {
        this.actor = actor;
        this.field = field;
    }

    Conversion of(ValueType declared, ValueType result) {
        ValueType from = declared.present();
        ValueType to = result.equals(DeclaredTypes.UNKNOWN) ? from : DeclaredTypes.ofResult(result);
        if (to instanceof ValueType.Option option) {
            return of(from, option.element()).into(option);
        }
        boolean fits = Conversion.boxed(to.type()).isAssignableFrom(Conversion.boxed(from.type()));
        return switch (from) {
            case ValueType.Converted(_, Form form, ValueType stored) when fits ->
                form.isShownAsItself() ? value -> value
                        : Conversion.ofPresent(of(stored, stored)::of).then(form::fromStored);
            case ValueType.Sequence list when to instanceof ValueType.Sequence wanted ->
                Conversion.toSequence(wanted, of(list.element(), wanted.element()));
            case ValueType.Mapping map when to instanceof ValueType.Mapping wanted
                    && wanted.key().type().isAssignableFrom(map.key().type()) ->
                Conversion.toMap(
                        key -> key instanceof String text ? ValueTexts.parse(map.key().type(), text) : key,
                        of(map.value(), wanted.value()));
            case ValueType.Composite record when Composites.isOne(to) -> composite(record, to);
            case ValueType.Simple simple when fits -> simple(simple).into(to.type(), actor + "." + field);
            default -> throw mismatch(from, to);
        };
    }

    private Conversion simple(ValueType.Simple type) {
        if (type.type() == KeyAddress.class) {
            Class<?> target = DeclaredTypes.actorOf(type);
            ValueType key = DeclaredTypes.keyOf(target);
            return of(key, key).then(value -> new KeyAddress<>(target, value));
        }
        return type.type().isEnum() ? Conversion.toEnum(type.type()) : value -> value;
    }

    private Conversion composite(ValueType.Composite from, ValueType to) {
        List<Object> types = List.of(from, to.type());
        boolean known = composites.containsKey(types);
        Conversion[] whole = composites.computeIfAbsent(types, _ -> new Conversion[1]);
        if (!known) {
            whole[0] = Composites.of(to, to.type() == from.type(), actor, (name, type) -> {
                ValueType declared = DeclaredTypes.inside(from, name);
                if (declared.equals(DeclaredTypes.UNKNOWN)) {
                    throw mismatch(from, to);
                }
                Conversion part = of(declared, type);
                return Conversion.ofPresent(parts -> part.of(((Map<?, ?>) parts).get(name)));
            });
        }
        return Conversion.ofPresent(parts -> whole[0].of(parts));
    }

    private InvalidQueryException mismatch(ValueType from, ValueType to) {
        return new InvalidQueryException("The " + from.type().getSimpleName() + " in " + actor + "." + field
                + " cannot be read as this " + to.type().getSimpleName() + "; declare it as the field does", field);
    }
}
