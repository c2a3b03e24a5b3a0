package io.kay.internal.processor.write;

import static io.kay.internal.processor.source.Names.overriding;

import java.util.List;
import java.util.Optional;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.MessageModel;
import io.kay.internal.processor.model.Schemas;
import io.kay.internal.processor.model.Sequences;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.read.MaxLengths;
import io.kay.internal.processor.read.StateValues;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Writes the codec of one record, the class {@code Close__Codec} inside {@code Stall__Codecs}. A record of fixed size is
 * read and written at constant offsets, any other along the cursor of the block.
 */
final class CodecWriter {

    private final Mirrors mirrors;
    private final MessageModel message;
    private final ClassName name;
    private final ClassName type;
    private final EnumConstants enums = new EnumConstants();
    private final FixedOffsetCode fixed = new FixedOffsetCode(enums);
    private final RecordMethods records = new RecordMethods(enums);

    CodecWriter(Mirrors mirrors, MessageModel message) {
        this.mirrors = mirrors;
        this.message = message;
        this.name = Names.codec(message.name());
        this.type = message.shape().className();
    }

    // public static final class Price__Codec extends QuestionCodec<Sellable.Price, Long> {
    //     …
    //     public static final Price__Codec INSTANCE = new Price__Codec();
    //     …
    // }
    TypeSpec.Builder write() {
        TypeSpec.Builder codec = TypeSpec.classBuilder(name)
                .addModifiers(Modifier.FINAL)
                .alwaysQualify("Kind")
                .superclass(superclass());
        if (message.isPublic()) {
            codec.addModifiers(Modifier.PUBLIC);
        }
        codec.addMethod(constructor()).addMethod(read());
        if (!message.shape().isFixed()) {
            codec.addMethod(bound());
        }
        codec.addMethod(writeMessage());
        check("check", message.shape(), type.simpleName()).ifPresent(codec::addMethod);
        if (Sequences.arrayIn(message.shape())) {
            codec.addMethod(returningTrue("carriesArrays"));
        }
        if (message.runsUserCode()) {
            codec.addMethod(returningTrue("runsUserCode"));
        }
        if (hasBounds()) {
            codec.addMethod(returningTrue("hasBounds"));
        }
        message.browser().ifPresent(_ -> codec.addMethod(browser()));
        message.answer().filter(Sequences::anyIn).ifPresent(_ -> codec.addMethod(returningTrue("isAnswerMutable")));
        if (message.declaration().answersNothing()) { // each asker then gets a copy, which is null
            codec.addMethod(returningTrue("answersNothing")).addMethod(returningTrue("isAnswerMutable"));
        }
        message.answer().ifPresent(answer -> {
            if (answer instanceof Shape.Option option && option.isNullable()) {
                codec.addMethod(returningTrue("mayAnswerNull"));
            }
            if (!answer.isFixed()) {
                codec.addMethod(answerBound(answer));
            }
            codec.addMethod(writeAnswer(answer)).addMethod(readAnswer(answer));
            check("checkAnswer", answer, message.declaration().answerPath()).ifPresent(codec::addMethod);
        });
        declared("declaredSchema", message.shape()).ifPresent(codec::addMethod);
        message.answer().flatMap(answer -> declared("declaredAnswerSchema", answer)).ifPresent(codec::addMethod);
        if (!message.formerNames().isEmpty()) {
            codec.addMethod(formerNames());
        }
        message.request().ifPresent(request -> RequestWriter.addToCodec(codec, message.shape(), request));
        codec.addMethods(records.methods());
        codec.addField(FieldSpec.builder(name, "INSTANCE", Modifier.PUBLIC, Modifier.STATIC, Modifier.FINAL)
                .addJavadoc("Has no state: one serves all.\n")
                .initializer("new $T()", name)
                .build());
        return codec.addFields(enums.fieldSpecs());
    }

    /** The reference to a plain class checks its arguments itself. */
    private boolean hasBounds() {
        TypeElement record = message.declaration().record();
        return !Names.isOfPlain(record) && MaxLengths.areWithin(new StateValues(mirrors, record), record.asType());
    }

    private TypeName superclass() {
        return message.answer()
                .map(answer -> ParameterizedTypeName.get(Names.QUESTION_CODEC, type, answer.type()))
                .orElseGet(() -> ParameterizedTypeName.get(Names.MESSAGE_CODEC, type));
    }

    // private Close__Codec() {
    //     super(Stall.Close.class, MessageCodec.Kind.MESSAGE, false, VARIABLE, "(baskets [id])");
    // }
    //
    // private Price__Codec() {
    //     super(Sellable.Price.class, true, VARIABLE, "(customer text)", 8, "long");
    // }
    private MethodSpec constructor() {
        MethodSpec.Builder constructor = MethodSpec.constructorBuilder().addModifiers(Modifier.PRIVATE);
        if (message.answer().isPresent()) {
            Shape answer = message.answer().get();
            constructor.addStatement("super($T.class, $L, $L, $S, $L, $S)", type, message.essential(),
                    size(message.shape()), Schemas.of(message), size(answer), Schemas.of(answer));
        } else {
            constructor.addStatement("super($T.class, $T.$L, $L, $L, $S)", type,
                    Names.MESSAGE_CODEC.nestedClass("Kind"), message.declaration().kind(), message.essential(),
                    size(message.shape()), Schemas.of(message));
        }
        return constructor.build();
    }

    // @Override public String declaredSchema() { return "…Tree(…[Tree]…"; }
    private static Optional<MethodSpec> declared(String method, Shape shape) {
        String schema = Schemas.declared(shape);
        return schema.equals(Schemas.of(shape)) ? Optional.empty()
                : Optional.of(overriding(method).returns(String.class).addStatement("return $S", schema).build());
    }

    // @Override public List<String> formerNames() { return List.of("city.Halt"); }
    private MethodSpec formerNames() {
        List<CodeBlock> names = message.formerNames().stream().map(former -> CodeBlock.of("$S", former)).toList();
        return overriding("formerNames").returns(ParameterizedTypeName.get(List.class, String.class))
                .addStatement("return $T.of($L)", List.class, CodeBlock.join(names, ",$W"))
                .build();
    }

    // VARIABLE
    private static CodeBlock size(Shape shape) {
        return shape.isFixed() ? CodeBlock.of("$L", shape.fixedSize()) : CodeBlock.of("VARIABLE");
    }

    // @Override public boolean runsUserCode() { return true; }
    private static MethodSpec returningTrue(String method) {
        return overriding(method).returns(boolean.class).addStatement("return true").build();
    }

    // @Override
    // public BrowserCodec browser() {
    //     return Board_Post__BrowserCodec.INSTANCE;
    // }
    private MethodSpec browser() {
        return overriding("browser").returns(Names.BROWSER_CODEC)
                .addStatement("return $T.INSTANCE", Names.browserCodec(message.name()))
                .build();
    }

    // @Override
    // public Basket.Put read(Block block, int offset) {
    //     block.seek(offset);
    //     return new Basket.Put(nextItem(block));
    // }
    //
    // @Override
    // public Meter.Measure read(Block block, int offset) {
    //     return new Meter.Measure(block.getDouble(offset));
    // }
    private MethodSpec read() {
        MethodSpec.Builder method = overriding("read").returns(type)
                .addParameter(Names.BLOCK, "block")
                .addParameter(int.class, "offset");
        Shape.Composite shape = message.shape();
        if (shape.isFixed()) {
            return method.addStatement("return $L", fixed.get(shape, 0)).build();
        }
        CodeBlock.Builder code = CodeBlock.builder().addStatement("block.seek(offset)");
        CodeBlock result = shape.isRecursive() ? records.next(shape) : records.cursorCode(code).nextComponents(shape);
        return method.addCode(code.build()).addStatement("return $L", result).build();
    }

    // @Override
    // public int bound(Stall.Close message) {
    //     int bound = 4;
    //     List<Id<Basket>> baskets = present(message.baskets(), "Close.baskets");
    //     bound = Block.boundSum(bound, Block.boundProduct(8, baskets.size()));
    //     return bound;
    // }
    private MethodSpec bound() {
        MethodSpec.Builder method = overriding("bound").returns(int.class).addParameter(type, "message");
        Shape.Composite shape = message.shape();
        if (shape.isRecursive()) {
            return method.addStatement("return $L", records.bound(shape, CodeBlock.of("message"), "1")).build();
        }
        CodeBlock.Builder code = CodeBlock.builder();
        records.cursorCode(code).boundComponents(shape, "message");
        return method.addCode(code.build()).addStatement("return bound").build();
    }

    // @Override
    // public int write(Basket.Put message, Block block, int offset) {
    //     block.seek(offset);
    //     putItem(block, present(message.item(), "Put.item"));
    //     return block.cursor();
    // }
    //
    // @Override
    // public int write(Meter.Measure message, Block block, int offset) {
    //     block.putDouble(offset, message.value());
    //     return offset + 8;
    // }
    private MethodSpec writeMessage() {
        MethodSpec.Builder method = overriding("write").returns(int.class)
                .addParameter(type, "message")
                .addParameter(Names.BLOCK, "block")
                .addParameter(int.class, "offset");
        Shape.Composite shape = message.shape();
        CodeBlock.Builder code = CodeBlock.builder();
        if (shape.isFixed()) {
            fixed.putComponents(code, shape, CodeBlock.of("message"), 0, fixedNames("message"));
            return method.addCode(code.build()).addStatement(endOf(shape)).build();
        }
        code.addStatement("block.seek(offset)");
        if (shape.isRecursive()) {
            code.addStatement(records.put(shape, CodeBlock.of("message")));
        } else {
            records.cursorCode(code).putComponents(shape, "message");
        }
        boolean mayGrow = message.runsUserCode() || Sequences.anyIn(shape);
        return method.addCode(mayGrow ? explainingGrowth(code.build(), type.simpleName()) : code.build())
                .addStatement("return block.cursor()")
                .build();
    }

    // try {
    //     block.seek(offset);
    //     …
    // } catch (IndexOutOfBoundsException e) {
    //     throw explained(e, block, "Close");
    // }
    private static CodeBlock explainingGrowth(CodeBlock writing, String what) {
        return CodeBlock.builder()
                .beginControlFlow("try")
                .add(writing)
                .nextControlFlow("catch ($T e)", IndexOutOfBoundsException.class)
                .addStatement("throw explained(e, block, $S)", what)
                .endControlFlow()
                .build();
    }

    // @Override
    // public int answerBound(List<String> answer) {
    //     int bound = 4;
    //     List<String> values = present(answer, "The answer to Everything");
    //     …
    //     return bound;
    // }
    private MethodSpec answerBound(Shape answer) {
        CodeBlock.Builder code = CodeBlock.builder();
        CursorCode cursorCode = records.cursorCode(code);
        code.addStatement("int bound = $L", cursorCode.constantBound(answer));
        cursorCode.bound(answer, CodeBlock.of("answer"), message.declaration().answerPath(), "values");
        return overriding("answerBound").returns(int.class)
                .addParameter(answer.type(), "answer")
                .addCode(code.build())
                .addStatement("return bound")
                .build();
    }

    // @Override
    // public int writeAnswer(List<String> answer, Block block, int offset) {
    //     …
    //     return block.cursor();
    // }
    //
    // @Override
    // public int writeAnswer(Long answer, Block block, int offset) {
    //     block.putLong(offset, present(answer, "The answer to Sellable.Price"));
    //     return offset + 8;
    // }
    private MethodSpec writeAnswer(Shape answer) {
        MethodSpec.Builder method = overriding("writeAnswer").returns(int.class)
                .addParameter(answer.type(), "answer")
                .addParameter(Names.BLOCK, "block")
                .addParameter(int.class, "offset");
        CodeBlock.Builder code = CodeBlock.builder();
        if (answer.isFixed()) {
            fixed.put(code, answer, CodeBlock.of(message.declaration().answersNothing() ? "true" : "answer"),
                    message.declaration().answerPath(), 0,
                    fixedNames("answer"));
            return method.addCode(code.build()).addStatement(endOf(answer)).build();
        }
        code.addStatement("block.seek(offset)");
        records.cursorCode(code).put(answer, CodeBlock.of("answer"), message.declaration().answerPath(), "values");
        return method.addCode(explainingGrowth(code.build(), message.declaration().answerPath()))
                .addStatement("return block.cursor()")
                .build();
    }

    // @Override
    // public List<String> readAnswer(Block block, int offset) {
    //     block.seek(offset);
    //     …
    //     return Collections.unmodifiableList(values);
    // }
    //
    // @Override
    // public Long readAnswer(Block block, int offset) {
    //     return block.getLong(offset);
    // }
    private MethodSpec readAnswer(Shape answer) {
        MethodSpec.Builder method = overriding("readAnswer").returns(answer.type())
                .addParameter(Names.BLOCK, "block")
                .addParameter(int.class, "offset");
        if (answer.isFixed()) {
            return method
                    .addStatement("return $L", message.declaration().answersNothing() ? "null" : fixed.get(answer, 0))
                    .build();
        }
        CodeBlock.Builder code = CodeBlock.builder().addStatement("block.seek(offset)");
        CodeBlock result = records.cursorCode(code).next(answer, "values");
        return method.addCode(code.build()).addStatement("return $L", result).build();
    }

    /** The method that checks bytes; empty if it is the inherited one. */
    // @Override
    // public int check(Block block, int at, int end) {
    //     at = BlockCheck.elements(block, at, end, 8, "Close.baskets");
    //     return at;
    // }
    private Optional<MethodSpec> check(String method, Shape checked, String path) {
        CodeBlock.Builder code = CodeBlock.builder();
        CheckCode checks = records.checkCode(code);
        if (checks.acceptsAnyBytes(checked)) {
            return Optional.empty();
        }
        checks.all(checked, path);
        return Optional.of(overriding(method).returns(int.class)
                .addParameter(Names.BLOCK, "block")
                .addParameter(int.class, "at")
                .addParameter(int.class, "end")
                .addCode(code.build())
                .addStatement("return at")
                .build());
    }

    // return offset + 8;
    private static CodeBlock endOf(Shape shape) {
        return shape.fixedSize() == 0 ? CodeBlock.of("return offset")
                : CodeBlock.of("return offset + $L", shape.fixedSize());
    }

    private static NameAllocator fixedNames(String parameter) {
        NameAllocator names = new NameAllocator();
        names.newName(parameter);
        names.newName("block");
        names.newName("offset");
        return names;
    }
}
