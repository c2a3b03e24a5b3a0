package io.kay.internal.dispatch.plain;

import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.FieldRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Alarm;
import io.kay.External;
import io.kay.World;
import io.kay.annotation.Key;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.guard.UserCode;
import io.kay.internal.row.form.ValueType;
import io.kay.internal.row.form.ValueTypes;

/**
 * What the class files of a plain actor class say about its fields. What makes handlers fast rests on the code that runs
 * instead, which an agent may have changed. Any thread.
 */
public final class ClassScan {

    private static final ClassValue<ClassScan> OF_CLASSES = new ClassValue<>() {
        @Override
        protected ClassScan computeValue(Class<?> type) {
            ClassScan scan = new ClassScan(type, ActorClasses::file);
            scan.requireConstantInitializers();
            scan.requireOwnFields();
            scan.findRunningCode(Agents.present());
            return scan;
        }
    };
    private static final Map<String, MethodScan> OF_OBJECT =
            ActorClasses.file(Object.class).map(file -> scan(Object.class, file)).orElse(Map.of());

    /** Such a field is never null, whatever its annotations say. */
    private static final Set<Class<?>> CONTAINERS =
            Set.of(Optional.class, Collection.class, List.class, Set.class, Map.class);

    private final Class<?> type;
    private final Map<String, Field> fields = new HashMap<>();
    /** The methods of the class and of its supertypes, by name and descriptor. */
    private final Map<Class<?>, Map<String, MethodScan>> methods = new LinkedHashMap<>();
    private final Set<String> owners = new HashSet<>();
    /** The constructor that kay calls, and all that it calls on its object. Other constructors are not checked. */
    private final Set<MethodScan> construction = new LinkedHashSet<>();
    /** By the name of its setter, the path of each field that only kay sets. */
    private final Map<String, String> refusedSetters = new HashMap<>();
    private final Function<Class<?>, Optional<ClassModel>> code;
    private boolean complete = !OF_OBJECT.isEmpty();
    /** The scan of the code that runs. It is this one if no agent shows other code. */
    private ClassScan running = this;
    private Optional<String> whyCodeIsHidden = Optional.empty();

    private ClassScan(Class<?> type, Function<Class<?>, Optional<ClassModel>> code) {
        this.type = type;
        this.code = code;
        ActorClasses.fields(type).forEach(field -> fields.put(field.getName(), field));
        methods.put(Object.class, OF_OBJECT);
        add(type);
        followConstructor(type,
                MethodType.methodType(void.class, ActorClasses.constructor(type).getParameterTypes())
                        .descriptorString());
    }

    private void findRunningCode(Agents agents) {
        whyCodeIsHidden = agents.whyCodeIsHidden();
        if (agents.loaded() != null) {
            running = new ClassScan(type, agents::code);
            if (!running.complete) {
                whyCodeIsHidden = Optional.of("an agent may have changed " + type.getSimpleName());
            } else if (escapes(running.construction) || captures(running.construction)) {
                whyCodeIsHidden =
                        Optional.of("an agent lets the constructor of " + type.getSimpleName() + " hand out this");
            }
        }
    }

    /** Throws an {@link IllegalStateException} if the class uses its fields in a way that cannot work. */
    public static ClassScan of(Class<?> type) {
        return OF_CLASSES.get(type);
    }

    private void add(@Nullable Class<?> next) {
        if (next != null && !methods.containsKey(next)) {
            Optional<ClassModel> file = code.apply(next);
            complete &= file.isPresent();
            methods.put(next, file.map(found -> scan(next, found)).orElse(Map.of()));
            owners.add(next.getName().replace('.', '/'));
            add(next.getSuperclass());
            Arrays.stream(next.getInterfaces()).forEach(this::add);
        }
    }

    private static Map<String, MethodScan> scan(Class<?> declaring, ClassModel file) {
        Map<String, MethodScan> scans = new LinkedHashMap<>();
        for (MethodModel method : file.methods()) {
            scans.put(method.methodName().stringValue() + method.methodType().stringValue(),
                    new MethodScan(declaring, method));
        }
        return scans;
    }

    /** Whether the constructor only fills fields, so that nobody can tell if it runs again with the same arguments. */
    public boolean hasTrivialConstructor() {
        return complete && whyCodeIsHidden.isEmpty() && running.construction.stream()
                .allMatch(method -> method.isConstructor() && method.onlyFillsFields(fields.keySet()));
    }

    /** Finds what the methods with a name can do. The index of a field among the given ones is its bit. */
    public FieldUse use(String handler, List<String> numbered) {
        Set<MethodScan> reached = running.reach(handler);
        if (!complete || whyCodeIsHidden.isPresent() || reached.isEmpty() || escapes(reached)) {
            return FieldUse.ALL;
        }
        long reads = 0;
        long writes = 0;
        for (MethodScan method : reached) {
            for (MethodScan.Access access : ofState(method)) {
                long bit = 1L << Math.min(numbered.indexOf(access.name()), Long.SIZE - 1);
                reads |= access.writes() ? 0 : bit;
                // An array can be changed by whoever reads its field.
                writes |= access.writes() || field(access.name()).getType().isArray() ? bit : 0;
            }
        }
        return new FieldUse(reads, writes, captures(reached));
    }

    /**
     * Whether the {@code SeededRandom} of a field may outlive its call. Code of other classes needs no scan: a handler that lets
     * it reach the field is {@linkplain FieldUse#open open}, and so has new objects anyway.
     */
    public boolean handsOutRandom() {
        return running.methods.values()
                .stream()
                .flatMap(declared -> declared.values().stream())
                .anyMatch(it -> it.handsOutRandom);
    }

    /** Why the methods with a name get all fields, as a clause for users. */
    Optional<String> whyAllFields(String method) {
        String path = type.getSimpleName() + "." + method;
        return escapes(reach(method)) ? Optional.of(path + " hands out this")
                : escapes(running.reach(method)) ? Optional.of("an agent lets " + path + " hand out this")
                        : whyCodeIsHidden;
    }

    /** Why the running code of the methods with a name may change one of some fields, as a clause for users. */
    Optional<String> whyChanging(String method, List<String> names) {
        return whyCodeIsHidden.or(() -> names.stream()
                .filter(name -> running.mayChange(method, name))
                .findFirst()
                .map(name -> method + " may change " + name));
    }

    /** Whether the methods with a name may change a field. Unlike {@link #use}, this disregards agents. */
    boolean mayChange(String method, String name) {
        Set<MethodScan> reached = reach(method);
        if (!complete || escapes(reached) || !fields.containsKey(name)) {
            return true;
        }
        Class<?> held = field(name).getType();
        boolean immutable = held.isPrimitive() || held.isEnum() || held == UUID.class
                || (!held.isArray() && List.of("java.lang", "java.math", "java.time").contains(held.getPackageName()));
        return reached.stream()
                .flatMap(each -> ofState(each).stream())
                .anyMatch(access -> access.name().equals(name) && (access.writes() || !immutable));
    }

    /** Whether the methods with a name may assign a field, or remove something from what it holds. */
    boolean mayOverwrite(String method, String name) {
        Set<MethodScan> reached = reach(method);
        return !complete || escapes(reached)
                || reached.stream()
                        .flatMap(each -> ofState(each).stream())
                        .anyMatch(access -> access.name().equals(name) && access.writes())
                || (mayChange(method, name) && reached.stream().anyMatch(MethodScan::mayRemove));
    }

    /** Whether the code of the methods with a name reads a field, as it does to add to a collection. */
    boolean reads(String method, String name) {
        return reach(method).stream()
                .flatMap(each -> ofState(each).stream())
                .anyMatch(access -> access.name().equals(name) && !access.writes());
    }

    /** Whether the methods with a name may read a field, also in code that the scan cannot follow. */
    boolean mayRead(String method, String name) {
        return !complete || escapes(reach(method)) || reads(method, name);
    }

    /** Whether a method always assigns or clears a field first, so that its result never depends on the old value. */
    boolean replaces(Method method, String name) {
        return replaces(method.getName()
                + MethodType.methodType(method.getReturnType(), method.getParameterTypes()).descriptorString(), name);
    }

    private boolean replaces(String signature, String name) {
        MethodScan scan = methods.values()
                .stream()
                .flatMap(declared -> Stream.ofNullable(declared.get(signature)))
                .findFirst()
                .orElse(null);
        if (scan == null || !complete || escapes(reach(scan.name()))) {
            return false;
        }
        Set<String> users = new HashSet<>(scan.calls);
        users.removeIf(call -> {
            Set<MethodScan> reached = new HashSet<>();
            follow(call, reached);
            return reached.stream().flatMap(each -> ofState(each).stream()).noneMatch(it -> it.name().equals(name));
        });
        return scan.beginsByReplacing(name, users);
    }

    /** Whether the methods with a name may read a field that is no state, such as a bean. */
    boolean mayReadShared(String method) {
        Set<MethodScan> reached = reach(method);
        return !complete || escapes(reached) || reached.stream()
                .flatMap(each -> each.accesses.values().stream())
                .anyMatch(access -> owners.contains(access.owner()) && !fields.containsKey(access.name()));
    }

    private static boolean escapes(Set<MethodScan> reached) {
        return reached.stream().anyMatch(method -> method.escapes);
    }

    private static boolean captures(Set<MethodScan> reached) {
        return reached.stream().anyMatch(method -> method.captures);
    }

    /** Follows each call into all methods that it may mean, the overridden ones too. Those of subclasses come first. */
    private Set<MethodScan> reach(String name) {
        Set<MethodScan> reached = new LinkedHashSet<>();
        String prefix = name + "(";
        for (Map<String, MethodScan> declared : methods.values()) {
            for (String signature : declared.keySet()) {
                if (signature.startsWith(prefix)) {
                    follow(signature, reached);
                }
            }
        }
        return reached;
    }

    private void follow(String signature, Set<MethodScan> reached) {
        for (Map<String, MethodScan> declared : methods.values()) {
            MethodScan method = declared.get(signature);
            if (method != null && reached.add(method)) {
                method.calls.forEach(call -> follow(call, reached));
            }
        }
    }

    private void followConstructor(Class<?> declaring, String descriptor) {
        MethodScan constructor = methods.getOrDefault(declaring, Map.of()).get("<init>" + descriptor);
        if (constructor == null || !construction.add(constructor)) {
            return;
        }
        constructor.calls.forEach(call -> follow(call, construction));
        InvokeInstruction next = constructor.delegate;
        if (next != null) {
            boolean isOwn = next.owner().name().equalsString(declaring.getName().replace('.', '/'));
            followConstructor(isOwn ? declaring : Objects.requireNonNull(declaring.getSuperclass()),
                    next.type().stringValue());
        }
    }

    private List<MethodScan.Access> ofState(MethodScan method) {
        List<MethodScan.Access> found = new ArrayList<>(method.accesses.values());
        found.removeIf(access -> !owners.contains(access.owner()) || !fields.containsKey(access.name()));
        return found;
    }

    private Field field(String name) {
        return Objects.requireNonNull(fields.get(name));
    }

    private void requireConstantInitializers() {
        if (escapes(construction) || captures(construction)) {
            throw new IllegalStateException(type.getSimpleName()
                    + ": its constructor or an initializer hands out this, perhaps to a lambda. That"
                    + " object is only a template for many instances; use a private method instead");
        }
        for (MethodScan method : construction) {
            Set<String> assigned = new HashSet<>();
            for (MethodScan.Access access : ofState(method)) {
                if (access.constant() == null || !method.isConstructor() || !assigned.add(access.name())) {
                    throw new IllegalStateException(path(access)
                            + ": its initial value is not a constant, but the constructor runs once for many"
                            + " instances; set it in a @Spawn method, or make the field final if it is no state"
                            + (ActorClasses.constructor(type).getParameterCount() == 0 ? ""
                                    : ". If that constructor is for tests or a builder, add one without parameters"));
                }
            }
        }
    }

    /** Private fields can be used by all classes in the same outermost class, protected ones by subclasses. */
    private void requireOwnFields() {
        fields.values()
                .stream()
                .<Class<?>>flatMap(field -> Modifier.isPrivate(field.getModifiers())
                        ? Stream.of(field.getDeclaringClass())
                        : methods.keySet().stream().filter(field.getDeclaringClass()::isAssignableFrom))
                .map(Class::getNestHost)
                .distinct()
                .flatMap(host -> Arrays.stream(host.getNestMembers()))
                .forEach(member -> {
                    Map<String, MethodScan> scans = methods.containsKey(member) ? methods.get(member)
                            : ActorClasses.file(member)
                                    .filter(this::namesState)
                                    .map(file -> scan(member, file))
                                    .orElse(Map.of());
                    scans.forEach((signature, method) -> ofState(method)
                            .forEach(access -> requireOwn(member, signature, method, access)));
                });
    }

    private boolean namesState(ClassModel file) {
        for (PoolEntry entry : file.constantPool()) {
            if (entry instanceof FieldRefEntry field && owners.contains(field.owner().asInternalName())) {
                return true;
            }
        }
        return false;
    }

    private void requireOwn(Class<?> member, String signature, MethodScan method, MethodScan.Access access) {
        String where = member.getSimpleName() + "." + signature.replaceAll("^lambda\\$(?=\\D)|[$(].*", "");
        // The constructor of an inner class has the object around it as a parameter.
        // So has the method by which it reaches a protected field of another package.
        boolean unsure = method.aliased || signature.startsWith("access$")
                || (method.isConstructor() && !Modifier.isStatic(member.getModifiers()));
        if (access.foreign() && !unsure && !signature.startsWith("equals(")) {
            throw new IllegalStateException(path(access) + ": " + where
                    + " uses this field of another object, but a reference has no state; call a method of it");
        }
        Field field = field(access.name());
        if (access.writes() && !(method.isConstructor() && methods.containsKey(member)) && isSetByKay(field)) {
            if (!method.isSetterOf(field)) {
                throw assignment(path(access), where);
            }
            refusedSetters.put(method.name(), path(access));
        }
    }

    private static boolean isSetByKay(Field field) {
        return field.isAnnotationPresent(Key.class) || field.getName().equals("id")
                || List.of(World.class, Alarm.class, External.class).contains(field.getType());
    }

    /** Throws if a setter assigns the key or the like. The start lets that pass, as tools write one for each field. */
    public void refuseSetter(String name) {
        String path = refusedSetters.get(name);
        if (path != null) {
            throw assignment(path, name);
        }
    }

    private static IllegalStateException assignment(String path, String where) {
        return new IllegalStateException(
                path + ": " + where + " assigns this field, but only kay sets it; use another field");
    }

    private String path(MethodScan.Access access) {
        return type.getSimpleName() + "." + access.name();
    }

    /**
     * The value that the initializer of a field gives it; null if it has none.
     *
     * @throws IllegalStateException if that cannot be found out
     */
    public @Nullable Object initial(String name) {
        Field field = fields.get(name);
        if (field == null) {
            return null;
        }
        UserCode.Outcome<Object> value = initializer(name).map(constant -> constant.as(field.getType()))
                .orElse(new UserCode.Outcome<>(null, null));
        if (!complete || !value.returned()) {
            throw new IllegalStateException(
                    type.getSimpleName() + "." + name
                            + ": its initial value cannot be read from the class file; give it by @Backfill",
                    value.failure());
        }
        return value.value();
    }

    private Optional<Constant> initializer(String name) {
        return construction.stream()
                .flatMap(method -> ofState(method).stream())
                .filter(access -> access.name().equals(name))
                .findFirst()
                .map(MethodScan.Access::constant);
    }

    /**
     * Throws if an initializer gives null to a field that cannot hold it, so that a new instance would have a zero or an
     * empty text instead. The compiler sees only the literal, and not a constant that was read from the environment.
     */
    void requireInitialValues() {
        for (Field field : ActorClasses.fields(type)) {
            if (field.getType().isPrimitive() || isSetByKay(field) || !isInitializedWithNull(field)) {
                continue;
            }
            ValueType stored = ValueTypes.ofField(field, type);
            boolean isContainer =
                    CONTAINERS.contains(field.getType()) && !(stored.present() instanceof ValueType.Converted);
            if ((isContainer || !(stored instanceof ValueType.Option)) && !eachBirthReplaces(field.getName())) {
                throw new IllegalStateException(type.getSimpleName() + "." + field.getName()
                        + ": its initializer gives null in this process, but the field cannot hold null; "
                        + (isContainer ? "let the initializer give an empty " + field.getType().getSimpleName()
                                : "annotate the field with @Nullable, or let the initializer give a value"));
            }
        }
    }

    private boolean isInitializedWithNull(Field field) {
        return initializer(field.getName()).filter(constant -> !constant.equals(Constant.NULL))
                .map(constant -> constant.as(field.getType()))
                .filter(value -> value.returned() && value.value() == null)
                .isPresent();
    }

    private boolean eachBirthReplaces(String name) {
        List<String> births = methods.values()
                .stream()
                .flatMap(declared -> declared.entrySet().stream())
                .filter(method -> method.getValue().isSpawn())
                .map(Map.Entry::getKey)
                .toList();
        return !births.isEmpty() && births.stream().allMatch(birth -> replaces(birth, name));
    }

    /** The names of all fields that are state, or that kay sets. */
    Set<String> fieldNames() {
        return fields.keySet();
    }

    /** Gives generated code access to a private field. */
    public VarHandle handle(MethodHandles.Lookup generated, String name) {
        Field field = field(name);
        try {
            return MethodHandles.privateLookupIn(field.getDeclaringClass(), generated).unreflectVarHandle(field);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(field + " cannot be reached; open its package to " + type.getModule(), e);
        }
    }
}
