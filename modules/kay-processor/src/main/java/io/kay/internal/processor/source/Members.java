package io.kay.internal.processor.source;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * The methods that an actor type or trait ends up with: its own and the inherited ones, without those that others
 * override; supertypes first, each in the order of declaration, so that generated code comes out the same each time.
 */
public final class Members {

    private final Mirrors mirrors;
    private final TypeElement type;
    private final TypeElement base;
    private final List<ExecutableElement> methods;
    private final Set<String> keys;

    public Members(Mirrors mirrors, TypeElement type) {
        this(mirrors, type, type);
    }

    /** The members of an actor type that stand in another class, as those of a plain class do in the one generated around it. */
    public Members(Mirrors mirrors, TypeElement type, TypeElement base) {
        this.base = base;
        this.mirrors = mirrors;
        this.type = type;
        List<ExecutableElement> declared = new ArrayList<>();
        for (TypeElement supertype : mirrors.hierarchy(base)) {
            declared.addAll(ElementFilter.methodsIn(supertype.getEnclosedElements()));
        }
        this.methods = declared.stream().filter(method -> !isOverridden(method, declared)).toList();
        this.keys = declared.stream()
                .filter(method -> mirrors.has(method, Names.KEY) && isGetter(method))
                .map(method -> method.getSimpleName().toString())
                .collect(Collectors.toUnmodifiableSet());
    }

    public TypeElement type() {
        return type;
    }

    /** The class that the flyweight extends. */
    public TypeElement base() {
        return base;
    }

    public List<ExecutableElement> all() {
        return methods;
    }

    /** The field or getter that is the key. */
    public Optional<Element> key() {
        return Stream
                .<Element>concat(mirrors.variableFields(base).stream().filter(field -> mirrors.has(field, Names.KEY)),
                        abstractMethods().stream()
                                .filter(method -> isGetter(method) && keys.contains(method.getSimpleName().toString())))
                .findFirst();
    }

    /** The type of a possibly inherited field or getter, with type arguments filled in. */
    public TypeMirror valueType(Element state) {
        return state instanceof ExecutableElement getter ? signature(getter).getReturnType()
                : mirrors.types().asMemberOf((DeclaredType) base.asType(), state);
    }

    private boolean isOverridden(ExecutableElement method, List<ExecutableElement> all) {
        return all.stream()
                .anyMatch(other -> !other.equals(method)
                        && other.getSimpleName().equals(method.getSimpleName())
                        && mirrors.elements().overrides(other, method, base) && mayOverride(other, method));
    }

    /** Eclipse's compiler also says that the method of an interface overrides its own implementation. */
    private boolean mayOverride(ExecutableElement lower, ExecutableElement upper) {
        return !declaring(lower).getKind().isInterface() || (declaring(upper).getKind().isInterface()
                && !mirrors.hierarchy(declaring(upper)).contains(declaring(lower)));
    }

    /** The names of the getters that a supertype or the type itself marks as the key. */
    public Set<String> keys() {
        return keys;
    }

    /** The methods that compute what a supertype declares as the key. */
    public List<ExecutableElement> computedKeys() {
        return methods.stream()
                .filter(method -> !method.getModifiers().contains(Modifier.ABSTRACT)
                        && method.getParameters().isEmpty())
                .filter(method -> keys.contains(method.getSimpleName().toString()))
                .toList();
    }

    /** Whether a method declares state and returns it. */
    public static boolean isGetter(ExecutableElement method) {
        return method.getModifiers().contains(Modifier.ABSTRACT) && method.getParameters().isEmpty()
                && method.getReturnType().getKind() != TypeKind.VOID;
    }

    /** The methods marked as handlers. */
    public List<ExecutableElement> handlers() {
        return methods.stream().filter(this::isHandler).toList();
    }

    /** The methods marked as handlers of alarms. */
    public List<ExecutableElement> alarmHandlers() {
        return methods.stream().filter(method -> mirrors.has(method, Names.ON_ALARM)).toList();
    }

    /** Whether a method is marked as the handler of a record. The {@code @Spawn} method of a plain class may have any parameters instead. */
    public boolean isHandler(ExecutableElement method) {
        return mirrors.has(method, Names.RECEIVE)
                || (mirrors.has(method, Names.SPAWN) && (!mirrors.isPlain(base) || takesMessage(method)));
    }

    private boolean takesMessage(ExecutableElement method) {
        return signature(method).getParameterTypes()
                .stream()
                .limit(1)
                .anyMatch(first -> first.getKind() == TypeKind.DECLARED
                        && MessageDeclaration.of(mirrors.element(first), mirrors).isPresent());
    }

    /** The methods that could be the handler of a message if they were marked. */
    public List<ExecutableElement> unmarkedHandlers(TypeElement message) {
        return methods.stream()
                .filter(method -> !isHandler(method) && !method.getModifiers().contains(Modifier.ABSTRACT)
                        && !method.getModifiers().contains(Modifier.STATIC))
                .filter(method -> takes(signature(method).getParameterTypes(), message))
                .toList();
    }

    private boolean takes(List<? extends TypeMirror> parameters, TypeElement message) {
        return !parameters.isEmpty() && mirrors.isClass(parameters.getFirst(), message)
                && (parameters.size() == 1 || (parameters.size() == 2 && mirrors.is(parameters.get(1), Names.WORLD)));
    }

    /** The abstract methods that are left to be written, except the one of {@code Actor}. */
    public List<ExecutableElement> abstractMethods() {
        return methods.stream()
                .filter(method -> method.getModifiers().contains(Modifier.ABSTRACT))
                .filter(method -> !mirrors.is(declaring(method), Names.ACTOR))
                .filter(method -> !isHandler(method) && !mirrors.has(method, Names.ON_ALARM))
                .toList();
    }

    /** Whether {@code id()} has no implementation, which is usual. */
    public boolean leavesIdOpen() {
        return methods.stream()
                .filter(method -> method.getSimpleName().contentEquals("id"))
                .anyMatch(method -> mirrors.is(declaring(method), Names.ACTOR));
    }

    /** Whether the objects of a plain class must implement {@code Actor}, by which the code of traits finds the id. */
    public boolean becomesActor() {
        return !mirrors.isActorOfItself(type) && (!abstractMethods().isEmpty() || methods.stream()
                .anyMatch(method -> method.isDefault() && mirrors.has(declaring(method), Names.ACTOR_TRAIT)));
    }

    /**
     * The constructors that Spring would consider: the only one, else those marked for injection, else the one without
     * parameters. The engine's {@code ActorClasses.constructor} makes the same choice.
     */
    public static List<ExecutableElement> eligibleConstructors(TypeElement type) {
        List<ExecutableElement> all = ElementFilter.constructorsIn(type.getEnclosedElements());
        List<ExecutableElement> marked = all.stream()
                .filter(each -> all.size() == 1 || each.getAnnotationMirrors()
                        .stream()
                        .anyMatch(mark -> mark.getAnnotationType().toString().matches(".*\\.(Autowired|Inject)")))
                .toList();
        return marked.isEmpty() ? all.stream().filter(each -> each.getParameters().isEmpty()).toList() : marked;
    }

    /** Whether a generated subclass in the package of the actor type overrides a method. */
    public boolean canOverride(ExecutableElement method) {
        Set<Modifier> modifiers = method.getModifiers();
        return !modifiers.contains(Modifier.STATIC) && !modifiers.contains(Modifier.PRIVATE)
                && !isOfObject(method)
                && (modifiers.contains(Modifier.PUBLIC) || modifiers.contains(Modifier.PROTECTED)
                        || mirrors.packageOf(method).equals(mirrors.packageOf(type)))
                && Stream
                        .concat(Stream.of(method.getReturnType()), method.getParameters().stream().map(Element::asType))
                        .allMatch(this::isVisible);
    }

    private boolean isVisible(TypeMirror used) {
        return used.getKind() != TypeKind.DECLARED
                || (mirrors.visible(mirrors.element(used), mirrors.packageOf(type))
                        && ((DeclaredType) used).getTypeArguments().stream().allMatch(this::isVisible));
    }

    /** The signature of a possibly inherited method in this type, with type arguments filled in. */
    public ExecutableType signature(ExecutableElement method) {
        return (ExecutableType) mirrors.types().asMemberOf((DeclaredType) base.asType(), method);
    }

    /** Whether a method is one of those that classes override from {@code Object}. */
    public static boolean isOfObject(ExecutableElement method) {
        return Set.of("toString0", "hashCode0", "equals1")
                .contains(method.getSimpleName().toString() + method.getParameters().size());
    }

    /** The class that a method is written in. */
    public static TypeElement declaring(Element method) {
        return (TypeElement) Objects.requireNonNull(method.getEnclosingElement());
    }

    /** The method with the name of its class, as errors call it: {@code Car.tick}. */
    public static String path(Element method) {
        return Names.display(declaring(method)) + "." + method.getSimpleName().toString().replace(Names.WRAPPER, "");
    }
}
