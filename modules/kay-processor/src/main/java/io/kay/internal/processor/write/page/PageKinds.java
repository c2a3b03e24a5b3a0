package io.kay.internal.processor.write.page;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.model.Scalar;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.read.BrowserValues;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Writes JavaScript that tells how values travel, in the words of {@code schema.js}. */
final class PageKinds {

    private final Mirrors mirrors;
    private final StringBuilder definitions = new StringBuilder();
    private final NameAllocator names = new NameAllocator();
    private final Map<TypeName, String> records = new HashMap<>();
    private final Set<TypeName> unfinished = new HashSet<>();

    PageKinds(Mirrors mirrors) {
        this.mirrors = mirrors;
    }

    /** The constants that the expressions use. */
    String definitions() {
        return definitions.toString();
    }

    /** An expression such as {@code kay.list(kay.text)}. */
    String of(Shape shape) {
        return switch (shape) {
            case Shape.Primitive primitive -> of(primitive.scalar());
            case Shape.Text _ -> "kay.text";
            case Shape.Decimal _ -> "kay.decimal";
            case Shape.Address address -> BrowserValues.addressed(address, mirrors).map(this::id).orElse("kay.id");
            case Shape.Value value -> "kay.record({ "
                    + String.join(", ", value.value().eachPart((part, _) -> part.name() + ": " + of(part)))
                    + " })";
            case Shape.Enumeration enumeration -> "kay.constant("
                    + enumeration.constants().stream().map(PageKinds::quoted).collect(Collectors.joining(", ")) + ")";
            case Shape.Sequence sequence when sequence.bulk().isPresent() ->
                "kay.array(" + of(sequence.element()) + ")";
            case Shape.Sequence sequence -> "kay.list(" + of(sequence.element()) + ")";
            case Shape.Mapping mapping -> "kay.map(" + of(mapping.key()) + ", " + of(mapping.value()) + ")";
            case Shape.Option option -> "kay.optional(" + of(option.element()) + ")";
            case Shape.Composite composite -> record(composite);
            case Shape.Growing growing -> throw new IllegalArgumentException(growing + " cannot travel");
        };
    }

    private String id(TypeElement addressed) {
        return (mirrors.has(addressed, Names.IN_BROWSER) ? "kay.pageId(" : "kay.serverId(")
                + quoted(mirrors.elements().getBinaryName(addressed).toString()) + ")";
    }

    /** With the bounds that {@code CheckCode} has the server check. */
    private static String of(JdkValue.Part part) {
        String kind = of(part.scalar());
        return part.isLimited() ? "kay.ranged(" + kind + ", " + part.least() + "n, " + part.greatest() + "n)" : kind;
    }

    private static String of(Scalar scalar) {
        return "kay." + scalar.name().toLowerCase(Locale.ROOT);
    }

    /** An object such as <code>{ watcher: kay.id }</code>. */
    String components(Shape.Composite composite) {
        return composite.components().isEmpty() ? "{}"
                : composite.components()
                        .stream()
                        .map(component -> component.name() + ": " + of(component.shape()))
                        .collect(Collectors.joining(", ", "{ ", " }"));
    }

    private String record(Shape.Composite composite) {
        String known = records.get(composite.type());
        if (known != null) {
            return unfinished.contains(composite.type()) ? "kay.later(() => " + known + ")" : known;
        }
        String name = names.newName("$" + composite.simpleName());
        records.put(composite.type(), name);
        unfinished.add(composite.type());
        String components = components(composite);
        unfinished.remove(composite.type());
        String arguments = composite.isRecursive() ? components + ", { recursive: true }" : components;
        definitions.append("const ").append(name).append(" = kay.record(").append(arguments).append(");\n");
        return name;
    }

    /** A string of JavaScript. Names of Java contain nothing that needs an escape. */
    static String quoted(String name) {
        return "'" + name + "'";
    }
}
