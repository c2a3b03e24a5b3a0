package io.kay.internal.processor.write;

import java.util.List;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.JavaFile;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Writes the definition of a trait that lives in pages, the file {@code Watcher__ActorTrait}. */
public record TraitDefinitionWriter(Mirrors mirrors, TypeElement trait, List<MessageDeclaration> messages) {

    // public final class Watcher__ActorTrait extends ActorTraitDefinition<Watcher> {
    //     public Watcher__ActorTrait() {
    //         super(Watcher.class, "",
    //                 List.of(
    //                 Watcher__Codecs.Posted__Codec.INSTANCE,
    //                 Watcher__Codecs.Before__Codec.INSTANCE,
    //                 Watcher__Codecs.Queue__Codec.INSTANCE));
    //     }
    // }
    public JavaFile write() {
        ClassName type = ClassName.get(trait);
        ClassName name = Names.traitDefinition(type);
        List<CodeBlock> codecs = messages.stream()
                .map(message -> CodeBlock.of("$T.INSTANCE", Names.codec(ClassName.get(message.record()))))
                .toList();
        MethodSpec constructor = MethodSpec.constructorBuilder()
                .addModifiers(Modifier.PUBLIC)
                .addStatement("super($T.class, $S,\n$L)", type,
                        mirrors.authority(trait, Names.IN_BROWSER).orElseThrow(), LayoutCode.listOf(codecs, ",\n"))
                .build();
        TypeSpec definition = TypeSpec.classBuilder(name)
                .addJavadoc("What a server knows about {@link $T}, which lives in pages.\n", type)
                .addAnnotations(Names.generatedAnnotations(mirrors, trait))
                .addAnnotation(Names.VERSION)
                .addAnnotation(Assumptions.of(trait, messages, mirrors))
                .addModifiers(Modifier.PUBLIC, Modifier.FINAL)
                .addOriginatingElement(trait)
                .superclass(ParameterizedTypeName.get(Names.ACTOR_TRAIT_DEFINITION, type))
                .addMethod(constructor)
                .build();
        return JavaFile.builder(name.packageName(), definition).indent("    ").build();
    }
}
