package io.kay.internal.processor.source;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.ModuleElement;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.QualifiedNameable;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.lang.model.util.Types;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

/** Questions to the compiler's model of the user's code that more than one reader asks. */
public final class Mirrors {

    private final Elements elements;
    private final Types types;
    private final @Nullable Trees trees;
    private final CompiledFiles compiled;

    public Mirrors(ProcessingEnvironment environment) {
        this.elements = environment.getElementUtils();
        this.types = environment.getTypeUtils();
        this.trees = Javac.trees(environment);
        this.compiled = new CompiledFiles(environment);
    }

    /** The syntax trees, null if the compiler is not javac. */
    @Nullable
    public Trees trees() {
        return trees;
    }

    public CompiledFiles compiled() {
        return compiled;
    }

    public Elements elements() {
        return elements;
    }

    public Types types() {
        return types;
    }

    /** Whether a type is this very class, whatever its arguments. */
    public boolean is(TypeMirror type, ClassName name) {
        return type.getKind() == TypeKind.DECLARED && is(element(type), name);
    }

    public boolean is(Element element, ClassName name) {
        return element instanceof QualifiedNameable named
                && named.getQualifiedName().contentEquals(name.canonicalName());
    }

    /** Whether a type is this very class, whatever its arguments. */
    public boolean isClass(TypeMirror type, TypeElement element) {
        return type.getKind() == TypeKind.DECLARED && element(type).equals(element);
    }

    /** The class of a declared type. */
    public TypeElement element(TypeMirror declared) {
        return (TypeElement) ((DeclaredType) declared).asElement();
    }

    /** The supertype of this class that a type has, with its type arguments; empty if there is none. */
    public Optional<DeclaredType> as(TypeMirror type, ClassName name) {
        if (is(type, name)) {
            return Optional.of((DeclaredType) type);
        }
        for (TypeMirror supertype : types.directSupertypes(type)) {
            Optional<DeclaredType> found = as(supertype, name);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Whether a class implements {@code Actor} of itself. */
    public boolean isActorOfItself(TypeElement type) {
        return as(type.asType(), Names.ACTOR)
                .filter(actor -> actor.getTypeArguments().size() == 1)
                .filter(actor -> isClass(actor.getTypeArguments().getFirst(), type))
                .isPresent();
    }

    public Optional<AnnotationMirror> annotation(Element element, ClassName name) {
        for (AnnotationMirror annotation : element.getAnnotationMirrors()) {
            if (is(annotation.getAnnotationType().asElement(), name)) {
                return Optional.of(annotation);
            }
        }
        return Optional.empty();
    }

    public boolean has(Element element, ClassName annotation) {
        return annotation(element, annotation).isPresent();
    }

    /** A member of an annotation, or its default. */
    public AnnotationValue value(AnnotationMirror annotation, String member) {
        for (var entry : elements.getElementValuesWithDefaults(annotation).entrySet()) {
            if (entry.getKey().getSimpleName().contentEquals(member)) {
                return entry.getValue();
            }
        }
        throw new IllegalArgumentException(annotation + " has no member " + member);
    }

    /** The authority that an annotation for pages in browsers asks for; empty if the element has no such annotation. */
    public Optional<String> authority(Element element, ClassName annotation) {
        return annotation(element, annotation).map(mirror -> (String) value(mirror, "authority").getValue());
    }

    /** A class and all it inherits from except {@code Object}, supertypes before their subtypes. */
    public SequencedSet<TypeElement> hierarchy(TypeElement type) {
        SequencedSet<TypeElement> found = new LinkedHashSet<>();
        collectHierarchy(type, found);
        return found;
    }

    private void collectHierarchy(TypeElement type, Set<TypeElement> found) {
        if (found.contains(type)) {
            return;
        }
        if (type.getSuperclass().getKind() == TypeKind.DECLARED) {
            collectHierarchy(element(type.getSuperclass()), found);
        }
        for (TypeMirror superinterface : type.getInterfaces()) {
            if (superinterface.getKind() == TypeKind.DECLARED) {
                collectHierarchy(element(superinterface), found);
            }
        }
        if (!type.getQualifiedName().contentEquals("java.lang.Object")) {
            found.add(type);
        }
    }

    /** The traits among a type and its supertypes. */
    public List<TypeElement> traits(TypeElement type) {
        return hierarchy(type).stream().filter(supertype -> has(supertype, Names.ACTOR_TRAIT)).toList();
    }

    public PackageElement packageOf(Element element) {
        return elements.getPackageOf(element);
    }

    /** A class and all classes inside it, outer ones first. */
    public static Stream<TypeElement> withNested(TypeElement type) {
        return Stream.concat(Stream.of(type),
                ElementFilter.typesIn(type.getEnclosedElements()).stream().flatMap(Mirrors::withNested));
    }

    /** The outermost class around a class, or the class itself. */
    public TypeElement outermost(TypeElement type) {
        return type.getEnclosingElement() instanceof TypeElement outer ? outermost(outer) : type;
    }

    /** Whether all code in a package can name a class. */
    public boolean visible(TypeElement type, PackageElement from) {
        return isPublic(type) || (packageOf(type).equals(from) && !isPrivate(type));
    }

    /** Whether code beside an element can name a class: a module may not read the one that has it. */
    public boolean canName(ClassName name, Element beside) {
        ModuleElement module = elements.getModuleOf(beside);
        return module == null || elements.getTypeElement(module, name.canonicalName()) != null;
    }

    /** Whether a class and all classes around it are public. */
    public boolean isPublic(TypeElement type) {
        return type.getModifiers().contains(Modifier.PUBLIC)
                && (!(type.getEnclosingElement() instanceof TypeElement outer) || isPublic(outer));
    }

    /** Whether a class or one around it is private. */
    public boolean isPrivate(TypeElement type) {
        return type.getModifiers().contains(Modifier.PRIVATE)
                || (type.getEnclosingElement() instanceof TypeElement outer && isPrivate(outer));
    }

    /** A type as a person would write it, without packages. */
    public String display(TypeMirror type) {
        return TypeName.get(type).toString().replaceAll("\\b(?:\\p{javaLowerCase}\\w*\\.)+", "");
    }

    /** The primitive that a type is or boxes, else the type itself. */
    public TypeMirror unboxed(TypeMirror type) {
        TypeName name = TypeName.get(type);
        return name.isBoxedPrimitive() ? types.unboxedType(type) : type;
    }

    /** The records directly in a package and directly in a class. */
    public List<TypeElement> recordsIn(Element packageOrClass) {
        return ElementFilter.typesIn(packageOrClass.getEnclosedElements()).stream().filter(this::isRecord).toList();
    }

    /** The field of a record's component: compilers know its line, but not the line of the component. */
    public Element field(TypeElement type, RecordComponentElement component) {
        return ElementFilter.fieldsIn(type.getEnclosedElements())
                .stream()
                .filter(field -> field.getSimpleName().equals(component.getSimpleName()))
                .findFirst()
                .<Element>map(field -> field)
                .orElse(component);
    }

    /** Whether an exception type must be declared. */
    public boolean isChecked(TypeMirror exception) {
        return exception.getKind() == TypeKind.DECLARED
                && as(exception, ClassName.get(RuntimeException.class)).isEmpty()
                && as(exception, ClassName.get(Error.class)).isEmpty();
    }

    public boolean isRecord(TypeElement type) {
        return type.getKind() == ElementKind.RECORD;
    }

    /** The names that something had before. */
    public List<String> formerNames(Element element) {
        return annotation(element, Names.FORMERLY).map(annotation -> ((List<?>) value(annotation, "value").getValue())
                .stream()
                .map(name -> (String) ((AnnotationValue) name).getValue())
                .toList()).orElse(List.of());
    }

    /** Whether an actor type is a plain class: one that is not abstract, or has fields for state. */
    public boolean isPlain(TypeElement type) {
        return type.getKind() == ElementKind.CLASS && has(type, Names.ACTOR_TYPE)
                && (!type.getModifiers().contains(Modifier.ABSTRACT) || !variableFields(type).isEmpty());
    }

    /** The instance fields of a class that are not final, those of superclasses first. */
    public List<VariableElement> variableFields(TypeElement type) {
        return hierarchy(type).stream()
                .flatMap(each -> ElementFilter.fieldsIn(each.getEnclosedElements()).stream())
                .filter(field -> !field.getModifiers().contains(Modifier.FINAL)
                        && !field.getModifiers().contains(Modifier.STATIC))
                .toList();
    }
}
