package io.kay.internal.processor.read;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.WildcardTypeName;

import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Checks what a value that pages send contains. Each id must say what it addresses: the server compares that with the type
 * number in the id. No record inside may have a caller, as pages could forge it.
 */
public final class BrowserValues {

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final CommonChecks checks;
    private final TypeElement message;
    private final Set<Shape> seen = new HashSet<>();

    /** @param message the record to report at */
    BrowserValues(Mirrors mirrors, Diagnostics diagnostics, TypeElement message) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.checks = new CommonChecks(mirrors, diagnostics);
        this.message = message;
    }

    /** The actor type or trait that an id addresses; empty if its type argument is neither. */
    public static Optional<TypeElement> addressed(Shape.Address address, Mirrors mirrors) {
        return Optional.of(address.type())
                .filter(ParameterizedTypeName.class::isInstance)
                .map(id -> ((ParameterizedTypeName) id).typeArguments().getFirst())
                .map(argument -> argument instanceof WildcardTypeName wildcard ? wildcard.upperBounds().getFirst()
                        : argument)
                .filter(ClassName.class::isInstance)
                .map(argument -> mirrors.elements().getTypeElement(((ClassName) argument).canonicalName()))
                .filter(type -> mirrors.has(type, Names.ACTOR_TYPE) || mirrors.has(type, Names.ACTOR_TRAIT));
    }

    /** Reports what is wrong with a value; {@code path} is what to call it. */
    void check(Shape shape, String path) {
        switch (shape) {
            case Shape.Address address -> check(address, path);
            case Shape.Sequence sequence -> check(sequence.element(), path + "[]");
            case Shape.Mapping mapping -> {
                check(mapping.key(), path + ".key");
                check(mapping.value(), path + ".value");
            }
            case Shape.Option option -> check(option.element(), path);
            case Shape.Composite address when address.isKeyAddress() -> diagnostics.error(message, path
                    + ": with a KeyAddress, a page could name any instance; send the key, and check it in the handler");
            case Shape.Composite composite when seen.add(composite) -> {
                checkNoCaller(composite, path);
                check(composite);
            }
            default -> {
                // contains neither, or was looked at
            }
        }
    }

    /** Reports what is wrong with the components of a record. */
    void check(Shape.Composite composite) {
        composite.components().forEach(component -> check(component.shape(), composite.path(component)));
    }

    private void checkNoCaller(Shape.Composite composite, String path) {
        ClassName type = composite.type() instanceof ParameterizedTypeName generic ? generic.rawType()
                : composite.className();
        if (mirrors.elements()
                .getTypeElement(type.canonicalName())
                .getRecordComponents()
                .stream()
                .anyMatch(component -> mirrors.has(component, Names.CALLER))) {
            diagnostics.error(message, path + ": pages could forge the caller in a " + composite.simpleName()
                    + "; declare a record without a caller for it");
        }
    }

    private void check(Shape.Address address, String path) {
        addressed(address, mirrors).ifPresentOrElse(
                type -> checks.visible(type, mirrors.packageOf(message), message, path),
                () -> diagnostics.error(message, path + ": an id from a page must say what it addresses; name an actor"
                        + " type or a trait as in Id<…>"));
    }
}
