package io.kay.internal.processor.check.declaration;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.declaration.ValueUses.Role;
import io.kay.internal.processor.read.Converters;
import io.kay.internal.processor.read.HiddenMarks;
import io.kay.internal.processor.read.ValueClasses;
import io.kay.internal.processor.source.Annotations;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Places;

/**
 * Refuses each annotation of kay that stands where nothing reads it. It runs once, when all classes of a compilation
 * are known and none has an error. {@code AnnotationPlacesTests} has the table of all annotations and places.
 */
public final class PlacementCheck implements Check<List<TypeElement>> {

    private static final ClassName REPOSITORY = ClassName.get("io.kay.repository", "KayRepository");
    private static final ClassName KEEP_HISTORY = ClassName.get("io.kay.events.history", "KeepHistory");

    private static final String STATE = "the state of an actor type; move it to such a field or abstract getter";
    private static final String CALL = "a handler; move it to a public method of a plain actor class";

    private final Mirrors mirrors;
    private final Findings findings;
    private final Places places;
    /** For the supertypes and values of this compilation's actor types, one such type. */
    private final Map<TypeElement, TypeElement> users = new LinkedHashMap<>();
    private final Set<TypeElement> compiled = new HashSet<>();
    private final Set<TypeElement> inherited = new HashSet<>();
    private final Map<TypeElement, Set<Role>> roles = new HashMap<>();
    /** The values in the state of classes with accessors. */
    private final Set<TypeElement> behindAccessors = new HashSet<>();

    public PlacementCheck(Mirrors mirrors, Findings findings) {
        this.mirrors = mirrors;
        this.findings = findings;
        this.places = new Places(mirrors);
    }

    /** Looks at all classes that the user has written, and at those of libraries that their actor types use. */
    @Override
    public void check(List<TypeElement> types) {
        compiled.addAll(types);
        types.stream().filter(type -> mirrors.has(type, Names.ACTOR_TYPE)).forEach(this::checkActor);
        Stream<TypeElement> ofLibraries = users.keySet()
                .stream()
                .filter(type -> !ValueClasses.isForeign(type) && (isActor(type) || !isAbstract(type)));
        for (TypeElement type : Stream.concat(types.stream(), ofLibraries).distinct().toList()) {
            TypeElement user = users.getOrDefault(type, type);
            new ConverterCheck(mirrors, findings).checkNamed(type, user);
            Stream.concat(Stream.of(type), members(type)).forEach(element -> checkAnnotations(element, type, user));
        }
    }

    private void checkActor(TypeElement actor) {
        for (TypeElement above : mirrors.hierarchy(actor)) {
            inherited.add(above);
            users.putIfAbsent(above, actor);
        }
        for (ValueUses.Use use : ValueUses.of(mirrors, actor).all()) {
            if (!ValueClasses.isForeign(mirrors.element(use.type()))) {
                for (TypeElement value : mirrors.hierarchy(mirrors.element(use.type()))) {
                    roles.computeIfAbsent(value, _ -> EnumSet.noneOf(Role.class)).add(use.role());
                    users.putIfAbsent(value, actor);
                }
                if (use.role() == Role.STATE && !mirrors.isPlain(actor)) {
                    behindAccessors.add(mirrors.element(use.type()));
                }
            }
        }
    }

    /** The annotations of a record's component show on its field, or else on its accessor. */
    private Stream<Element> members(TypeElement type) {
        return type.getEnclosedElements()
                .stream()
                .filter(member -> member instanceof VariableElement || member instanceof ExecutableElement)
                .filter(member -> member.getKind() != ElementKind.RECORD_COMPONENT)
                .flatMap(member -> Stream.concat(Stream.of(member),
                        member instanceof ExecutableElement method ? method.getParameters().stream() : Stream.of()));
    }

    private void checkAnnotations(Element element, TypeElement owner, TypeElement user) {
        Element component = component(element, owner).orElse(element);
        Stream.of(element, component)
                .flatMap(each -> each.getAnnotationMirrors().stream())
                .flatMap(Annotations::repeated)
                .map(AnnotationMirror::getAnnotationType)
                .map(mirrors::element)
                .filter(annotation -> annotation.getQualifiedName().toString().startsWith("io.kay."))
                .distinct()
                .filter(annotation -> !isCopy(element, owner, ClassName.get(annotation)))
                .forEach(annotation -> whyNot(annotation.getSimpleName().toString(), element, owner)
                        .ifPresent(why -> findings.forbid(element, user, Places.path(element) + ": @"
                                + annotation.getSimpleName() + " has no effect, because " + why + hint(why, owner))));
    }

    /** This compilation cannot see whether an actor type of another one extends a class. */
    private String hint(String why, TypeElement owner) {
        boolean mayBeBase = owner.getKind() == ElementKind.CLASS && !owner.getModifiers().contains(Modifier.FINAL)
                && !mayBeActor(owner) && !isService(owner) && !roles.containsKey(owner);
        return mayBeBase && why.matches(".*(actor type|handler).*")
                ? ". If " + Names.display(owner) + " is meant as an actor type, write @ActorType on it; if as a"
                        + " superclass of one, declare it abstract"
                : "";
    }

    private Optional<? extends Element> componentNamed(Element element, TypeElement owner) {
        return owner.getRecordComponents()
                .stream()
                .filter(component -> component.getSimpleName().equals(element.getSimpleName()))
                .findFirst();
    }

    private Optional<Element> component(Element element, TypeElement owner) {
        return isInstanceField(element) ? componentNamed(element, owner).map(Element.class::cast) : Optional.empty();
    }

    /** Whether the compiler has copied an annotation from a component to its accessor or to the constructor. */
    private boolean isCopy(Element element, TypeElement owner, ClassName annotation) {
        boolean mayBeCopy = element instanceof ExecutableElement method ? HiddenMarks.isAccessor(method)
                : element.getKind() == ElementKind.PARAMETER
                        && element.getEnclosingElement() instanceof ExecutableElement around
                        && around.getKind() == ElementKind.CONSTRUCTOR;
        return mayBeCopy && ElementFilter.fieldsIn(owner.getEnclosedElements())
                .stream()
                .filter(field -> mirrors.isRecord(owner) && field.getSimpleName().equals(element.getSimpleName()))
                .anyMatch(field -> mirrors.has(field, annotation)
                        || component(field, owner).filter(own -> mirrors.has(own, annotation)).isPresent());
    }

    /** Why an annotation has no effect, with the way out. The other checks refuse what is not named here. */
    private Optional<String> whyNot(String annotation, Element at, TypeElement owner) {
        return switch (annotation) {
            case "Key" -> unless(isState(at, owner) || mirrors.isRecord(owner), STATE);
            case "GeneratedKey", "Index", "OrderedIndex", "Unique" -> unless(isState(at, owner), STATE);
            case "ShardKey" -> unless(
                    hasRole(owner, Role.KEY) || (!isMessage(owner) && (!roles.containsKey(owner) || isShared(owner))),
                    "a part of a key; move it to a component of the record that is the type of the @Key");
            case "MaxLength" -> whyNoBound(at, owner);
            case "Hidden" -> unless(
                    isValue(at, owner) || isMigrated(at) || (isInstanceField(at) && !places.isBean(owner))
                            || (at.getKind() == ElementKind.METHOD && !places.isBean(owner)),
                    "values that kay keeps; move it to a field of the state, a handler's parameter, or a part of these");
            case "Backfill" -> unless(isValue(at, owner) || isMigrated(at) || isOfTransaction(at),
                    "stored values; move it to a field of the state, a handler's parameter, or a part of these");
            case "Formerly" -> unless(mayBeRenamed(at, owner),
                    "names that kay stores; move it to the renamed field, handler, parameter, record or constant");
            case "RequestId" -> unless(mirrors.isRecord(owner) ? isInstanceField(at)
                    : isArgument(at, owner) || isOfTransaction(at),
                    "a parameter of a handler, or of a bean's method with @Transactional(\"kay\"); move it there");
            case "Caller" -> unless(isArgument(at, owner) || (mirrors.isRecord(owner) && isInstanceField(at)),
                    "a parameter of a handler with @FromBrowser; move it there");
            case "Essential" -> unless(at.equals(owner) ? isMessage(owner) : isCall(at, owner),
                    CALL + ", or to the record of a message");
            case "AnswersLater" -> unless(isCall(at, owner), CALL);
            case "FromBrowser" -> whyNotFromBrowser(at, owner);
            case "MayBeStale" -> unless(mayBeStale(at, owner),
                    "a question or a repository; move it to a handler that reads, its record, or the repository");
            case "Spawn", "Receive", "OnAlarm" -> unless(mayBeActor(owner), "a method of an actor type; move it there");
            case "Correction" -> unless(isHandler(at, owner), CALL);
            case "ErasesHistory" -> unless(isHandler(at, owner), CALL).or(() -> unless(
                    !mirrors.has(owner, Names.ACTOR_TYPE) || mirrors.has(owner, KEEP_HISTORY),
                    "a type with a history; add @KeepHistory to " + Names.display(owner)));
            case "ExpireWhenIdle", "UniqueTogether" -> unless(mayBeActor(owner), "an actor type; move it there");
            case "OnFailure", "DropsDeadLetters" ->
                unless(mayBeActor(owner) && owner.getKind().isClass() && !isInPages(owner),
                        "an actor type on the server, or its superclass; move it there");
            case "KeepHistory", "KeepArguments" -> unless(mirrors.has(owner, Names.ACTOR_TYPE) && !isInPages(owner),
                    "the class of an actor type on the server, and is not inherited; move it there");
            case "ConvertedBy" -> unless(!(isService(owner) || isConverter(owner)) || hasTransactions(owner)
                    || !ElementFilter.typesIn(owner.getEnclosedElements()).isEmpty(),
                    "a value, or the actor type that uses it; move it there");
            case "KeepsOrder" -> unless(new Converters(mirrors).read(owner).isPresent(),
                    "a converter; move it to the class with toStored and fromStored");
            case "KayListener", "KayTask", "KaySchedule" -> unless(
                    places.isBean(owner) || !(isActor(owner) || isPart(at, owner) || isService(owner)
                            || roles.containsKey(owner)),
                    "a method of a bean; move it to a @Component");
            case "ByKey", "IdempotencyKey" -> unless(!isActor(owner)
                    && at.getEnclosingElement() instanceof ExecutableElement method && places.mayBeMapped(method),
                    "a parameter of a controller's mapped method; move it there");
            case "CheckReturnValue" -> unless(
                    !(at instanceof ExecutableElement method) || method.getReturnType().getKind() != TypeKind.VOID,
                    "a method with a result; remove it");
            case "KayTest" -> unless(!isActor(owner) && !roles.containsKey(owner) && !isService(owner)
                    && !isMessage(owner) && !isConverter(owner), "a test class; move it there");
            default -> Optional.empty();
        };
    }

    private static Optional<String> unless(boolean fits, String place) {
        return fits ? Optional.empty() : Optional.of("it is for " + place);
    }

    private Optional<String> whyNoBound(Element at, TypeElement owner) {
        if (isState(at, owner)) {
            return Optional.empty(); // MaxLengths has judged its type
        }
        TypeMirror declared = at instanceof ExecutableElement method ? method.getReturnType() : at.asType();
        TypeMirror type = mirrors.is(declared, Names.OPTIONAL)
                ? ((DeclaredType) declared).getTypeArguments()
                        .stream()
                        .<TypeMirror>map(each -> each)
                        .findFirst()
                        .orElse(declared)
                : declared;
        boolean isOnlyGiven = isPart(at, owner) && (mirrors.has(owner, Names.REFUSAL) ? !roles.containsKey(owner)
                : EnumSet.of(Role.RESULT).equals(roles.get(owner)) && !isShared(owner));
        boolean hasLength = mirrors.is(type, ClassName.get(String.class)) || type.getKind() == TypeKind.ARRAY
                || (type.getKind() == TypeKind.DECLARED && Stream.of(Collection.class, Map.class)
                        .anyMatch(container -> mirrors.as(type, ClassName.get(container)).isPresent()));
        return unless(isArgument(at, owner) || (isPart(at, owner) && !isOnlyGiven),
                "what kay stores or a handler takes; move it to a field of the state or a handler's parameter")
                .or(() -> unless(hasLength, "a String, a collection, a map or an array, and not for "
                        + mirrors.display(declared) + "; remove it"))
                .or(() -> unless(!behindAccessors.contains(owner) || !mirrors.display(type).equals("byte[]"),
                        "no byte[] in the state of a class with accessors; check the length in the handler"));
    }

    /** Whether an actor type of another compilation may well use a value in another way than those of this one. */
    private boolean isShared(TypeElement value) {
        return !compiled.contains(value)
                || (value.getModifiers().contains(Modifier.PUBLIC) && !value.getNestingKind().isNested());
    }

    private static boolean isAbstract(TypeElement type) {
        return type.getModifiers().contains(Modifier.ABSTRACT);
    }

    private Optional<String> whyNotFromBrowser(Element at, TypeElement owner) {
        if (!at.equals(owner)) {
            return unless(isCall(at, owner), CALL + ", or to the record of a message");
        }
        // Beside handlers that have it themselves it is harmless, unless it seems to demand an authority for them.
        boolean isHarmless =
                mirrors.authority(owner, Names.FROM_BROWSER).orElse("").isEmpty()
                        && hasMember(owner, Names.FROM_BROWSER);
        return unless(isMessage(owner)
                || (mirrors.has(owner, Names.ACTOR_TYPE) && (isHarmless || !mirrors.traits(owner).isEmpty())),
                "one handler or record, and on an actor type only for the messages of its traits; move it, with its"
                        + " authority, to each handler or record that pages may send");
    }

    private boolean mayBeStale(Element at, TypeElement owner) {
        if (mirrors.as(owner.asType(), REPOSITORY).isPresent()) {
            return true;
        } else if (at.equals(owner)) {
            return isMessage(owner) && mirrors.as(owner.asType(), Names.QUESTION).isPresent();
        }
        return isCall(at, owner) && !mirrors.has(at, Names.SPAWN);
    }

    /** Any other class may be an event, a converter or a converted class. If it is none, its name is not stored. */
    private boolean mayBeRenamed(Element at, TypeElement owner) {
        if (at.equals(owner)) {
            return mirrors.has(owner, Names.ACTOR_TYPE)
                    || (!isActor(owner) && (!isService(owner) || hasTransactions(owner)));
        }
        return at.getKind() == ElementKind.ENUM_CONSTANT || isValue(at, owner) || isCall(at, owner) || isMigrated(at)
                || mirrors.has(at, Names.MIGRATION) || isOfTransaction(at);
    }

    private boolean isActor(TypeElement type) {
        return inherited.contains(type) || mirrors.has(type, Names.ACTOR_TRAIT);
    }

    /**
     * An actor type of another compilation may extend an interface, an abstract class, or one with a key or handlers.
     */
    private boolean mayBeActor(TypeElement type) {
        return isActor(type) || (!roles.containsKey(type) && !isService(type)
                && MessageDeclaration.of(type, mirrors).isEmpty()
                && (type.getKind() == ElementKind.INTERFACE || (type.getKind() == ElementKind.CLASS
                        && !type.getModifiers().contains(Modifier.FINAL)
                        && (isAbstract(type)
                                || hasMember(type, Names.KEY, Names.SPAWN, Names.RECEIVE, Names.ON_ALARM)))));
    }

    private boolean hasMember(TypeElement type, ClassName... marks) {
        return mirrors.hierarchy(type)
                .stream()
                .flatMap(each -> each.getEnclosedElements().stream())
                .anyMatch(member -> Stream.of(marks).anyMatch(mark -> mirrors.has(member, mark)));
    }

    private boolean isService(TypeElement type) {
        return places.isBean(type) || mirrors.as(type.asType(), REPOSITORY).isPresent();
    }

    /** Whether a class only converts another one. A value may also be its own converter. */
    private boolean isConverter(TypeElement type) {
        return new Converters(mirrors).read(type).filter(found -> !mirrors.isClass(found.value(), type)).isPresent();
    }

    private boolean isInPages(TypeElement type) {
        return mirrors.has(type, Names.IN_BROWSER);
    }

    private boolean isMessage(TypeElement type) {
        return mirrors.isRecord(type) && MessageDeclaration.of(type, mirrors).isPresent();
    }

    private boolean hasRole(TypeElement type, Role role) {
        return roles.getOrDefault(type, Set.of()).contains(role);
    }

    private static boolean isInstanceField(Element at) {
        return at.getKind() == ElementKind.FIELD && !at.getModifiers().contains(Modifier.STATIC);
    }

    private boolean isState(Element at, TypeElement owner) {
        return mayBeActor(owner) && (at instanceof ExecutableElement method ? Members.isGetter(method)
                : isInstanceField(at) && !at.getModifiers().contains(Modifier.FINAL));
    }

    /**
     * Whether an element is a stored field of a record or a class that may be a value, or the accessor of a component.
     */
    private boolean isPart(Element at, TypeElement owner) {
        return !isActor(owner) && !places.isBean(owner) && owner.getKind() != ElementKind.ENUM
                && (at instanceof ExecutableElement method ? HiddenMarks.isAccessor(method)
                        : at.getKind() == ElementKind.FIELD && Collections.disjoint(at.getModifiers(),
                                Set.of(Modifier.STATIC, Modifier.TRANSIENT)));
    }

    private boolean isValue(Element at, TypeElement owner) {
        return isState(at, owner) || isPart(at, owner) || isArgument(at, owner)
                || (at instanceof ExecutableElement getter && Members.isGetter(getter) && roles.containsKey(owner));
    }

    private boolean isCall(Element at, TypeElement owner) {
        return places.hasFormOfCall(at) && mayBeActor(owner)
                && (mirrors.isPlain(owner) || !mirrors.has(owner, Names.ACTOR_TYPE));
    }

    private boolean isHandler(Element at, TypeElement owner) {
        return isCall(at, owner)
                || (mayBeActor(owner) && at instanceof ExecutableElement method && places.takesRecord(method));
    }

    private boolean isArgument(Element at, TypeElement owner) {
        return at.getKind() == ElementKind.PARAMETER && isCall(Objects.requireNonNull(at.getEnclosingElement()), owner);
    }

    private boolean isMigrated(Element at) {
        return at.getKind() == ElementKind.PARAMETER
                && mirrors.has(Objects.requireNonNull(at.getEnclosingElement()), Names.MIGRATION);
    }

    /** Whether an element is a bean's transactional method, or its parameter. */
    private boolean isOfTransaction(Element at) {
        return (at.getKind() == ElementKind.PARAMETER ? at.getEnclosingElement()
                : at) instanceof ExecutableElement method
                && method.getKind() == ElementKind.METHOD && !isActor(Members.declaring(method))
                && places.isTransactional(method);
    }

    private boolean hasTransactions(TypeElement type) {
        return mirrors.hierarchy(type)
                .stream()
                .flatMap(each -> ElementFilter.methodsIn(each.getEnclosedElements()).stream())
                .anyMatch(places::isTransactional);
    }
}
