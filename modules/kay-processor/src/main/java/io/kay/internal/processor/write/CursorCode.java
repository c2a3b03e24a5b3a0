package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;

import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Names;

/**
 * Writes the statements of codec methods that put values of any size at the cursor of a block, get them back, and bound
 * their bytes beforehand. Serves one generated method: the names of its local variables are its state.
 */
final class CursorCode {

    private final CodeBlock.Builder code;
    private final NameAllocator names;
    private final RecordMethods records;
    private final EnumConstants enums;
    private final String nesting;
    private final List<String> indexes = new ArrayList<>();
    private int depth;

    /**
     * @param code where statements go
     * @param names knows the names that the method already uses
     * @param nesting an expression for the depth of a recursive record that the method measures
     */
    CursorCode(CodeBlock.Builder code, NameAllocator names, RecordMethods records, EnumConstants enums,
            String nesting) {
        this.code = code;
        this.names = names;
        this.records = records;
        this.enums = enums;
        this.nesting = nesting;
    }

    /** An expression that gets the next value, after the statements it needs. */
    // new Id<>(block.nextLong())
    CodeBlock next(Shape shape, String name) {
        return switch (shape) {
            case Shape.Primitive primitive -> CodeBlock.of("block.next$L()", primitive.scalar().blockSuffix());
            case Shape.Text _ -> CodeBlock.of("block.nextString()");
            case Shape.Decimal _ -> CodeBlock.of("$T.next(block)", Names.DECIMALS);
            case Shape.Address _ -> CodeBlock.of("new $T<>(block.nextLong())", Names.ID);
            case Shape.Value value -> value.value()
                    .create((part, _) -> CodeBlock.of("block.next$L()", part.scalar().blockSuffix()));
            case Shape.Enumeration enumeration ->
                enums.constant(enumeration, CodeBlock.of("block.nextShort() & 0xFFFF"));
            case Shape.Composite composite -> records.next(composite);
            case Shape.Sequence sequence when sequence.bulk().isPresent() ->
                CodeBlock.of("block.next$Ls()", sequence.bulk().get().blockSuffix());
            case Shape.Sequence sequence -> nextSequence(sequence, name);
            case Shape.Mapping mapping -> nextMapping(mapping, name);
            case Shape.Option option -> nextOption(option, name);
            case Shape.Growing _ -> throw new IllegalArgumentException(name + " cannot travel");
        };
    }

    /** An expression that makes a record of the next values. */
    // new Basket.Item(block.nextString(), block.nextInt())
    CodeBlock nextComponents(Shape.Composite composite) {
        boolean statements = composite.components().stream().anyMatch(component -> needsStatements(component.shape()));
        List<CodeBlock> arguments = new ArrayList<>();
        for (Shape.Component component : composite.components()) {
            CodeBlock next = next(component.shape(), component.name());
            if (statements && !needsStatements(component.shape())) {
                String local = names.newName(component.name());
                code.addStatement("$T $L = $L", component.shape().type(), local, next);
                next = CodeBlock.of("$L", local);
            }
            arguments.add(next);
        }
        return CompositeCode.create(composite, arguments);
    }

    private static boolean needsStatements(Shape shape) {
        return switch (shape) {
            case Shape.Sequence sequence -> sequence.bulk().isEmpty();
            case Shape.Mapping _,Shape.Option _ -> true;
            default -> false;
        };
    }

    // Map<String, Integer> stock = new LinkedHashMap<>();
    // for (int stockLeft = block.nextInt(); stockLeft > 0; stockLeft--) {
    //     String stockKey = block.nextString();
    //     stock.put(stockKey, block.nextInt());
    // }
    private CodeBlock nextMapping(Shape.Mapping mapping, String name) {
        String local = names.newName(name);
        String left = names.newName(name + "Left");
        String key = names.newName(name + "Key");
        code.addStatement("$T $L = new $T<>()", mapping.type(), local, LinkedHashMap.class);
        code.beginControlFlow("for (int $L = block.nextInt(); $L > 0; $L--)", left, left, left);
        code.addStatement("$T $L = $L", mapping.key().type(), key, next(mapping.key(), key));
        code.addStatement("$L.put($L, $L)", local, key, next(mapping.value(), name + "Value"));
        code.endControlFlow();
        return mapping.isMutable() ? CodeBlock.of("$L", local)
                : CodeBlock.of("$T.unmodifiableMap($L)", Collections.class, local);
    }

    // Optional<Point> point = Optional.empty();
    // if (block.nextBoolean()) {
    //     point = Optional.of(nextPoint(block));
    // }
    private CodeBlock nextOption(Shape.Option option, String name) {
        String local = names.newName(name);
        code.addStatement("$T $L = $L", option.type(), local, OptionCode.absent(option));
        code.beginControlFlow("if (block.nextBoolean())");
        CodeBlock element = next(option.element(), name + "Element");
        code.addStatement("$L = $L", local, OptionCode.of(option, element));
        code.endControlFlow();
        return CodeBlock.of("$L", local);
    }

    // int basketsSize = block.nextInt();
    // List<Id<Basket>> baskets = new ArrayList<>(basketsSize);
    // for (int i = 0; i < basketsSize; i++) {
    //     baskets.add(new Id<>(block.nextLong()));
    // }
    private CodeBlock nextSequence(Shape.Sequence sequence, String name) {
        String local = names.newName(name);
        String size = names.newName(name + "Size");
        String i = index();
        code.addStatement("int $L = block.nextInt()", size);
        if (sequence.isArray()) {
            addNewArray((ArrayTypeName) sequence.type(), local, size);
        } else {
            code.addStatement("$T $L = new $T<>($L)", sequence.type(), local,
                    sequence.isSet() ? LinkedHashSet.class : ArrayList.class, size);
        }
        code.beginControlFlow("for (int $L = 0; $L < $L; $L++)", i, i, size, i);
        depth++;
        CodeBlock element = next(sequence.element(), name + "Element");
        depth--;
        if (sequence.isArray()) {
            code.addStatement("$L[$L] = $L", local, i, element);
        } else {
            code.addStatement("$L.add($L)", local, element);
        }
        if (sequence.isPadded()) {
            code.addStatement("block.nextByte()");
        }
        code.endControlFlow();
        return sequence.isMutable()
                ? CodeBlock.of("$L", local)
                : CodeBlock.of("$T.unmodifiableList($L)", Collections.class, local);
    }

    /** Loops side by side share an index, loops inside each other do not. */
    private String index() {
        if (depth == indexes.size()) {
            indexes.add(names.newName(String.valueOf((char) ('i' + depth))));
        }
        return indexes.get(depth);
    }

    /** Java has no {@code new Id<Road>[n]}: such an array is made of wildcards and cast. */
    // @SuppressWarnings("unchecked")
    // Id<Car>[] e = (Id<Car>[]) new Id<?>[eSize];
    private void addNewArray(ArrayTypeName type, String local, String size) {
        StringBuilder dimensions = new StringBuilder();
        TypeName element = type.componentType();
        while (element instanceof ArrayTypeName array) {
            dimensions.append("[]");
            element = array.componentType();
        }
        TypeName reified = element instanceof ParameterizedTypeName generic ? wildcards(generic) : element;
        CodeBlock created = CodeBlock.of("new $T[$L]$L", reified, size, dimensions);
        if (!reified.equals(element)) {
            code.add("@$T($S)\n", SuppressWarnings.class, "unchecked");
            created = CodeBlock.of("($T) $L", type, created);
        }
        code.addStatement("$T $L = $L", type, local, created);
    }

    // Id<?>
    private static TypeName wildcards(ParameterizedTypeName type) {
        TypeName[] arguments = new TypeName[type.typeArguments().size()];
        Arrays.fill(arguments, WildcardTypeName.subtypeOf(Object.class));
        return ParameterizedTypeName.get(type.rawType(), arguments);
    }

    /** Statements that put a value; {@code path} is what an error calls it. */
    void put(Shape shape, CodeBlock value, String path, String name) {
        putPresent(shape, present(shape, value, path), path, name);
    }

    // List<Id<Basket>> baskets = present(message.baskets(), "Close.baskets");
    // …
    // block.putInt(basketsAt, basketsCount);
    private void putPresent(Shape shape, CodeBlock present, String path, String name) {
        switch (shape) {
            case Shape.Primitive primitive ->
                code.addStatement("block.put$L($L)", primitive.scalar().blockSuffix(), present);
            case Shape.Text _ -> code.addStatement("block.putString($L)", present);
            case Shape.Decimal _ -> code.addStatement("$T.put(block, $L)", Names.DECIMALS, present);
            case Shape.Address _ -> code.addStatement("block.putLong($L.bits())", present);
            case Shape.Value jdkValue -> {
                String local = names.newName(name);
                code.addStatement("$T $L = $L", jdkValue.type(), local, present);
                jdkValue.value()
                        .eachPart((part, _) -> code.addStatement("block.put$L($L.$L())", part.scalar().blockSuffix(),
                                local, part.accessor()));
            }
            case Shape.Enumeration enumeration ->
                code.addStatement("block.putShort($L)", enums.number(enumeration, present));
            case Shape.Composite composite -> code.addStatement(records.put(composite, present));
            case Shape.Growing _ -> throw new IllegalArgumentException(name + " cannot travel");
            case Shape.Sequence sequence when sequence.bulk().isPresent() ->
                code.addStatement("block.put$Ls($L)", sequence.bulk().get().blockSuffix(), present);
            case Shape.Sequence sequence -> {
                String local = local(shape, present, name);
                ElementStatements each = sequence.isPadded() ? this::putPadded : this::put;
                if (sequence.isArray()) {
                    code.addStatement("block.putInt($L.length)", local);
                    forEach(sequence, local, path, name, each);
                } else {
                    putCounted(name, each, counting -> forEach(sequence, local, path, name, counting));
                }
            }
            case Shape.Mapping mapping -> {
                String local = local(shape, Names.raw(mapping.type()).equals(Names.MAP)
                        ? CodeBlock.of("distinct($L)", present)
                        : present, name);
                putCounted(name, this::put, counting -> forEachEntry(mapping, local, path, name, this::put, counting));
            }
            case Shape.Option option -> {
                String local = local(shape, present, name);
                code.addStatement("block.putBoolean($L)", OptionCode.isPresent(option, local));
                ifPresent(option, local, path, name, this::putPresent);
            }
        }
    }

    /** Writes the number of elements that the loop has met. The size of a collection may be that of another moment. */
    // int basketsAt = block.cursor();
    // int basketsCount = 0;
    // block.putInt(0);
    // for (Id<Basket> basketsElement : baskets) {
    //     block.putLong(present(basketsElement, "Close.baskets[]").bits());
    //     basketsCount++;
    // }
    // block.putInt(basketsAt, basketsCount);
    private void putCounted(String name, ElementStatements each, Consumer<ElementStatements> loop) {
        String at = names.newName(name + "At");
        String count = names.newName(name + "Count");
        code.addStatement("int $L = block.cursor()", at);
        code.addStatement("int $L = 0", count);
        code.addStatement("block.putInt(0)");
        loop.accept((shape, value, path, element) -> {
            each.add(shape, value, path, element);
            code.addStatement("$L++", count);
        });
        code.addStatement("block.putInt($L, $L)", at, count);
    }

    // if (point.isPresent()) {
    //     putPoint(block, point.get());
    // }
    private void ifPresent(Shape.Option option, String local, String path, String name, ElementStatements body) {
        code.beginControlFlow("if ($L)", OptionCode.isPresent(option, local));
        body.add(option.element(), OptionCode.content(option, local), path, name + "Element");
        code.endControlFlow();
    }

    // putNothing(block, present(sElement, "Everything.s[]"));
    // block.putByte((byte) 0);
    private void putPadded(Shape shape, CodeBlock value, String path, String name) {
        put(shape, value, path, name);
        code.addStatement("block.putByte((byte) 0)");
    }

    /** Statements that put the components of a record, a variable that is not null. */
    // block.putString(present(value.name(), "Item.name"));
    // block.putInt(value.pieces());
    void putComponents(Shape.Composite composite, String record) {
        for (Shape.Component component : composite.components()) {
            put(component.shape(), CompositeCode.component(composite, record, component), composite.path(component),
                    component.name());
        }
    }

    /** Statements that add up in {@code bound} what the components of a record take, a variable that is not null. */
    // int bound = 4;
    // bound = Block.boundSum(bound, Block.stringBound(present(value.name(), "Item.name")));
    void boundComponents(Shape.Composite composite, String record) {
        int constant = 0;
        for (Shape.Component component : composite.components()) {
            constant += constantBound(component.shape());
        }
        code.addStatement("int bound = $L", constant);
        for (Shape.Component component : composite.components()) {
            bound(component.shape(), CompositeCode.component(composite, record, component), composite.path(component),
                    component.name());
        }
    }

    /** The bytes that every value of a shape takes, apart from those that {@link #bound} adds. */
    int constantBound(Shape shape) {
        return switch (shape) {
            case Shape.Sequence _,Shape.Mapping _,Shape.Option _ -> shape.leastSize();
            case Shape _ when shape.isFixed() -> shape.fixedSize();
            case Shape _ -> 0;
        };
    }

    /** Statements that add to {@code bound} what differs from value to value. */
    void bound(Shape shape, CodeBlock value, String path, String name) {
        boundPresent(shape, present(shape, value, path), path, name);
    }

    // bound = Block.boundSum(bound, boundItem(present(message.item(), "Put.item")));
    private void boundPresent(Shape shape, CodeBlock present, String path, String name) {
        switch (shape) {
            case Shape.Text _ -> addToBound(CodeBlock.of("$T.stringBound($L)", Names.BLOCK, present));
            case Shape.Decimal _ -> addToBound(CodeBlock.of("$T.bound($L, $S)", Names.DECIMALS, present, path));
            case Shape.Composite composite when !composite.isFixed() ->
                addToBound(records.bound(composite, present, nesting));
            case Shape.Sequence sequence -> boundSequence(sequence, local(shape, present, name), path, name);
            case Shape.Mapping mapping -> boundMapping(mapping, local(shape, present, name), path, name);
            case Shape.Option option -> ifPresent(option, local(shape, present, name), path, name, this::boundElement);
            default -> {
                // counted by constantBound
            }
        }
    }

    // bound = Block.boundSum(bound, Block.boundProduct(4, d.length));
    // for (double[] dElement : d) {
    //     double[] dElement_ = present(dElement, "Everything.d[]");
    //     bound = Block.boundSum(bound, Block.boundProduct(8, dElement_.length));
    // }
    private void boundSequence(Shape.Sequence sequence, String local, String path, String name) {
        int each = sequence.isPadded() ? 1 : constantBound(sequence.element());
        boundEach(each, size(sequence, local));
        if (!sequence.element().isFixed()) {
            forEach(sequence, local, path, name, this::bound);
        }
    }

    // bound = Block.boundSum(bound, Block.boundProduct(8, baskets.size()));
    private void boundEach(int bytes, CodeBlock elements) {
        if (bytes > 0) {
            addToBound(CodeBlock.of("$T.boundProduct($L, $L)", Names.BLOCK, bytes, elements));
        }
    }

    // bound = Block.boundSum(bound, Block.boundProduct(4, stock.size()));
    // for (var stockEntry : stock.entrySet()) {
    //     bound = Block.boundSum(bound, Block.stringBound(present(stockEntry.getKey(), "Goods.stock.key")));
    // }
    private void boundMapping(Shape.Mapping mapping, String local, String path, String name) {
        int each = constantBound(mapping.key()) + constantBound(mapping.value());
        boundEach(each, CodeBlock.of("$L.size()", local));
        if (!mapping.key().isFixed() || !mapping.value().isFixed()) {
            forEachEntry(mapping, local, path, name, this::bound, this::bound);
        }
    }

    // bound = Block.boundSum(bound, 8);
    private void boundElement(Shape shape, CodeBlock value, String path, String name) {
        if (constantBound(shape) > 0) {
            addToBound(CodeBlock.of("$L", constantBound(shape)));
        }
        if (!shape.isFixed()) {
            boundPresent(shape, value, path, name);
        }
    }

    // bound = Block.boundSum(bound, Block.boundProduct(8, baskets.size()));
    private void addToBound(CodeBlock bytes) {
        code.addStatement("bound = $T.boundSum(bound, $L)", Names.BLOCK, bytes);
    }

    private interface ElementStatements {
        void add(Shape shape, CodeBlock value, String path, String name);
    }

    // for (Id<Basket> basketsElement : baskets) { … }
    private void forEach(Shape.Sequence sequence, String local, String path, String name, ElementStatements body) {
        String element = names.newName(name + "Element");
        code.beginControlFlow("for ($T $L : $L)", sequence.element().type(), element, local);
        body.add(sequence.element(), CodeBlock.of("$L", element), path + "[]", element);
        code.endControlFlow();
    }

    // for (var stockEntry : stock.entrySet()) { … }
    private void forEachEntry(Shape.Mapping mapping, String local, String path, String name, ElementStatements key,
            ElementStatements value) {
        String entry = names.newName(name + "Entry");
        // Naming Map.Entry would import Map, which the message of a handler called map hides in the row's class.
        code.beginControlFlow("for (var $L : $L.entrySet())", entry, local);
        key.add(mapping.key(), CodeBlock.of("$L.getKey()", entry), path + ".key", name + "Key");
        value.add(mapping.value(), CodeBlock.of("$L.getValue()", entry), path + ".value", name + "Value");
        code.endControlFlow();
    }

    // List<Id<Basket>> baskets = present(message.baskets(), "Close.baskets");
    private String local(Shape shape, CodeBlock present, String name) {
        String local = names.newName(name);
        code.addStatement("$T $L = $L", shape.type(), local, present);
        return local;
    }

    // baskets.size()
    private static CodeBlock size(Shape.Sequence sequence, String local) {
        return CodeBlock.of(sequence.isArray() ? "$L.length" : "$L.size()", local);
    }

    // present(message.baskets(), "Close.baskets")
    private static CodeBlock present(Shape shape, CodeBlock value, String path) {
        return shape.isReference() ? CodeBlock.of("present($L, $S)", value, path) : value;
    }
}
