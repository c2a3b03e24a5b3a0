package io.kay.internal.processor.check.declaration;

import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.PrimitiveType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.sun.source.tree.VariableTree;
import com.sun.source.util.Trees;

import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Writes the declaration that an error advises for a field or an abstract getter, so that it compiles in its place. */
record DeclarationText(Mirrors mirrors, Element state, TypeMirror type) {

    /** The type as the source names it, which fits the imports there. */
    String spelledType() {
        Trees trees = mirrors.trees();
        return trees != null && trees.getTree(state) instanceof VariableTree variable
                && state.asType().getKind() != TypeKind.TYPEVAR ? variable.getType().toString() : mirrors.display(type);
    }

    String nullable() {
        String marked = Names.annotated(type.getKind().isPrimitive()
                ? mirrors.types().boxedClass((PrimitiveType) type).getSimpleName().toString()
                : spelledType(), "@Nullable") + " " + state.getSimpleName();
        return access() + (state instanceof ExecutableElement ? "abstract " + marked + "();" : marked + ";");
    }

    String initialized(String value) {
        return access() + spelledType() + " " + state.getSimpleName() + " = " + value + ";";
    }

    private String access() {
        return Stream.of(Modifier.PUBLIC, Modifier.PROTECTED, Modifier.PRIVATE)
                .filter(state.getModifiers()::contains)
                .map(modifier -> modifier + " ")
                .findFirst()
                .orElse("");
    }
}
