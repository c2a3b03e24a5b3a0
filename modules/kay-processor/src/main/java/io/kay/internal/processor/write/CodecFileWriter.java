package io.kay.internal.processor.write;

import java.util.List;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.JavaFile;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.MessageModel;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Writes a file with codecs: {@code Tick__Codec} for a record in a package, {@code Stall__Codecs} for all records inside
 * the class {@code Stall}.
 *
 * @param origin the outermost class around the records, or the record
 */
public record CodecFileWriter(Mirrors mirrors, TypeElement origin) {

    /**
     * Writes the file.
     *
     * @param name the class for which {@link Names#codec} puts the codecs of these messages into one file
     */
    public JavaFile write(ClassName name, List<MessageModel> messages) {
        TypeSpec.Builder type = Names.codec(messages.getFirst().name()).equals(name)
                ? codec(messages.getFirst())
                : around(name, messages);
        type.addJavadoc("The messages of {@link $T} as bytes.\n", ClassName.get(origin))
                .addAnnotations(Names.generatedAnnotations(mirrors, origin))
                .addOriginatingElement(origin);
        return JavaFile.builder(name.packageName(), type.build()).indent("    ").build();
    }

    private TypeSpec.Builder codec(MessageModel message) {
        return new CodecWriter(mirrors, message).write().addAnnotation(Assumptions.of(message.declaration(), mirrors));
    }

    // final class Stall__Codecs {
    //     private Stall__Codecs() {
    //     }
    //     …
    //     static final class Close__Codec extends MessageCodec<Stall.Close> {
    private TypeSpec.Builder around(ClassName name, List<MessageModel> messages) {
        TypeSpec.Builder codecs = TypeSpec.classBuilder(name)
                .addModifiers(Modifier.FINAL)
                .addMethod(MethodSpec.constructorBuilder().addModifiers(Modifier.PRIVATE).build());
        if (messages.stream().anyMatch(MessageModel::isPublic)) {
            codecs.addModifiers(Modifier.PUBLIC);
        }
        messages.forEach(message -> codecs
                .addType(codec(message).addModifiers(Modifier.STATIC).build()));
        return codecs;
    }
}
