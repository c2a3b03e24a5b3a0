package io.kay.internal.processor.write.page;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.Scalar;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.read.BrowserValues;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Writes TypeScript types. Each record, enum, actor type and trait that is mentioned is declared in the same module,
 * wherever its class is: TypeScript compares types by what they contain.
 */
final class PageTypes {

    private final Mirrors mirrors;
    private final String packageName;
    private final PageMember module;
    private final Map<TypeName, String> paths = new HashMap<>();

    /** @param module where types are declared */
    PageTypes(Mirrors mirrors, String packageName, PageMember module) {
        this.mirrors = mirrors;
        this.packageName = packageName;
        this.module = module;
    }

    /** A type such as {@code readonly string[]}. */
    String of(Shape shape) {
        return switch (shape) {
            case Shape.Primitive primitive -> of(primitive.scalar());
            case Shape.Text _,Shape.Decimal _ -> "string";
            case Shape.Address address -> "kay.Id<"
                    + BrowserValues.addressed(address, mirrors).map(this::actor).orElse("unknown") + ">";
            case Shape.Value value -> "{ "
                    + String.join(" ", value.value()
                            .eachPart((part, _) -> "readonly " + part.name() + ": " + of(part.scalar()) + ";"))
                    + " }";
            case Shape.Enumeration enumeration -> enumeration(enumeration);
            case Shape.Sequence sequence when sequence.bulk().isPresent() -> typedArray(sequence.bulk().get());
            case Shape.Sequence sequence -> arrayOf(of(sequence.element()));
            case Shape.Mapping mapping -> "ReadonlyMap<" + of(mapping.key()) + ", " + of(mapping.value()) + ">";
            case Shape.Option option -> of(option.element()) + " | null";
            case Shape.Composite composite -> record(composite);
            case Shape.Growing growing -> throw new IllegalArgumentException(growing + " cannot travel");
        };
    }

    private static String of(Scalar scalar) {
        return switch (scalar) {
            case BOOLEAN -> "boolean";
            case CHAR -> "string";
            case LONG -> "bigint";
            case BYTE, SHORT, INT, FLOAT, DOUBLE -> "number";
        };
    }

    private static String typedArray(Scalar scalar) {
        return switch (scalar) {
            case BYTE -> "Int8Array";
            case SHORT -> "Int16Array";
            case CHAR -> "Uint16Array";
            case INT -> "Int32Array";
            case LONG -> "BigInt64Array";
            case FLOAT -> "Float32Array";
            case DOUBLE -> "Float64Array";
            case BOOLEAN -> throw new IllegalArgumentException("JavaScript has no arrays of booleans");
        };
    }

    private static String arrayOf(String element) {
        boolean isOneWord = !element.startsWith("readonly ") && !element.endsWith(" | null");
        return "readonly " + (isOneWord ? element : "(" + element + ")") + "[]";
    }

    private String enumeration(Shape.Enumeration enumeration) {
        String known = paths.get(enumeration.type());
        if (known != null) {
            return known;
        }
        String path = newPath(enumeration.type());
        module.at(path)
                .declare("type " + Names.simpleName(path) + " = "
                        + enumeration.constants().stream().map(PageKinds::quoted).collect(Collectors.joining(" | "))
                        + ";");
        return path;
    }

    /** The name of a record, whose components are those of the shape. */
    String record(Shape.Composite composite) {
        String known = paths.get(composite.type());
        if (known != null) {
            return known;
        }
        String path = newPath(composite.type());
        List<String> components = composite.components()
                .stream()
                .map(component -> "readonly " + component.name() + ": " + of(component.shape()) + ";")
                .toList();
        module.at(path).declare("interface " + Names.simpleName(path) + " " + body(components));
        return path;
    }

    /** The body of an interface, each member on a line of its own. */
    static String body(List<String> members) {
        return members.isEmpty() ? "{}"
                : members.stream().map(member -> "    " + member + "\n").collect(Collectors.joining("", "{\n", "}"));
    }

    /** The name of an actor type or trait. It contains nothing but its name, so that no two are alike. */
    String actor(TypeElement type) {
        ClassName name = ClassName.get(type);
        String known = paths.get(name);
        if (known != null) {
            return known;
        }
        String path = newPath(name);
        List<String> traits =
                mirrors.traits(type).stream().filter(trait -> !trait.equals(type)).map(this::actor).toList();
        module.at(path)
                .declare("interface " + Names.simpleName(path)
                        + (traits.isEmpty() ? "" : " extends " + String.join(", ", traits)) + " "
                        + body(List.of("readonly " + PageKinds.quoted(name.canonicalName()) + ": never;")));
        return path;
    }

    /** The name for the handlers of a trait. */
    String handlers(String trait) {
        String path = trait + ".Handlers";
        return isInPackage(path) ? path + "_" : path;
    }

    /** The class name without its package. Another one if it comes from elsewhere and the package has such a class. */
    private String newPath(TypeName type) {
        ClassName named = type instanceof ParameterizedTypeName generic ? generic.rawType() : (ClassName) type;
        TypeElement element = mirrors.elements().getTypeElement(named.canonicalName());
        String path = Names.display(element);
        boolean isOwn =
                type instanceof ClassName && mirrors.packageOf(element).getQualifiedName().contentEquals(packageName);
        String free = path;
        for (int i = 1; !isOwn && (paths.containsValue(free) || isInPackage(free)); i++) {
            free = path + "_" + i;
        }
        paths.put(type, free);
        return free;
    }

    private boolean isInPackage(String path) {
        return mirrors.elements().getTypeElement(packageName.isEmpty() ? path : packageName + "." + path) != null;
    }
}
