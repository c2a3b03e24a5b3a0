package io.kay.internal.processor.write;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.util.ElementFilter;

import io.kay.internal.processor.read.ValueClasses;
import io.kay.internal.processor.source.DeclaredOrder;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.write.Assumptions.Role;

/**
 * Describes classes for {@code @CompiledAgainst}. The engine's class of the same name describes loaded classes, and refuses to
 * start unless it comes to the same texts. So they hold only what a class file shows too, and their form never changes.
 *
 * @param listed the binary names of the classes that one annotation lists
 */
record ClassDescription(Mirrors mirrors, List<String> listed) {

    /** The engine reads these itself, so no generated code depends on them. */
    private static final Set<String> READ_AT_RUN_TIME =
            Set.of("io.kay.internal.guard.DeathGuard", "io.kay.internal.guard.TaggedKeys",
                    "io.kay.internal.guard.UsesReserve");

    /** The constants of an enum, or the components of a record with their types. */
    List<String> parts(TypeElement type) {
        if (mirrors.isRecord(type)) {
            return type.getRecordComponents()
                    .stream()
                    .map(each -> type(each.asType()) + " " + each.getSimpleName())
                    .toList();
        }
        return DeclaredOrder.constants(type);
    }

    /** The declarations that count for a role, sorted. */
    List<String> declarations(TypeElement type, Role role) {
        if (role == Role.CLASS) {
            return new ValueClasses(mirrors).fields(type)
                    .stream()
                    .map(field -> type(field.asType()) + " " + field.getSimpleName())
                    .sorted()
                    .toList();
        }
        List<TypeElement> hierarchy = mirrors.hierarchy(type).stream().filter(each -> !isPlatform(each)).toList();
        SortedSet<String> found = new TreeSet<>();
        if (role == Role.ACTOR || role == Role.ADDRESSED) {
            Set<String> implemented = implemented(hierarchy);
            hierarchy.forEach(each -> actor(each, each.equals(type), implemented, found));
        } else {
            hierarchy.stream()
                    .filter(each -> each.equals(type) || isMessage(each.asType()))
                    .forEach(each -> value(each, role, found));
        }
        return found.stream().filter(text -> role != Role.ADDRESSED || text.contains("@Key ")).toList();
    }

    /** A newer JDK or engine may declare more, and generated code stays valid. */
    private boolean isPlatform(TypeElement type) {
        return binaryName(type).startsWith("java.")
                || mirrors.packageOf(type).getQualifiedName().contentEquals("io.kay");
    }

    private boolean isMessage(TypeMirror type) {
        return Stream.of(Names.MESSAGE, Names.SPAWNING, Names.KEYED_SPAWNING)
                .anyMatch(marker -> mirrors.as(type, marker).isPresent());
    }

    private static Set<String> implemented(List<TypeElement> hierarchy) {
        return hierarchy.stream()
                .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream())
                .filter(method -> Stream.of(Modifier.ABSTRACT, Modifier.PRIVATE, Modifier.STATIC)
                        .noneMatch(method.getModifiers()::contains))
                .map(ClassDescription::nameAndArity)
                .collect(Collectors.toSet());
    }

    private static String nameAndArity(ExecutableElement method) {
        return method.getSimpleName() + "/" + method.getParameters().size();
    }

    private void actor(TypeElement type, boolean isRoot, Set<String> implemented, Set<String> found) {
        String name = name(type);
        annotations(type).forEach(annotation -> found.add(annotation + " " + name));
        List<TypeMirror> supertypes = new ArrayList<>(type.getInterfaces());
        supertypes.add(type.getSuperclass());
        for (TypeMirror supertype : supertypes) {
            if (supertype instanceof DeclaredType declared && !declared.getTypeArguments().isEmpty()
                    && !binaryName(mirrors.element(declared)).startsWith("java.")
                    && !mirrors.is(declared, Names.ACTOR)) {
                found.add(name + " is " + type(declared));
            }
        }
        if (isRoot) {
            ElementFilter.constructorsIn(type.getEnclosedElements())
                    .forEach(constructor -> found.add("new " + name + parameters(constructor)));
        }
        for (ExecutableElement method : ElementFilter.methodsIn(type.getEnclosedElements())) {
            boolean isState =
                    method.getModifiers().contains(Modifier.ABSTRACT) && !implemented.contains(nameAndArity(method));
            SortedSet<String> annotations = annotations(method);
            if (isState || !annotations.isEmpty()) {
                found.add(prefix(annotations) + (isState ? "abstract " : "") + type(method.getReturnType()) + " " + name
                        + "." + method.getSimpleName() + parameters(method));
            }
        }
        if (mirrors.has(type, Names.ACTOR_TRAIT)) {
            mirrors.recordsIn(type)
                    .stream()
                    .filter(nested -> isMessage(nested.asType()))
                    .forEach(nested -> found.add("record " + name(nested)));
        }
    }

    private String parameters(ExecutableElement method) {
        return method.getParameters().stream().map(each -> type(each.asType())).collect(listing("(", ")"));
    }

    private void value(TypeElement type, Role role, Set<String> found) {
        String name = name(type);
        type.getInterfaces().stream().filter(this::isMessage).forEach(each -> found.add(name + " is " + type(each)));
        if (role == Role.VALUE) {
            annotations(type).forEach(annotation -> found.add(annotation + " " + name));
        } else {
            type.getPermittedSubclasses().forEach(each -> found.add(name + " permits " + erased(each)));
        }
        for (RecordComponentElement component : type.getRecordComponents()) {
            SortedSet<String> annotations = annotations(component);
            annotations.addAll(annotations(component.getAccessor()));
            if (role == Role.MESSAGE) {
                annotations.removeIf(each -> !each.equals("@Key") && !each.matches("@RequestId\\b.*"));
            }
            if (!annotations.isEmpty()) {
                found.add(prefix(annotations) + erased(component.asType()) + " " + name + "."
                        + component.getSimpleName());
            }
        }
    }

    /** Those of kay that reach the class file. */
    private SortedSet<String> annotations(Element element) {
        SortedSet<String> found = new TreeSet<>();
        for (AnnotationMirror annotation : element.getAnnotationMirrors()) {
            TypeElement type = mirrors.element(annotation.getAnnotationType());
            if (mirrors.packageOf(type).getQualifiedName().toString().startsWith("io.kay.") && !isSourceOnly(type)
                    && !READ_AT_RUN_TIME.contains(binaryName(type))
                    && !mirrors.is(type, Names.HIDDEN)) { // no generated code depends on it
                found.add(annotation(annotation));
            }
        }
        return found;
    }

    private static boolean isSourceOnly(TypeElement annotation) {
        Retention retention = annotation.getAnnotation(Retention.class);
        return retention != null && retention.value() == RetentionPolicy.SOURCE;
    }

    private static String prefix(SortedSet<String> annotations) {
        return annotations.stream().map(annotation -> annotation + " ").collect(Collectors.joining());
    }

    private String annotation(AnnotationMirror annotation) {
        return "@" + type(annotation.getAnnotationType()) + (annotation.getElementValues().isEmpty() ? ""
                : annotation.getElementValues()
                        .entrySet()
                        .stream()
                        .map(entry -> entry.getKey().getSimpleName() + "=" + member(entry.getValue()))
                        .sorted()
                        .collect(listing("(", ")")));
    }

    private String member(AnnotationValue value) {
        return switch (value.getValue()) {
            case VariableElement constant -> constant.getSimpleName().toString();
            case TypeMirror type -> erased(type);
            case AnnotationMirror nested -> annotation(nested);
            case List<?> values ->
                values.stream().map(each -> member((AnnotationValue) each)).collect(listing("{", "}"));
            case Object constant -> constant.toString();
        };
    }

    private String erased(TypeMirror type) {
        return type(mirrors.types().erasure(type));
    }

    /** No value has a wildcard, so its bound cannot matter. */
    private String type(TypeMirror type) {
        if (type.getKind() == TypeKind.WILDCARD) {
            return "?";
        }
        return switch (type) {
            case ArrayType array -> type(array.getComponentType()) + "[]";
            case TypeVariable variable -> variable.asElement().getSimpleName().toString();
            case DeclaredType declared -> name(mirrors.element(declared)) + (declared.getTypeArguments().isEmpty() ? ""
                    : declared.getTypeArguments().stream().map(this::type).collect(listing("<", ">")));
            default -> type.getKind().name().toLowerCase(Locale.ROOT);
        };
    }

    private String binaryName(TypeElement type) {
        return mirrors.elements().getBinaryName(type).toString();
    }

    /** Without the package, unless that is all which tells the class from a listed one. */
    private String name(TypeElement type) {
        String binary = binaryName(type);
        String simple = withoutPackage(binary);
        boolean ambiguous =
                !listed.contains(binary) && listed.stream().anyMatch(other -> withoutPackage(other).equals(simple));
        return (ambiguous ? binary : simple).replace('$', '.');
    }

    private static String withoutPackage(String binary) {
        return binary.substring(binary.lastIndexOf('.') + 1);
    }

    private static Collector<CharSequence, ?, String> listing(String open, String close) {
        return Collectors.joining(", ", open, close);
    }
}
