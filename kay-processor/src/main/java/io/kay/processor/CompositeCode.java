package io.kay.processor;

import java.util.List;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;

/** Writes the expressions that make a record or a {@code KeyAddress}, and that take one apart. */
final class CompositeCode {

    static final ClassName KEY_ADDRESS = ClassName.get("io.kay", "KeyAddress");
    private static final ClassName ADDRESS_KEYS = ClassName.get("io.kay.message", "AddressKeys");

    private CompositeCode() {}

    // new Basket.Item(block.nextString(), block.nextInt())
    //
    // new KeyAddress<>(Locker.class, …)
    static CodeBlock create(Shape.Composite composite, List<CodeBlock> arguments) {
        return composite.isKeyAddress()
                ? CodeBlock.of("new $T<>($T.class, $L)", KEY_ADDRESS, addressed(composite), arguments.getFirst())
                : CodeBlock.of("new $T($L)", composite.type(), CodeBlock.join(arguments, ",$W"));
    }

    // value.pieces()
    //
    // AddressKeys.<String>key(value, Locker.class, String.class)
    static CodeBlock component(Shape.Composite composite, Object value, Shape.Component component) {
        if (!composite.isKeyAddress()) {
            return CodeBlock.of("$L.$L()", value, component.name());
        }
        TypeName key = component.shape().type().box();
        return CodeBlock.of("$T.<$T>key($L, $T.class, $T.class)", ADDRESS_KEYS, key, value, addressed(composite),
                key instanceof ParameterizedTypeName generic ? generic.rawType() : key);
    }

    private static TypeName addressed(Shape.Composite address) {
        return ((ParameterizedTypeName) address.type()).typeArguments().getFirst();
    }
}
