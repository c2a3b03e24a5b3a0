package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.List;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.KeyModel;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Names;

/** Writes the class {@code PitchKey} inside {@code Pitch__ActorType}: what the engine knows about the key of a pitch. */
final class KeyWriter {

    private final ActorModel actor;
    private final KeyModel key;
    private final String name;

    KeyWriter(ActorModel actor, KeyModel key) {
        this.actor = actor;
        this.key = key;
        this.name = actor.type().getSimpleName() + "Key";
    }

    // private static final class PitchKey extends KeyDefinition {
    //     …
    // }
    TypeSpec write() {
        TypeSpec.Builder definition = TypeSpec.classBuilder(name)
                .addJavadoc("The key of {@link $T}.\n", actor.name())
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                .superclass(Names.KEY_DEFINITION)
                .addMethod(constructor())
                .addMethod(of());
        if (key.property().shape() instanceof Shape.Composite composite) {
            definition.addMethod(parts(composite));
        }
        return definition.build();
    }

    // PitchKey() { super("place", Pitch.Place.class); }
    private MethodSpec constructor() {
        return MethodSpec.constructorBuilder()
                .addStatement("super($S, $T.class)", key.property().name(),
                        erased(key.property().shape().type()).box())
                .build();
    }

    private static TypeName erased(TypeName type) {
        return type instanceof ParameterizedTypeName generic ? generic.rawType() : type;
    }

    // @Override
    // public Object of(Object spawning) {
    //     if (spawning instanceof Pitch.Rent birth) {
    //         return birth.place();
    //     }
    //     throw new IllegalArgumentException("Pitch is not born from " + spawning.getClass().getName());
    // }
    private MethodSpec of() {
        MethodSpec.Builder method = MethodSpec.methodBuilder("of")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .returns(Object.class)
                .addParameter(Object.class, "spawning");
        for (KeyModel.Birth birth : key.births()) {
            method.beginControlFlow("if (spawning instanceof $T birth)", birth.message())
                    .addStatement("return birth.$L()", birth.component())
                    .endControlFlow();
        }
        return method.addStatement("throw new $T($S + spawning.getClass().getName())", IllegalArgumentException.class,
                Names.display(actor.type()) + " is not born from ").build();
    }

    // @Override
    // public Object[] parts(Object key) {
    //     Pitch.Place record = (Pitch.Place) key;
    //     return new Object[] {record.row(), record.number()};
    // }
    private static MethodSpec parts(Shape.Composite composite) {
        List<CodeBlock> parts = new ArrayList<>();
        collect(composite, CodeBlock.of("record"), parts);
        MethodSpec.Builder method = MethodSpec.methodBuilder("parts")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .returns(Object[].class)
                .addParameter(Object.class, "key");
        if (composite.type() instanceof ParameterizedTypeName) {
            method.addAnnotation(AnnotationSpec.builder(SuppressWarnings.class)
                    .addMember("value", "$S", "unchecked")
                    .build());
        }
        return method.addStatement("$T record = ($T) key", composite.type(), composite.type())
                .addStatement("return new $T[] {$L}", Object.class, CodeBlock.join(parts, ", "))
                .build();
    }

    // record.row()
    private static void collect(Shape.Composite composite, CodeBlock of, List<CodeBlock> parts) {
        for (Shape.Component component : composite.components()) {
            CodeBlock value = CodeBlock.of("$L.$L()", of, component.name());
            if (component.shape() instanceof Shape.Composite inner) {
                collect(inner, value, parts);
            } else {
                parts.add(value);
            }
        }
    }

    // @Override
    // public KeyDefinition key() {
    //     return new PitchKey();
    // }
    MethodSpec method() {
        return MethodSpec.methodBuilder("key")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .returns(Names.KEY_DEFINITION)
                .addStatement("return new $L()", name)
                .build();
    }
}
