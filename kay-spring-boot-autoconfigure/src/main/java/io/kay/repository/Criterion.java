package io.kay.repository;

import java.util.Collections;
import java.util.Iterator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.slf4j.LoggerFactory;
import org.springframework.core.ResolvableType;
import org.springframework.data.repository.query.parser.Part;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

import io.kay.KeyAddress;
import io.kay.internal.row.FieldKind;
import io.kay.query.Condition;
import io.kay.query.FieldPath;
import io.kay.query.Operator;
import io.kay.query.QuerySchema;

/** One comparison in the name of a method, such as {@code PriceLessThan}. */
final class Criterion {

    private final Part.Type keyword;
    private final FieldPath field;
    private final Operator operator;
    private final boolean ignoresCase;
    /** Whether {@code Containing} means an element instead of a part of a text. */
    private final boolean ofMembers;

    /** Takes the types of its parameters, and checks them. */
    Criterion(QuerySchema schema, String name, Part part, Iterator<ResolvableType> parameters) {
        keyword = part.getType();
        ofMembers = schema.path(name).part() == FieldPath.Part.COLLECTION && part.getNumberOfArguments() > 0;
        field = ofMembers ? schema.members(schema.path(name)) : schema.path(name);
        operator = operator();
        ignoresCase = part.shouldIgnoreCase() == Part.IgnoreCaseType.ALWAYS
                || (part.shouldIgnoreCase() == Part.IgnoreCaseType.WHEN_POSSIBLE && field.isText()
                        && part.getNumberOfArguments() > 0);
        if (ignoresCase && operator != Operator.IN && operator != Operator.LIKE) {
            throw new IllegalArgumentException(
                    "IgnoreCase does not go with " + keyword + " of " + name + "; remove it");
        }
        if (!field.isText() && (ignoresCase || operator == Operator.LIKE)) {
            throw new IllegalArgumentException(name + " is not a text; compare it by Is, LessThan, Between or In");
        }
        schema.checked(part.getNumberOfArguments() == 0 ? bind(Collections.emptyIterator())
                : Condition.of(field.name(), Operator.IN));
        if (part.getNumberOfArguments() > 0 && operator != Operator.IN && operator != Operator.LIKE) {
            field.requireOrder();
        }
        if (operator == Operator.NULL) { // not refused, as an application may be running with it
            QuerySchema.whyNeverNull(field)
                    .ifPresent(why -> LoggerFactory.getLogger(KayRepository.class)
                            .warn("IsNull in a repository of {} matches nothing, and IsNotNull everything: {}",
                                    schema.type(), why));
        }
        for (int i = 0; i < part.getNumberOfArguments(); i++) {
            check(parameters.next(), operator == Operator.LIKE || ignoresCase ? String.class : schema.classOf(field));
        }
    }

    private Operator operator() {
        return switch (keyword) {
            case SIMPLE_PROPERTY, NEGATING_SIMPLE_PROPERTY, IN, NOT_IN, TRUE, FALSE -> Operator.IN;
            case LESS_THAN, BEFORE -> Operator.LESS;
            case LESS_THAN_EQUAL -> Operator.AT_MOST;
            case GREATER_THAN, AFTER -> Operator.GREATER;
            case GREATER_THAN_EQUAL -> Operator.AT_LEAST;
            case BETWEEN -> Operator.BETWEEN;
            case CONTAINING, NOT_CONTAINING -> ofMembers ? Operator.IN : Operator.LIKE;
            case LIKE, NOT_LIKE, STARTING_WITH, ENDING_WITH -> Operator.LIKE;
            case IS_EMPTY, IS_NOT_EMPTY -> Operator.EMPTY;
            case IS_NULL, IS_NOT_NULL -> Operator.NULL;
            default -> throw new IllegalArgumentException("The keyword " + keyword.getKeywords() + " of " + field.name()
                    + " is not supported; use Like, Between, In or IsNotNull");
        };
    }

    private void check(ResolvableType parameter, Class<?> declared) {
        ResolvableType value = parameter;
        if (keyword == Part.Type.IN || keyword == Part.Type.NOT_IN) {
            value = elementOf(parameter);
        }
        Class<?> type = ClassUtils.resolvePrimitiveIfNecessary(value.toClass());
        boolean fits = declared.isAssignableFrom(type) || (type == field.type() && !field.isWhole())
                || (type == KeyAddress.class && operator == Operator.IN && !ignoresCase)
                || (Number.class.isAssignableFrom(type) && Number.class.isAssignableFrom(field.type()))
                || (type.isEnum() && Stream.of(type.getEnumConstants())
                        .allMatch(constant -> field.value().constants().contains(((Enum<?>) constant).name())));
        if (!fits) {
            throw new IllegalArgumentException("The parameter for " + field.name() + " is " + parameter
                    + "; declare it as " + (value.equals(parameter) ? "" : "a collection of ")
                    + (field.kind() == FieldKind.ENUM ? "its enum" : declared.getSimpleName()));
        }
    }

    /** Whether a field can be null without being absent: an alarm, or an id other than that of the instance. */
    static boolean hasOwnNull(FieldPath field) {
        return field.isSingle() && !field.stored().equals(QuerySchema.ID.stored())
                && (field.kind() == FieldKind.ALARM || field.kind() == FieldKind.ID);
    }

    int arguments() {
        return keyword.getNumberOfArguments();
    }

    /** Whether its argument may be null, which Spring Data reads as {@code IsNull}. */
    boolean takesNull() {
        return (field.mayBeAbsent() || hasOwnNull(field))
                && (keyword == Part.Type.SIMPLE_PROPERTY || keyword == Part.Type.NEGATING_SIMPLE_PROPERTY);
    }

    /** Takes its arguments. */
    <A> Condition<A> bind(Iterator<Object> arguments) {
        Object[] values = switch (keyword) {
            case IS_EMPTY, IS_NOT_EMPTY, IS_NULL, IS_NOT_NULL -> new Object[0];
            case TRUE, FALSE -> new Object[] {keyword == Part.Type.TRUE};
            case BETWEEN -> new Object[] {arguments.next(), arguments.next()};
            case IN, NOT_IN -> elements(arguments.next());
            default -> new Object[] {arguments.next()};
        };
        if (takesNull() && values[0] == null) {
            return keyword == Part.Type.SIMPLE_PROPERTY ? isNull() : this.<A>isNull().not();
        }
        Condition<A> condition = ignoresCase || operator == Operator.LIKE
                ? new Condition.AnyOf<>(Stream.of(values).map(text -> this.<A>like((String) text)).toList())
                : Condition.of(field.name(), operator, values);
        return switch (keyword) {
            // As in SQL, null is not unequal to a value either.
            case NEGATING_SIMPLE_PROPERTY, NOT_IN ->
                (hasOwnNull(field) && values.length > 0 ? condition.or(isNull()) : condition).not();
            case NOT_LIKE, NOT_CONTAINING, IS_NOT_EMPTY, IS_NOT_NULL -> condition.not();
            default -> condition;
        };
    }

    private <A> Condition<A> isNull() {
        return Condition.of(field.name(), Operator.NULL);
    }

    static ResolvableType elementOf(ResolvableType many) {
        return many.isArray() ? many.getComponentType() : many.as(Iterable.class).getGeneric(0);
    }

    static Object[] elements(Object many) {
        return many instanceof Iterable<?> all ? StreamSupport.stream(all.spliterator(), false).toArray()
                : ObjectUtils.toObjectArray(many);
    }

    private <A> Condition<A> like(String text) {
        String literal = Operator.escape(text);
        return Condition.of(field.name(), ignoresCase ? Operator.LIKE_IGNORING_CASE : Operator.LIKE, switch (keyword) {
            case LIKE, NOT_LIKE -> text;
            case STARTING_WITH -> literal + "%";
            case ENDING_WITH -> "%" + literal;
            default -> operator == Operator.IN ? literal : "%" + literal + "%";
        });
    }
}
