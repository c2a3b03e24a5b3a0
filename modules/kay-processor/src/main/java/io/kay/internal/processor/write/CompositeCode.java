package io.kay.internal.processor.write;

import java.util.List;
import java.util.stream.IntStream;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Names;

/** Writes the expressions that make a value of its components, and that take one apart. */
final class CompositeCode {

    static final ClassName VALUE_CLASS = ClassName.get("io.kay.internal.row.form", "ValueClass");
    private static final ClassName CONVERTER_TRIAL = ClassName.get("io.kay.internal.row.form", "ConverterTrial");
    private static final ClassName ADDRESS_KEYS = ClassName.get("io.kay.internal.message", "AddressKeys");

    private CompositeCode() {}

    // new Basket.Item(block.nextString(), block.nextInt())
    //
    // new KeyAddress<>(Locker.class, …)
    //
    // JdkForms.OfYear.fromStored(…)
    //
    // ValueClass.<Invoice.Address>create(Invoice.Address.class, "city", …)
    static CodeBlock create(Shape.Composite composite, List<CodeBlock> arguments) {
        if (composite.origin() instanceof Shape.Origin.Converted converted) {
            return CodeBlock.of("$T.fromStored($L)", converted.converter(), arguments.getFirst());
        } else if (composite.origin() instanceof Shape.Origin.Filled) {
            return CodeBlock.of("$T.<$T>create($T.class,$W$L)", VALUE_CLASS, composite.type(),
                    Names.raw(composite.type()),
                    IntStream.range(0, arguments.size())
                            .mapToObj(
                                    i -> CodeBlock.of("$S, $L", composite.components().get(i).name(), arguments.get(i)))
                            .collect(CodeBlock.joining(",$W")));
        }
        return composite.isKeyAddress()
                ? CodeBlock.of("new $T<>($T.class, $L)", Names.KEY_ADDRESS, addressed(composite), arguments.getFirst())
                : CodeBlock.of("new $T($L)", composite.type(), CodeBlock.join(arguments, ",$W"));
    }

    // value.pieces()
    //
    // AddressKeys.<String>key(value, Locker.class, String.class)
    //
    // JdkForms.OfYear.toStored(value)
    //
    // ValueClass.<String>get(value, Invoice.Address.class, "city")
    static CodeBlock component(Shape.Composite composite, Object value, Shape.Component component) {
        if (composite.origin() instanceof Shape.Origin.Converted converted) {
            boolean ofUser = converted.form().startsWith("$") && !composite.type().equals(Names.SEEDED_RANDOM);
            return CodeBlock.of("$T.toStored($L)", converted.converter(), ofUser
                    ? CodeBlock.of("$T.of($T.class, $L)", CONVERTER_TRIAL, converted.converter(), value)
                    : value);
        } else if (composite.origin() instanceof Shape.Origin.Filled) {
            return CodeBlock.of("$T.<$T>get($L, $T.class, $S)", VALUE_CLASS, component.shape().type().box(), value,
                    Names.raw(composite.type()), component.name());
        } else if (!composite.isKeyAddress()) {
            return CodeBlock.of("$L.$L()", value, component.name());
        }
        TypeName key = component.shape().type().box();
        return CodeBlock.of("$T.<$T>key($L, $T.class, $T.class)", ADDRESS_KEYS, key, value, addressed(composite),
                Names.raw(key));
    }

    private static TypeName addressed(Shape.Composite address) {
        return ((ParameterizedTypeName) address.type()).typeArguments().getFirst();
    }
}
