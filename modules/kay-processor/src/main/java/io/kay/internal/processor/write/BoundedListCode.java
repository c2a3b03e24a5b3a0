package io.kay.internal.processor.write;

import java.util.function.Function;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.model.Shape;

/**
 * Writes the parts of a flyweight for a list with {@code @MaxLength}. Each list has a view class of its own, so that the
 * JIT knows where the words are however many lists an application has.
 */
final class BoundedListCode {

    private BoundedListCode() {}

    // new BoundedIntList(tails, 8, 4, "Patrol.route") {
    //     @Override protected long word(int index) { return route$word(index); }
    //     @Override protected void word(int index, long value) { route$word(index, value); }
    // }
    static CodeBlock view(RowLayout.Field field, String name, Function<Shape, CodeBlock> codecs) {
        Shape.Growing list = (Shape.Growing) field.shape();
        return CodeBlock.builder()
                .add("new $T$L(tails, $L, $L, $S$L) {\n", list.kind().boundedView(),
                        list.type() instanceof ParameterizedTypeName ? "<>" : "", field.offset(), field.maxLength(),
                        name, list.element()
                                .map(record -> CodeBlock.of(", $L", codecs.apply(record)))
                                .orElse(CodeBlock.of("")))
                .add("@$T protected long word(int index) { return $L(index); }\n", Override.class, word(field))
                .add("@$T protected void word(int index, long value) { $L(index, value); }\n}", Override.class,
                        word(field))
                .build();
    }

    // private long route$word(int index) { … }
    //
    // private void route$word(int index, long value) { … }
    static void addToRow(TypeSpec.Builder row, RowLayout layout) {
        for (RowLayout.Field field : layout.fields().values()) {
            if (!field.isBoundedList()) {
                continue;
            }
            int first = field.offset() / Long.BYTES;
            row.addMethod(MethodSpec.methodBuilder(word(field))
                    .addModifiers(Modifier.PRIVATE)
                    .addParameter(int.class, "index")
                    .returns(long.class)
                    .addStatement("return stage.word($L + index)", first)
                    .build());
            row.addMethod(MethodSpec.methodBuilder(word(field))
                    .addModifiers(Modifier.PRIVATE)
                    .addParameter(int.class, "index")
                    .addParameter(long.class, "value")
                    .addStatement("stage.word($L + index, value)", first)
                    .build());
        }
    }

    private static String word(RowLayout.Field field) {
        return field.path() + "$word";
    }
}
