package io.kay.internal.processor.write;

import static io.kay.internal.processor.source.Names.overriding;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.model.Schemas;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Names;

/**
 * Writes the codecs of the records in the lists and maps of one actor type: inside {@code Basket__ActorType}, one class
 * such as {@code ItemElement} for each record.
 */
final class ElementCodecs {

    static final ClassName TEXTS = Names.ELEMENT_CODEC.peerClass("ElementTexts");

    private final ClassName definition;
    private final NameAllocator names = new NameAllocator();
    private final Map<String, ClassName> classes = new LinkedHashMap<>();
    private final List<Shape> elements = new ArrayList<>();
    private final PackedCodecs packed;

    ElementCodecs(ClassName definition) {
        this.definition = definition;
        this.packed = new PackedCodecs(definition);
    }

    PackedCodecs packed() {
        return packed;
    }

    /** The codec of a record or a plain value. */
    // ItemElement.INSTANCE
    CodeBlock instance(Shape element) {
        if (element instanceof Shape.Text) {
            return CodeBlock.of("$T.TEXT", Names.ELEMENT_CODEC.peerClass("ValueCodec"));
        }
        return CodeBlock.of("$T.INSTANCE", codecClass(element));
    }

    /** The class of the codec of an element that is no text. */
    ClassName codecClass(Shape element) {
        return classes.computeIfAbsent(Schemas.identity(element), _ -> {
            elements.add(element);
            return definition.nestedClass(names.newName(simpleName(element) + "Element"));
        });
    }

    /** All codecs that were asked for. */
    List<TypeSpec> typeSpecs() {
        List<TypeSpec> all = new ArrayList<>(elements.stream().map(this::write).toList());
        all.addAll(packed.typeSpecs());
        return all;
    }

    // private static final class ItemElement extends ElementCodec<Basket.Item> {
    //     static final ItemElement INSTANCE = new ItemElement();
    //     …
    // }
    private TypeSpec write(Shape element) {
        ClassName name = codecClass(element);
        RowLayout layout = RowLayout.of(element);
        RowCode rowCode = new RowCode(layout, simpleName(element), this);
        MethodSpec read = read(element, rowCode);
        MethodSpec write = write(element, rowCode);
        return TypeSpec.classBuilder(name)
                .addJavadoc("Reads and writes a {@link $T} as an element.\n", raw(element.type()))
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                .superclass(ParameterizedTypeName.get(
                        layout.grows() ? TEXTS.peerClass("TextElementCodec") : Names.ELEMENT_CODEC, element.type()))
                .addField(FieldSpec.builder(name, "INSTANCE", Modifier.STATIC, Modifier.FINAL)
                        .initializer("new $T()", name)
                        .build())
                .addFields(rowCode.enums().fieldSpecs())
                .addMethod(constructor(layout))
                .addMethod(read)
                .addMethod(layout.grows() ? write.toBuilder().addParameter(TEXTS, "texts$").build() : write)
                .build();
    }

    // ItemElement() {
    //     super(…, List.of(
    //             StateField.text("name", 4, 8),
    //             StateField.of("pieces", FieldKind.INT, 0)));
    // }
    private MethodSpec constructor(RowLayout layout) {
        List<CodeBlock> fields =
                layout.fields().values().stream().map(field -> LayoutCode.ofElement(field, this)).toList();
        return MethodSpec.constructorBuilder()
                .addStatement("super($L, $L)", layout.stride(), LayoutCode.listOf(fields, ",\n"))
                .build();
    }

    // @Override
    // public Basket.Item read(MemorySegment chunk, long row) {
    //     return new Basket.Item(RowAccess.getText(chunk, row + 4), chunk.get(RowAccess.INT, row + 0));
    // }
    private static MethodSpec read(Shape element, RowCode rowCode) {
        return overriding("read").returns(element.type())
                .addParameter(Names.MEMORY_SEGMENT, "chunk")
                .addParameter(long.class, "row")
                .addStatement("return $L", rowCode.get(element, ""))
                .build();
    }

    // @Override
    // public void write(Basket.Item value, MemorySegment chunk, long row) {
    //     Objects.requireNonNull(value, "Item is null; state carries no nulls without @Nullable");
    //     …
    //     chunk.set(RowAccess.INT, row + 0, pieces);
    // }
    private static MethodSpec write(Shape element, RowCode rowCode) {
        NameAllocator locals = new NameAllocator();
        List.of("value", "chunk", "row").forEach(locals::newName);
        CodeBlock.Builder checks = CodeBlock.builder();
        CodeBlock.Builder writes = CodeBlock.builder();
        rowCode.set(element, CodeBlock.of("value"), "", locals, checks, writes);
        return overriding("write").addParameter(element.type(), "value")
                .addParameter(Names.MEMORY_SEGMENT, "chunk")
                .addParameter(long.class, "row")
                .addCode(checks.build())
                .addCode(writes.build())
                .build();
    }

    /** A name that {@code TypeQualifier} has qualified contains dots. */
    private static String simpleName(Shape element) {
        return Names.simpleName(raw(element.type()).toString());
    }

    private static TypeName raw(TypeName type) {
        return type instanceof ArrayTypeName array ? raw(array.componentType()).box() : Names.raw(type);
    }
}
