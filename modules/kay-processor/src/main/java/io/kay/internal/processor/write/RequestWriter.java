package io.kay.internal.processor.write;

import java.util.Collections;
import java.util.List;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.model.RequestModel;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.model.Shapes;

/** Writes what request ids and answer handles add to codecs and definitions. */
final class RequestWriter {

    static final ClassName HANDLES = ClassName.get("io.kay.internal.message", "AnswerHandles");
    static final ClassName LATE_ANSWER = ClassName.get("io.kay.internal.message", "LateAnswer");

    private RequestWriter() {}

    // @Override public String requestIdName() { return "request"; }
    // @Override public Object requestId(Till.Pay message) { return message.request(); }
    // @Override public long keepMicros() { return 3600000000L; }
    static void addToCodec(TypeSpec.Builder codec, Shape.Composite message, RequestModel request) {
        codec.addMethod(
                overriding("requestIdName", String.class).addStatement("return $S", request.component()).build())
                .addMethod(overriding("requestId", Object.class).addParameter(message.type(), "message")
                        .addStatement("return message.$L()", request.component())
                        .build())
                .addMethod(overriding("keepMicros", long.class)
                        .addStatement("return $LL", Long.toString(request.keepMicros()))
                        .build());
        if (Shapes.beyondPages(message).isEmpty()) {
            codec.addMethod(components(message));
        }
    }

    // @Override
    // public Object[] components(Object value) {
    //     if (value instanceof Till.Pay it) { return new Object[] {it.request(), it.price()}; }
    //     …
    //     return null;
    // }
    private static MethodSpec components(Shape.Composite message) {
        MethodSpec.Builder method = overriding("components", Object[].class).addParameter(Object.class, "value");
        for (Shape shape : Shapes.within(message)) {
            if (shape instanceof Shape.Composite record) {
                CodeBlock type = record.type() instanceof ParameterizedTypeName generic
                        ? CodeBlock.of("$T<$L>", generic.rawType(),
                                String.join(", ", Collections.nCopies(generic.typeArguments().size(), "?")))
                        : CodeBlock.of("$T", record.type());
                List<CodeBlock> values =
                        record.components().stream().map(each -> CodeBlock.of("it.$L()", each.name())).toList();
                method.beginControlFlow("if (value instanceof $L it)", type)
                        .addStatement("return new $T[] {$L}", Object.class, CodeBlock.join(values, ",$W"))
                        .endControlFlow();
            }
        }
        return method.addStatement("return null").build();
    }

    // @Override public boolean answersLater(int handler) { return handler == 0 || handler == 1; }
    static void addToDefinition(TypeSpec.Builder definition, List<Handler> handlers) {
        List<CodeBlock> tests = handlers.stream()
                .filter(Handler::answersLater)
                .map(handler -> CodeBlock.of("handler == $L", handlers.indexOf(handler)))
                .toList();
        if (!tests.isEmpty()) {
            definition.addMethod(overriding("answersLater", boolean.class).addParameter(int.class, "handler")
                    .addStatement("return $L", CodeBlock.join(tests, "$W|| "))
                    .build());
        }
    }

    // @Override public long keepMicros(
    private static MethodSpec.Builder overriding(String method, Class<?> returned) {
        return MethodSpec.methodBuilder(method)
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .returns(returned);
    }
}
