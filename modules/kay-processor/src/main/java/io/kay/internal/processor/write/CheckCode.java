package io.kay.internal.processor.write;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.model.Scalar;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Names;

/**
 * Writes the statements of codec methods that check bytes from another process. They move {@code at} from value to
 * value. Neighbours of fixed size share one comparison with {@code end}.
 */
public final class CheckCode {

    private final CodeBlock.Builder code;
    private final NameAllocator names = new NameAllocator();
    private final RecordMethods records;
    private final EnumConstants enums;
    private final Optional<IdCheckCode> ids;
    private final String depth;

    /**
     * @param code where statements go
     * @param ids checks the ids, too, if there is one
     * @param depth an expression for the depth of a recursive record in this method
     */
    public CheckCode(CodeBlock.Builder code, RecordMethods records, EnumConstants enums, Optional<IdCheckCode> ids,
            String depth) {
        this.code = code;
        this.records = records;
        this.enums = enums;
        this.ids = ids;
        this.depth = depth;
        List.of("block", "at", "end", "depth").forEach(names::newName);
    }

    /** Whether a value has a fixed size and may consist of any bytes, so that the engine can check it. */
    boolean acceptsAnyBytes(Shape shape) {
        return shape.isFixed() && limits(shape, "", 0).isEmpty();
    }

    /** Statements that check the one value of a method. */
    public void all(Shape shape, String path) {
        if (shape instanceof Shape.Composite composite && !composite.isRecursive()) {
            components(composite);
        } else {
            value(shape, path, "values");
        }
    }

    /** Statements that check the components of a record. */
    // at = BlockCheck.text(block, at, end, "Item.name");
    // at = BlockCheck.bytes(at, end, 4, "Item.pieces");
    public void components(Shape.Composite composite) {
        List<Shape.Component> components = composite.components();
        for (int i = 0; i < components.size();) {
            Shape.Component first = components.get(i);
            if (!first.shape().isFixed()) {
                value(first.shape(), composite.path(first), first.name());
                i++;
                continue;
            }
            int after = i;
            while (after < components.size() && components.get(after).shape().isFixed()) {
                after++;
            }
            fixed(composite, components.subList(i, after));
            i = after;
        }
    }

    // at = BlockCheck.bytes(at, end, 98, "Scalars.a");
    // BlockCheck.bool(block, at - 98, "Scalars.a");
    private void fixed(Shape.Composite composite, List<Shape.Component> neighbours) {
        int size = neighbours.stream().mapToInt(component -> component.shape().fixedSize()).sum();
        bytes(size, composite.path(neighbours.getFirst()));
        int back = size;
        for (Shape.Component component : neighbours) {
            code.add(limits(component.shape(), composite.path(component), back));
            back -= component.shape().fixedSize();
        }
    }

    // at = BlockCheck.bytes(at, end, 4, "Item.pieces");
    private void bytes(int size, String path) {
        if (size > 0) {
            code.addStatement("at = $T.bytes(at, end, $L, $S)", Names.BLOCK_CHECK, size, path);
        }
    }

    /**
     * Statements that check a value whose bytes are there, none if it may consist of any bytes.
     *
     * @param back bytes from the start of the value to {@code at}
     */
    // BlockCheck.bool(block, at - 98, "Scalars.a");
    //
    // BlockCheck.constant(block, at - 68, COLOR_VALUES.length, "Scalars.i");
    private CodeBlock limits(Shape shape, String path, int back) {
        CodeBlock.Builder limits = CodeBlock.builder();
        if (shape instanceof Shape.Primitive(_, Scalar scalar) && scalar == Scalar.BOOLEAN) {
            limits.addStatement("$T.bool(block, at - $L, $S)", Names.BLOCK_CHECK, back, path);
        } else if (shape instanceof Shape.Enumeration enumeration) {
            limits.addStatement("$T.constant(block, at - $L, $L, $S)", Names.BLOCK_CHECK, back,
                    enums.count(enumeration), path);
        } else if (shape instanceof Shape.Value(_, JdkValue value)) {
            value.eachPart((part, at) -> part.isLimited()
                    ? limits.addStatement("$T.number(block.get$L(at - $L), $LL, $LL, $S)", Names.BLOCK_CHECK,
                            part.scalar().blockSuffix(), back - at, part.least(), part.greatest(),
                            path + "." + part.name())
                    : limits);
        } else if (shape instanceof Shape.Address address) {
            ids.ifPresent(checks -> limits.add(checks.check(address, path, back)));
        } else if (shape instanceof Shape.Composite composite) {
            int next = back;
            for (Shape.Component component : composite.components()) {
                limits.add(limits(component.shape(), composite.path(component), next));
                next -= component.shape().fixedSize();
            }
        }
        return limits.build();
    }

    // at = BlockCheck.text(block, at, end, "Item.name");
    //
    // at = Decimals.check(block, at, end, "Costs.total");
    //
    // at = verifyItem(block, at, end);
    private void value(Shape shape, String path, String name) {
        switch (shape) {
            case Shape.Text _ -> code.addStatement("at = $T.text(block, at, end, $S)", Names.BLOCK_CHECK, path);
            case Shape.Decimal _ -> code.addStatement("at = $T.check(block, at, end, $S)", Names.DECIMALS, path);
            case Shape.Sequence sequence -> sequence(sequence, path, name);
            case Shape.Mapping mapping -> mapping(mapping, path, name);
            case Shape.Option option -> option(option, path, name);
            case Shape.Composite composite when !composite.isFixed() ->
                code.addStatement("at = $L", records.verify(composite, depth));
            default -> {
                bytes(shape.fixedSize(), path);
                code.add(limits(shape, path, shape.fixedSize()));
            }
        }
    }

    // at = BlockCheck.bytes(at, end, 1, "Wishes.point");
    // BlockCheck.bool(block, at - 1, "Wishes.point");
    // if (block.getBoolean(at - 1)) {
    //     at = BlockCheck.bytes(at, end, 12, "Wishes.point");
    // }
    private void option(Shape.Option option, String path, String name) {
        value(new Shape.Primitive(TypeName.BOOLEAN, Scalar.BOOLEAN), path, name);
        code.beginControlFlow("if (block.getBoolean(at - $L))", Scalar.BOOLEAN.size());
        value(option.element(), path, name);
        code.endControlFlow();
    }

    // int stockLeft = BlockCheck.count(block, at, end, 8, "Goods.stock");
    // at += 4;
    // Set<String> stockKeys = new HashSet<>();
    // while (stockLeft-- > 0) {
    //     block.seek(at);
    //     at = BlockCheck.text(block, at, end, "Goods.stock.key");
    //     BlockCheck.key(stockKeys.add(block.nextString()), "Goods.stock.key");
    //     at = BlockCheck.bytes(at, end, 4, "Goods.stock.value");
    // }
    private void mapping(Shape.Mapping mapping, String path, String name) {
        String left = startCount(mapping.leastEntrySize(), path, name);
        String keys = names.newName(name + "Keys");
        code.addStatement("$T $L = new $T<>()",
                ParameterizedTypeName.get(ClassName.get(Set.class), mapping.key().type()),
                keys, HashSet.class);
        code.beginControlFlow("while ($L-- > 0)", left);
        code.addStatement("block.seek(at)");
        value(mapping.key(), path + ".key", name + "Key");
        code.addStatement("$T.key($L.add($L), $S)", Names.BLOCK_CHECK, keys,
                records.cursorCode(CodeBlock.builder()).next(mapping.key(), name), path + ".key");
        value(mapping.value(), path + ".value", name + "Value");
        code.endControlFlow();
    }

    // at = BlockCheck.elements(block, at, end, 8, "Close.baskets");
    //
    // int bLeft = BlockCheck.count(block, at, end, 4, "Everything.b");
    // at += 4;
    // while (bLeft-- > 0) {
    //     at = BlockCheck.text(block, at, end, "Everything.b[]");
    // }
    private void sequence(Shape.Sequence sequence, String path, String name) {
        Shape element = sequence.element();
        int least = sequence.leastElementSize();
        CodeBlock limits = element.isFixed() ? limits(element, path + "[]", least) : CodeBlock.of("");
        if (element.isFixed() && limits.isEmpty()) {
            code.addStatement("at = $T.elements(block, at, end, $L, $S)", Names.BLOCK_CHECK, least, path);
            return;
        }
        String left = startCount(least, path, name);
        code.beginControlFlow("while ($L-- > 0)", left);
        if (element.isFixed()) {
            code.addStatement("at += $L", least).add(limits);
        } else {
            value(element, path + "[]", name + "Element");
        }
        code.endControlFlow();
    }

    // int bLeft = BlockCheck.count(block, at, end, 4, "Everything.b");
    // at += 4;
    private String startCount(int least, String path, String name) {
        String left = names.newName(name + "Left");
        code.addStatement("int $L = $T.count(block, at, end, $L, $S)", left, Names.BLOCK_CHECK, least, path);
        code.addStatement("at += $L", Integer.BYTES);
        return left;
    }
}
