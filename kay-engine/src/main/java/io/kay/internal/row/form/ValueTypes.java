package io.kay.internal.row.form;

import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedArrayType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.kay.Answer;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.Question;
import io.kay.annotation.Caller;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.sim.SeededRandom;
import io.kay.value.ConvertedBy;

/** Finds the {@link ValueType} of loaded classes. That reads class files, so callers keep the result. Any thread. */
public final class ValueTypes {

    private static final Set<Class<?>> SIMPLE = Set.of(String.class, byte[].class, BigDecimal.class, Instant.class,
            Duration.class, LocalDate.class, UUID.class, Id.class, KeyAddress.class, Answer.class);
    private static final Set<Class<?>> SEQUENCES =
            Set.of(List.class, Collection.class, ArrayList.class, Set.class, HashSet.class, LinkedHashSet.class);
    private static final Set<Class<?>> MAPS = Set.of(Map.class, HashMap.class, LinkedHashMap.class);

    /** A type with its variables filled in. The one argument of an array is its element. */
    private record Resolved(Class<?> raw, Type generic, List<Resolved> arguments, boolean marked) {}

    private final Map<List<Object>, ValueType.Composite> composites = new HashMap<>();
    /** The classes around the value that is read, the innermost first. They name its converters. */
    private final Deque<Class<?>> users = new ArrayDeque<>();

    private ValueTypes(Class<?>... users) {
        this.users.addAll(List.of(users));
    }

    /** The type of a value that is there, such as a message or an event. The users name further converters. */
    public static ValueType of(Class<?> type, Class<?>... users) {
        return new ValueTypes(users).present(bare(type));
    }

    /** The type of a field of a plain actor class. Whatever this says, kay never makes a view or the key null. */
    public static ValueType ofField(Field field, Class<?> actor) {
        return new ValueTypes(actor).declared(typeOf(field, bare(actor)), false);
    }

    /** The type that a method returns, such as an accessor of state or the getter of a projection. */
    public static ValueType ofResult(Method method, Class<?> user) {
        return new ValueTypes(method.getDeclaringClass(), user).declared(
                resolve(method.getAnnotatedReturnType(), as(bare(user), method.getDeclaringClass()), Set.of(), ""),
                NullMarks.isOn(method));
    }

    /** The type of the elements or values of the view that an accessor of state returns. */
    public static ValueType ofElements(Method accessor, Class<?> actor) {
        Class<?> declaring = accessor.getDeclaringClass();
        Resolved view = resolve(accessor.getAnnotatedReturnType(), as(bare(actor), declaring), Set.of(), "");
        return new ValueTypes(declaring, actor).element(view.arguments().getLast());
    }

    /** The type of the answer to a question. */
    public static ValueType ofAnswer(Class<?> question) {
        return new ValueTypes(question).declared(as(bare(question), Question.class).arguments().get(1),
                question.isAnnotationPresent(MayBeNull.class));
    }

    /** The type of a field, a parameter or an answer. A class or a converted value may be null there without a mark. */
    private ValueType declared(Resolved type, boolean marked) {
        ValueType present = present(type);
        return orNull(present, marked || type.marked
                || (present instanceof ValueType.Converted && type.raw != SeededRandom.class)
                || (present instanceof ValueType.Composite && !type.raw.isRecord()));
    }

    private ValueType element(Resolved type) {
        return orNull(present(type), type.marked);
    }

    private static ValueType orNull(ValueType present, boolean nullable) {
        return nullable && !present.type().isPrimitive() && !(present instanceof ValueType.Option)
                ? new ValueType.Option(present.type(), present)
                : present;
    }

    private ValueType present(Resolved type) {
        Class<?> raw = type.raw;
        List<Resolved> arguments = type.arguments;
        if (SIMPLE.contains(raw) || MethodType.methodType(raw).unwrap().returnType().isPrimitive()) {
            return new ValueType.Simple(raw, type.generic);
        }
        Form form = converterOf(type).or(() -> Form.ofJdk(raw)).orElse(null);
        if (form != null) {
            return new ValueType.Converted(raw, form, present(resolve(form.storedType(), type, Set.of(), "")));
        } else if (raw.isEnum()) {
            return new ValueType.Simple(raw, type.generic);
        } else if (raw == Optional.class && !arguments.isEmpty()) {
            return new ValueType.Option(raw, present(arguments.getFirst()));
        } else if ((raw.isArray() || SEQUENCES.contains(raw)) && !arguments.isEmpty()) {
            return new ValueType.Sequence(raw, element(arguments.getFirst()));
        } else if (MAPS.contains(raw) && !arguments.isEmpty()) {
            return new ValueType.Mapping(raw, present(arguments.getFirst()), element(arguments.getLast()));
        }
        return raw.isRecord() || isOrdinary(raw) ? composite(type) : new ValueType.Unsupported(raw, type.generic);
    }

    private static boolean isOrdinary(Class<?> type) {
        return !Modifier.isAbstract(type.getModifiers()) && !type.isSealed() && type != Object.class
                && Reflection.lineage(type)
                        .noneMatch(each -> each != Object.class && each.getName().matches("javax?\\..*"));
    }

    private Optional<Form> converterOf(Resolved type) {
        return Stream.concat(users.stream(), Stream.<Class<?>>of(type.raw))
                .flatMap(user -> Stream.<Class<?>>iterate(user, each -> each != null, Class::getEnclosingClass))
                .flatMap(Reflection::lineage)
                .flatMap(user -> Stream.ofNullable(user.getAnnotation(ConvertedBy.class)))
                .flatMap(named -> Arrays.stream(named.value()))
                .map(Form::new)
                .filter(form -> form.converts(type.raw, type.generic))
                .findFirst();
    }

    private ValueType composite(Resolved type) {
        List<ValueType.Component> components = new ArrayList<>();
        ValueType.Composite composite = new ValueType.Composite(type.raw, components);
        ValueType.Composite known = composites.putIfAbsent(List.of(type.raw, type.arguments), composite);
        if (known != null) {
            return known;
        }
        users.push(type.raw);
        for (Field field : ValueClass.fieldsOf(type.raw)) {
            Resolved part = typeOf(field, type);
            components.add(new ValueType.Component(field,
                    isNeverNull(field) ? present(part) : declared(part, !type.raw.isRecord())));
        }
        users.pop();
        return composite;
    }

    private static boolean isNeverNull(Field field) {
        return Stream.ofNullable(field.getDeclaringClass().getRecordComponents())
                .flatMap(Arrays::stream)
                .filter(component -> component.getName().equals(field.getName()))
                .anyMatch(component -> Stream.of(Key.class, RequestId.class, Caller.class)
                        .anyMatch(component::isAnnotationPresent));
    }

    private static Resolved bare(Class<?> type) {
        return new Resolved(type, type, type.isArray() ? List.of(bare(type.componentType())) : List.of(), false);
    }

    private static Resolved typeOf(Field field, Resolved owner) {
        return resolve(field.getAnnotatedType(), as(owner, field.getDeclaringClass()), NullMarks.places(field), "");
    }

    /** A supertype, with the arguments that a type gives it. */
    private static Resolved as(Resolved type, Class<?> supertype) {
        return type.raw == supertype ? type
                : Stream.concat(Stream.ofNullable(type.raw.getAnnotatedSuperclass()),
                        Arrays.stream(type.raw.getAnnotatedInterfaces()))
                        .map(direct -> resolve(direct, type, Set.of(), ""))
                        .filter(direct -> supertype.isAssignableFrom(direct.raw))
                        .findFirst()
                        .map(direct -> as(direct, supertype))
                        .orElseGet(() -> bare(supertype));
    }

    private static Resolved resolve(AnnotatedType type, Resolved owner, Set<String> marks, String place) {
        boolean marked = marks.contains(place) || NullMarks.isOn(type);
        Type generic = type.getType();
        if (type instanceof AnnotatedArrayType array) {
            Resolved element = resolve(array.getAnnotatedGenericComponentType(), owner, marks, place + 0);
            return new Resolved(element.raw.arrayType(), generic, List.of(element),
                    marked || (element.marked && element.raw.isPrimitive()));
        } else if (type instanceof AnnotatedParameterizedType parameterized) {
            AnnotatedType[] arguments = parameterized.getAnnotatedActualTypeArguments();
            return new Resolved((Class<?>) ((ParameterizedType) generic).getRawType(), generic,
                    IntStream.range(0, arguments.length)
                            .mapToObj(i -> resolve(arguments[i], owner, marks, place + i))
                            .toList(),
                    marked);
        }
        int variable = List.<Type>of(owner.raw.getTypeParameters()).indexOf(generic);
        Resolved known = variable >= 0 && variable < owner.arguments.size() ? owner.arguments.get(variable)
                : bare(generic instanceof Class<?> plain ? plain : Object.class);
        return new Resolved(known.raw, known.generic, known.arguments, marked || known.marked);
    }
}
