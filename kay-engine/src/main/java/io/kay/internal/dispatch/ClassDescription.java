package io.kay.internal.dispatch;

import java.lang.classfile.Annotation;
import java.lang.classfile.AnnotationValue;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodSignature;
import java.lang.classfile.Signature;
import java.lang.classfile.attribute.RecordComponentInfo;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Spawning;
import io.kay.annotation.ActorTrait;
import io.kay.internal.guard.ActorClasses;
import io.kay.internal.message.CompiledAgainst.Role;

/**
 * Describes loaded classes in the words of {@code CompiledAgainst}; the processor has its mirror image.
 * Constants and components come from reflection. Declarations come from class files, because reflection does not see most
 * of kay's annotations, and would load each class that any method names.
 */
final class ClassDescription {

    /** The engine reads these itself, so no generated code depends on them. */
    private static final Set<String> READ_AT_RUN_TIME =
            Set.of("io.kay.internal.guard.DeathGuard", "io.kay.internal.guard.TaggedKeys",
                    "io.kay.internal.guard.UsesReserve");

    private final List<String> listed;

    /** For the classes with these binary names, which one annotation lists. */
    ClassDescription(List<String> listed) {
        this.listed = listed;
    }

    /** The constants of an enum, or the components of a record with their types. */
    List<String> parts(Class<?> type) {
        if (type.isEnum()) {
            return Arrays.stream(type.getEnumConstants()).map(constant -> ((Enum<?>) constant).name()).toList();
        }
        return type.isRecord() ? Arrays.stream(type.getRecordComponents()).map(this::component).toList()
                : List.of("neither an enum nor a record");
    }

    private String component(RecordComponent component) {
        String generic = component.getGenericSignature();
        return type(Signature.parseFrom(generic != null ? generic : component.getType().descriptorString())) + " "
                + component.getName();
    }

    /** The declarations that count for a role, sorted; empty if the class loader does not show the class files. */
    Optional<List<String>> declarations(Class<?> type, Role role) {
        Map<Class<?>, ClassModel> files = new LinkedHashMap<>();
        for (Class<?> each : supertypes(type)) {
            boolean counts = (role == Role.CLASS && !each.isInterface()) || role == Role.ACTOR || role == Role.ADDRESSED
                    || each == type || isMessage(each);
            if (counts && !isPlatform(each)) {
                Optional<ClassModel> file = ActorClasses.file(each);
                if (file.isEmpty()) {
                    return Optional.empty();
                }
                files.put(each, file.get());
            }
        }
        SortedSet<String> found = new TreeSet<>();
        if (role == Role.CLASS) {
            files.values().forEach(file -> storedFields(file, found));
        } else if (role == Role.ACTOR || role == Role.ADDRESSED) {
            Set<String> implemented = implemented(files);
            files.forEach((each, file) -> actor(each, file, each == type, implemented, found));
        } else {
            files.forEach((each, file) -> value(each, file, role, found));
        }
        return Optional.of(found.stream().filter(text -> role != Role.ADDRESSED || text.contains("@Key ")).toList());
    }

    private void storedFields(ClassModel file, Set<String> found) {
        for (FieldModel field : file.fields()) {
            if (Stream.of(AccessFlag.STATIC, AccessFlag.TRANSIENT, AccessFlag.SYNTHETIC)
                    .noneMatch(field.flags()::has)) {
                found.add(type(field.findAttribute(Attributes.signature())
                        .map(SignatureAttribute::asTypeSignature)
                        .orElseGet(() -> Signature.of(field.fieldTypeSymbol()))) + " " + field.fieldName());
            }
        }
    }

    /** A newer JDK or engine may declare more, and generated code stays valid. */
    private static boolean isPlatform(Class<?> type) {
        return type.getName().startsWith("java.") || type.getPackageName().equals("io.kay");
    }

    private static boolean isMessage(Class<?> type) {
        return Message.class.isAssignableFrom(type) || Spawning.class.isAssignableFrom(type)
                || KeyedSpawning.class.isAssignableFrom(type);
    }

    private static Set<String> implemented(Map<Class<?>, ClassModel> files) {
        Set<String> names = new HashSet<>();
        for (ClassModel file : files.values()) {
            methods(file).filter(method -> !method.flags().has(AccessFlag.ABSTRACT)
                    && !method.flags().has(AccessFlag.PRIVATE) && !method.flags().has(AccessFlag.STATIC))
                    .forEach(method -> names.add(nameAndArity(method)));
        }
        return names;
    }

    private static Stream<MethodModel> methods(ClassModel file) {
        return file.methods().stream().filter(method -> !method.flags().has(AccessFlag.SYNTHETIC));
    }

    private static String nameAndArity(MethodModel method) {
        return method.methodName().stringValue() + "/" + method.methodTypeSymbol().parameterCount();
    }

    private void actor(Class<?> type, ClassModel file, boolean isRoot, Set<String> implemented, Set<String> found) {
        String name = name(type.getName());
        annotations(file).forEach(annotation -> found.add(annotation + " " + name));
        for (Signature.ClassTypeSig supertype : supertypes(file)) {
            String binary = binaryName(supertype);
            if (!supertype.typeArgs().isEmpty() && !binary.startsWith("java.") && !binary.equals("io.kay.Actor")) {
                found.add(name + " is " + type(supertype));
            }
        }
        for (MethodModel method : methods(file).toList()) {
            MethodSignature signature = method.findAttribute(Attributes.signature())
                    .map(generic -> generic.asMethodSignature())
                    .orElseGet(() -> MethodSignature.of(method.methodTypeSymbol()));
            String parameters = signature.arguments().stream().map(this::type).collect(listing("(", ")"));
            boolean isState = method.flags().has(AccessFlag.ABSTRACT) && !implemented.contains(nameAndArity(method));
            SortedSet<String> annotations = annotations(method);
            if (method.methodName().equalsString("<init>")) {
                if (isRoot) {
                    found.add("new " + name + parameters);
                }
            } else if (isState || !annotations.isEmpty()) {
                found.add(prefix(annotations) + (isState ? "abstract " : "") + type(signature.result()) + " " + name
                        + "." + method.methodName().stringValue() + parameters);
            }
        }
        if (type.isAnnotationPresent(ActorTrait.class)) {
            Arrays.stream(type.getDeclaredClasses())
                    .filter(nested -> nested.isRecord() && isMessage(nested))
                    .forEach(nested -> found.add("record " + name(nested.getName())));
        }
    }

    private void value(Class<?> type, ClassModel file, Role role, Set<String> found) {
        String name = name(type.getName());
        List<Signature.ClassTypeSig> supertypes = supertypes(file);
        for (Class<?> implemented : type.getInterfaces()) {
            supertypes.stream()
                    .filter(each -> isMessage(implemented) && binaryName(each).equals(implemented.getName()))
                    .forEach(each -> found.add(name + " is " + type(each)));
        }
        if (role == Role.VALUE) {
            annotations(file).forEach(annotation -> found.add(annotation + " " + name));
        } else {
            file.findAttribute(Attributes.permittedSubclasses())
                    .ifPresent(permitted -> permitted.permittedSubclasses()
                            .forEach(each -> found.add(name + " permits " + type(each.asSymbol()))));
        }
        for (RecordComponentInfo component : file.findAttribute(Attributes.record())
                .map(record -> record.components())
                .orElse(List.of())) {
            String componentName = component.name().stringValue();
            SortedSet<String> annotations = annotations(component);
            methods(file).filter(method -> nameAndArity(method).equals(componentName + "/0"))
                    .forEach(accessor -> annotations.addAll(annotations(accessor)));
            if (role == Role.MESSAGE) {
                annotations.removeIf(each -> !each.equals("@Key") && !each.matches("@RequestId\\b.*"));
            }
            if (!annotations.isEmpty()) {
                found.add(prefix(annotations) + type(component.descriptorSymbol()) + " " + name + "." + componentName);
            }
        }
    }

    private static List<Signature.ClassTypeSig> supertypes(ClassModel file) {
        List<Signature.ClassTypeSig> all = new ArrayList<>();
        file.findAttribute(Attributes.signature()).ifPresentOrElse(generic -> {
            all.add(generic.asClassSignature().superclassSignature());
            all.addAll(generic.asClassSignature().superinterfaceSignatures());
        }, () -> file.interfaces().forEach(each -> all.add(Signature.ClassTypeSig.of(each.asSymbol()))));
        return all;
    }

    /** A class and all that it extends and implements. */
    private static Set<Class<?>> supertypes(Class<?> type) {
        Set<Class<?>> all = new LinkedHashSet<>(List.of(type));
        if (type.getSuperclass() != null) {
            all.addAll(supertypes(type.getSuperclass()));
        }
        Arrays.stream(type.getInterfaces()).forEach(each -> all.addAll(supertypes(each)));
        return all;
    }

    /** Those of kay, but for {@code @Hidden}, on which no generated code depends. */
    private SortedSet<String> annotations(AttributedElement element) {
        List<Annotation> all = new ArrayList<>();
        element.findAttribute(Attributes.runtimeVisibleAnnotations()).ifPresent(it -> all.addAll(it.annotations()));
        element.findAttribute(Attributes.runtimeInvisibleAnnotations()).ifPresent(it -> all.addAll(it.annotations()));
        return all.stream()
                .filter(annotation -> annotation.classSymbol().packageName().startsWith("io.kay."))
                .filter(annotation -> !annotation.classSymbol().packageName().equals("io.kay.hidden"))
                .filter(annotation -> !READ_AT_RUN_TIME
                        .contains(
                                annotation.classSymbol().packageName() + "." + annotation.classSymbol().displayName()))
                .map(this::annotation)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String prefix(SortedSet<String> annotations) {
        return annotations.stream().map(annotation -> annotation + " ").collect(Collectors.joining());
    }

    private String annotation(Annotation annotation) {
        return "@" + type(annotation.classSymbol()) + (annotation.elements().isEmpty() ? ""
                : annotation.elements()
                        .stream()
                        .map(element -> element.name().stringValue() + "=" + member(element.value()))
                        .sorted()
                        .collect(listing("(", ")")));
    }

    private String member(AnnotationValue value) {
        return switch (value) {
            case AnnotationValue.OfConstant constant -> constant.resolvedValue().toString();
            case AnnotationValue.OfEnum constant -> constant.constantName().stringValue();
            case AnnotationValue.OfClass type -> type(type.classSymbol());
            case AnnotationValue.OfAnnotation nested -> annotation(nested.annotation());
            case AnnotationValue.OfArray array -> array.values().stream().map(this::member).collect(listing("{", "}"));
        };
    }

    private String type(ClassDesc type) {
        return type(Signature.of(type));
    }

    private String type(Signature type) {
        return switch (type) {
            case Signature.BaseTypeSig base -> ClassDesc.ofDescriptor(base.signatureString()).displayName();
            case Signature.ArrayTypeSig array -> type(array.componentSignature()) + "[]";
            case Signature.TypeVarSig variable -> variable.identifier();
            case Signature.ClassTypeSig named -> name(binaryName(named)) + (named.typeArgs().isEmpty() ? ""
                    : named.typeArgs().stream().map(this::argument).collect(listing("<", ">")));
        };
    }

    /** No value has a wildcard, so its bound cannot matter. */
    private String argument(Signature.TypeArg argument) {
        return argument instanceof Signature.TypeArg.Bounded bounded
                && bounded.wildcardIndicator() == Signature.TypeArg.Bounded.WildcardIndicator.NONE
                        ? type(bounded.boundType())
                        : "?";
    }

    private static String binaryName(Signature.ClassTypeSig type) {
        return type.outerType().map(outer -> binaryName(outer) + "$").orElse("") + type.className().replace('/', '.');
    }

    /** Without the package, unless that is all which tells the class from a listed one. */
    private String name(String binary) {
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
