package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;

import io.kay.internal.processor.model.GrowingKind;
import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.model.Scalar;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Names;

/**
 * Writes the statements of accessors and element codecs that read and write a row, or an element of a list or map. They
 * find their place in the variables {@code chunk} and {@code row}, and growing values through {@code tails}.
 */
final class RowCode {

    private final RowLayout layout;
    private final String owner;
    private final ElementCodecs elements;
    private final EnumConstants enums = new EnumConstants();

    /**
     * For one layout.
     *
     * @param owner what has the values, for errors
     */
    RowCode(RowLayout layout, String owner, ElementCodecs elements) {
        this.layout = layout;
        this.owner = owner;
        this.elements = elements;
    }

    /** The constants that the code written so far reads. */
    EnumConstants enums() {
        return enums;
    }

    /** Reads a value. */
    // new Place(RowAccess.getText(chunk, row + 200), new Point(cell$56(), …
    CodeBlock get(Shape shape, String path) {
        if (shape instanceof Shape.Option option) {
            return CodeBlock.of("($L ? $L : $L)", get(RowLayout.FLAG, RowLayout.flagOf(path)),
                    OptionCode.of(option, get(option.element(), path)), OptionCode.absent(option));
        }
        if (shape instanceof Shape.Composite composite) {
            List<CodeBlock> arguments = new ArrayList<>();
            for (Shape.Component component : composite.components()) {
                arguments.add(get(component.shape(), RowLayout.path(path, composite, component)));
            }
            return composite.origin() instanceof Shape.Origin.Packed packed
                    ? CodeBlock.of("$L.fromStored($L)", codec(packed, path), arguments.getFirst())
                    : CompositeCode.create(composite, arguments);
        }
        RowLayout.Field field = field(path);
        int offset = field.offset();
        return switch (shape) {
            case Shape.Primitive primitive -> get(primitive.scalar(), offset);
            case Shape.Text _ when field.grows() && isElement() ->
                CodeBlock.of("TEXT.decode($T.read(chunk, row, $L))", ElementCodecs.TEXTS, offset);
            case Shape.Text _ when field.grows() -> CodeBlock.of("tails.getString(chunk, row, $L)", offset);
            case Shape.Decimal _ when isElement() -> CodeBlock.of("$T.decimal(TEXT.decode($T.read(chunk, row, $L)))",
                    Names.ROW_ACCESS, ElementCodecs.TEXTS, offset);
            case Shape.Growing _ when isElement() ->
                CodeBlock.of("$T.read(chunk, row, $L)", ElementCodecs.TEXTS, offset);
            case Shape.Decimal _ -> CodeBlock.of("tails.getDecimal(chunk, row, $L)", offset);
            case Shape.Growing _ when field.isBoundedList() ->
                BoundedListCode.view(field, qualified(path), elements::instance);
            case Shape.Growing growing -> getGrowing(growing, offset);
            case Shape.Text _ when layout.columnar() ->
                CodeBlock.of("$T.getText(chunk, row, $L)", Names.COLUMNS, offset);
            case Shape.Text _ -> CodeBlock.of("$T.getText(chunk, row + $L)", Names.ROW_ACCESS, offset);
            case Shape.Address _ ->
                CodeBlock.of("new $T<>($L)", Names.ID, get(Scalar.LONG, offset));
            case Shape.Value value -> value.value()
                    .create((part, at) -> get(part.scalar(), offset + at));
            case Shape.Enumeration enumeration -> enums.constant(enumeration,
                    CodeBlock.of("$L & 0xFFFF", get(Scalar.SHORT, offset)));
            case Shape.Composite _,Shape.Sequence _,Shape.Mapping _,Shape.Option _ ->
                throw new IllegalArgumentException(path + " is no field");
        };
    }

    // new RowExternal<>(tails, chunk, row, 16)
    private CodeBlock getGrowing(Shape.Growing growing, int offset) {
        if (!growing.kind().isView()) {
            return CodeBlock.of("tails.getBytes(chunk, row, $L)", offset);
        }
        boolean generic = growing.type() instanceof ParameterizedTypeName;
        return growing.element()
                .map(element -> getWithCodec(growing.kind(), offset, element))
                .orElseGet(() -> CodeBlock.of("new $T$L(tails, chunk, row, $L)", growing.kind().view(),
                        generic ? "<>" : "", offset));
    }

    /**
     * A list or map of elements of one size has a view class of its own, and so has the iterator of a list. The JIT then
     * knows the codec however many kinds of elements an application has, and an element need not become an object.
     */
    // new RowRecordList<>(tails, chunk, row, 8, ItemElement.INSTANCE) {
    //     @Override protected ItemElement codec() { return ItemElement.INSTANCE; }
    //     @Override public Iterator<Basket.Item> iterator() {
    //         return new RecordCursor<>(this) { … };
    //     }
    // }
    private CodeBlock getWithCodec(GrowingKind kind, int offset, Shape element) {
        CodeBlock view =
                CodeBlock.of("new $T<>(tails, chunk, row, $L, $L)",
                        kind == GrowingKind.TEXT_LIST ? kind.view().peerClass("RowEntryList") : kind.view(), offset,
                        elements.instance(element));
        if (kind != GrowingKind.RECORD_LIST && kind != GrowingKind.LONG_MAP && kind != GrowingKind.ID_MAP) {
            return view;
        }
        CodeBlock codec = CodeBlock.of("@$T protected $T codec() { return $L; }", Override.class,
                elements.codecClass(element), elements.instance(element));
        CodeBlock.Builder code = CodeBlock.builder().add("$L {\n$L\n", view, codec);
        if (kind == GrowingKind.RECORD_LIST) {
            code.add("@$T public $T<$T> iterator() {\n", Override.class, Iterator.class, element.type())
                    .add("    return new $T<>(this) {\n", Names.ELEMENT_CODEC.peerClass("RecordCursor"))
                    .add("        $L\n    };\n}\n", codec);
        }
        return code.add("}").build();
    }

    private CodeBlock codec(Shape.Origin.Packed packed, String path) {
        return elements.packed().instance(packed, qualified(path));
    }

    /** Writes a value. All checks come before the first write, so no record is stored in part. */
    void set(Shape shape, CodeBlock value, String path, NameAllocator names, CodeBlock.Builder checks,
            CodeBlock.Builder writes) {
        set(shape, value, path, new Setter(names, checks, writes, ""));
    }

    /**
     * Where the statements of a setter go.
     *
     * @param present the variable that says whether the value is there; empty if it always is
     */
    private record Setter(NameAllocator names, CodeBlock.Builder checks, CodeBlock.Builder writes, String present) {

        /** Begins a statement that runs only for a value that is there. */
        String guard() {
            return present.isEmpty() ? "" : "if (" + present + ") ";
        }
    }

    // Objects.requireNonNull(value, "Item is null; state carries no nulls without @Nullable");
    // String name = value.name();
    // Objects.requireNonNull(name, "Item.name is null; use \"\" for no text, or mark it @Nullable");
    // RowAccess.requireFit(name, 8, "Item.name");
    // int pieces = value.pieces();
    // RowAccess.setText(chunk, row + 4, name, 8, "Item.name");
    // chunk.set(RowAccess.INT, row + 0, pieces);
    private void set(Shape shape, CodeBlock value, String path, Setter to) {
        if (shape.isReference()) {
            to.checks.addStatement("$L$T.requireNonNull($L, $S)", to.guard(), Objects.class, value,
                    nullText(shape, path));
        }
        if (shape instanceof Shape.Option option) {
            String present = to.names.newName("present");
            to.checks.addStatement("boolean $L = $L$L", present, to.present.isEmpty() ? "" : to.present + " && ",
                    OptionCode.isPresent(option, value));
            setPart(option.element(), OptionCode.content(option, value), "content", path,
                    new Setter(to.names, to.checks, to.writes, present));
            setField(RowLayout.FLAG, CodeBlock.of("$L", present), RowLayout.flagOf(path), to.writes);
        } else if (shape instanceof Shape.Composite composite) {
            for (Shape.Component component : composite.components()) {
                setPart(component.shape(), composite.origin() instanceof Shape.Origin.Packed packed
                        ? CodeBlock.of("$L.toStored($L)", codec(packed, path), value)
                        : CompositeCode.component(composite, value, component), component.name(),
                        RowLayout.path(path, composite, component), to);
            }
        } else {
            setField(shape, value, path, to.writes);
        }
    }

    /** The parts of an absent value are written as zero, so that nothing of the former value stays. */
    // String content = "";
    // if (present) content = value;
    private void setPart(Shape shape, CodeBlock value, String name, String path, Setter to) {
        String local = to.names.newName(name);
        to.checks.addStatement("$T $L = $L", shape.type(), local, to.present.isEmpty() ? value : zero(shape));
        if (!to.present.isEmpty()) {
            to.checks.addStatement("$L$L = $L", to.guard(), local, value);
        }
        set(shape, CodeBlock.of("$L", local), path, to);
        if (shape instanceof Shape.Text && field(path).maxLength() > 0) {
            to.checks.addStatement("$T.requireFit($L, $L, $S)", Names.ROW_ACCESS, local, field(path).maxLength(),
                    qualified(path));
        }
    }

    /** What a field of a new row holds; null for a value with parts. */
    // new byte[0]
    private CodeBlock zero(Shape shape) {
        return switch (shape) {
            case Shape.Primitive number when number.scalar() == Scalar.BOOLEAN -> CodeBlock.of("false");
            case Shape.Primitive number ->
                number.scalar() == Scalar.INT ? CodeBlock.of("0") : CodeBlock.of("($T) 0", number.type().unbox());
            case Shape.Text _ -> CodeBlock.of("$S", "");
            case Shape.Decimal _ -> CodeBlock.of("$T.ZERO", Names.BIG_DECIMAL);
            case Shape.Address _ -> CodeBlock.of("new $T<>(0)", Names.ID);
            case Shape.Value value -> value.value().create((_, _) -> CodeBlock.of("0"));
            case Shape.Enumeration enumeration -> enums.constant(enumeration, CodeBlock.of("0"));
            case Shape.Growing _ -> CodeBlock.of("new byte[0]");
            case Shape.Composite _,Shape.Sequence _,Shape.Mapping _,Shape.Option _ -> CodeBlock.of("null");
        };
    }

    /** Whether all fields of a record are as in a new row. */
    // Objects.deepEquals(tails.getString(chunk, row, …), "")
    CodeBlock isZero(String path) {
        return Stream.concat(Stream.of(CodeBlock.of("true")), layout.fields()
                .values()
                .stream()
                .filter(field -> field.path().startsWith(path + "."))
                .map(field -> CodeBlock.of("$T.deepEquals($L, $L)", Objects.class, get(field.shape(), field.path()),
                        zero(field.shape()))))
                .collect(CodeBlock.joining("$W&& "));
    }

    // chunk.set(RowAccess.INT, row + 0, pieces);
    private void setField(Shape shape, CodeBlock value, String path, CodeBlock.Builder writes) {
        RowLayout.Field field = field(path);
        int offset = field.offset();
        if (shape instanceof Shape.Value(_, JdkValue jdkValue)) {
            jdkValue.eachPart((part, at) -> writes.addStatement(
                    set(part.scalar(), offset + at, CodeBlock.of("$L.$L()", value, part.accessor()))));
            return;
        }
        writes.addStatement(switch (shape) {
            case Shape.Primitive primitive -> set(primitive.scalar(), offset, value);
            case Shape.Text _ when field.grows() && isElement() -> CodeBlock.of("texts$$.add($L, $T.TEXT.encode($L))",
                    offset, Names.ELEMENT_CODEC.peerClass("ValueCodec"), value);
            case Shape.Text _ when field.grows() -> CodeBlock.of("tails.setString(chunk, row, $L, $L)", offset, value);
            case Shape.Decimal _ when isElement() ->
                CodeBlock.of("texts$$.add($L, TEXT.encode($L.toString()))", offset, value);
            case Shape.Growing _ when isElement() -> CodeBlock.of("texts$$.add($L, $L)", offset, value);
            case Shape.Decimal _ -> CodeBlock.of("tails.setDecimal(chunk, row, $L, $L)", offset, value);
            case Shape.Growing _ -> CodeBlock.of("tails.setBytes(chunk, row, $L, $L)", offset, value);
            case Shape.Text _ when layout.columnar() -> CodeBlock.of("$T.setText(chunk, row, $L, $L, $L, $S)",
                    Names.COLUMNS, offset, value, field.maxLength(), qualified(path));
            case Shape.Text _ -> CodeBlock.of("$T.setText(chunk, row + $L, $L, $L, $S)", Names.ROW_ACCESS, offset,
                    value, field.maxLength(), qualified(path));
            case Shape.Address _ -> set(Scalar.LONG, offset, CodeBlock.of("$L.bits()", value));
            case Shape.Enumeration enumeration -> set(Scalar.SHORT, offset, enums.number(enumeration, value));
            case Shape.Value _,Shape.Composite _,Shape.Sequence _,Shape.Mapping _,Shape.Option _ ->
                throw new IllegalArgumentException(path + " is no field of one number");
        });
    }

    private CodeBlock get(Scalar scalar, int offset) {
        return isElement() ? scalar.getFromRow(layout.distance(offset)) : new Cell(scalar, offset).get();
    }

    private CodeBlock set(Scalar scalar, int offset, CodeBlock value) {
        return isElement() ? scalar.setInRow(layout.distance(offset), value) : new Cell(scalar, offset).set(value);
    }

    private boolean isElement() {
        return layout.properties().isEmpty();
    }

    private String nullText(Shape shape, String path) {
        return qualified(path) + switch (shape) {
            case Shape.Address _ -> " is null; use Id.none() for nobody, or mark it @Nullable";
            case Shape.Option _ -> " is null; use Optional.empty()";
            case Shape.Text _ -> " is null; use \"\" for no text, or mark it @Nullable";
            default -> " is null; state carries no nulls without @Nullable";
        };
    }

    private String qualified(String path) {
        return path.isEmpty() ? owner : owner + "." + path;
    }

    private RowLayout.Field field(String path) {
        return Objects.requireNonNull(layout.fields().get(path), path);
    }
}
