package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.WildcardTypeName;
import com.sun.source.util.Trees;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.source.Javac;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Writes what {@link StoredTexts} finds into the definition of an actor type. Only javac shows the handlers' bodies. */
public final class TextLimitWriter {

    private static final ClassName TEXT_LIMIT = ClassName.get("io.kay.internal.dispatch", "TextLimit");

    private final Mirrors mirrors;
    private final @Nullable Trees trees;

    public TextLimitWriter(Mirrors mirrors, ProcessingEnvironment environment) {
        this.mirrors = mirrors;
        this.trees = Javac.trees(environment);
    }

    // @Override
    // public List<TextLimit<?>> textLimits() {
    //     return List.<TextLimit<?>>of(…);
    // }
    Optional<MethodSpec> method(ActorModel actor) {
        if (trees == null) {
            return Optional.empty();
        }
        List<CodeBlock> limits = new ArrayList<>();
        for (Handler handler : actor.handlers()) {
            StoredTexts.of(trees, mirrors, actor, handler).forEach(text -> limits.add(limit(handler, text)));
        }
        if (limits.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(MethodSpec.methodBuilder("textLimits")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .returns(ParameterizedTypeName.get(Names.LIST,
                        ParameterizedTypeName.get(TEXT_LIMIT, WildcardTypeName.subtypeOf(Object.class))))
                .addStatement("return $L", LayoutCode.listOf(TEXT_LIMIT, limits))
                .build());
    }

    // new TextLimit<Basket.Put>(Basket.Put.class, "Put.item.name", 8,
    //         message -> message.item() == null ? null : message.item().name())
    private static CodeBlock limit(Handler handler, StoredTexts.Text text) {
        StringBuilder guards = new StringBuilder();
        StringBuilder access = new StringBuilder("message");
        for (String name : text.path().subList(0, text.path().size() - 1)) {
            access.append('.').append(name).append("()");
            guards.append(access).append(" == null ? null : ");
        }
        ClassName message = handler.messageName();
        return CodeBlock.of("new $T<$T>($T.class, $S, $L,\nmessage -> $L$L.$L())", TEXT_LIMIT, message, message,
                message.simpleName() + "." + String.join(".", text.path()), text.maxLength(), guards, access,
                text.path().getLast());
    }
}
