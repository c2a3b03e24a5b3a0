package io.kay.internal.processor.read;

import java.lang.reflect.Proxy;
import java.util.Optional;
import javax.annotation.processing.Messager;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

import io.kay.internal.processor.model.Sequences;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.TypeQualifier;

/** Tells what a type of a plain class will be, before or after its generated class is read. It reports nothing. */
public record ShapeProbe(Mirrors mirrors, TypeElement actor) {

    private static final Messager SILENT = (Messager) Proxy.newProxyInstance(ShapeProbe.class.getClassLoader(),
            new Class<?>[] {Messager.class}, (_, _, _) -> null);

    /** The shape of a field, a parameter or a result as a message would carry it; empty if kay refuses the type. */
    public Optional<Shape> shape(Element declaration, TypeMirror type) {
        return reader().readDeclared(declaration, type, actor, "");
    }

    /** Whether whoever has a value can change what kay stores of it. */
    boolean isMutable(TypeMirror type) {
        return reader().read(type, actor, "").filter(Sequences::anyIn).isPresent();
    }

    boolean isComposite(TypeMirror type) {
        return reader().read(type, actor, "").filter(Shape.Composite.class::isInstance).isPresent();
    }

    boolean isKeyOfMap(TypeMirror type) {
        return reader().read(type, actor, "").filter(Shape::isKey).isPresent();
    }

    private ShapeReader reader() {
        return new ShapeReader(mirrors, new Diagnostics(SILENT, element -> element), mirrors.packageOf(actor),
                TypeQualifier.forCodec(mirrors.packageOf(actor)), ShapeReader.Usage.MESSAGE);
    }
}
