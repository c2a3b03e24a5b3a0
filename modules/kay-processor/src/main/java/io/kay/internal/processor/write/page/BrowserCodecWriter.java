package io.kay.internal.processor.write.page;

import java.util.List;
import java.util.Optional;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.JavaFile;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.BrowserModel;
import io.kay.internal.processor.model.MessageModel;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.write.CheckCode;
import io.kay.internal.processor.write.EnumConstants;
import io.kay.internal.processor.write.IdCheckCode;
import io.kay.internal.processor.write.RecordMethods;

/** Writes what pages have to do with one record, the file {@code Board_Post__BrowserCodec}. */
public final class BrowserCodecWriter {

    private final Mirrors mirrors;
    private final MessageModel message;
    private final BrowserModel browser;
    private final ClassName name;
    private final EnumConstants enums = new EnumConstants();
    private final Optional<IdCheckCode> ids;
    private final RecordMethods records;
    /** For messages of the server itself, whose ids need no check. */
    private final RecordMethods ownRecords;

    public BrowserCodecWriter(Mirrors mirrors, MessageModel message, BrowserModel browser) {
        this.mirrors = mirrors;
        this.message = message;
        this.browser = browser;
        this.name = Names.browserCodec(message.name());
        this.ids = Optional.of(new IdCheckCode(mirrors, browser.serverIds()));
        this.records = new RecordMethods(enums, ids);
        this.ownRecords = new RecordMethods(enums);
    }

    // final class Board_Post__BrowserCodec extends BrowserCodec {
    //     static final Board_Post__BrowserCodec INSTANCE = new Board_Post__BrowserCodec();
    //     …
    // }
    public JavaFile write() {
        TypeSpec.Builder codec = TypeSpec.classBuilder(name)
                .addJavadoc("What pages in browsers have to do with {@link $L}.\n", message.declaration().name())
                .addAnnotations(Names.generatedAnnotations(mirrors, message.declaration().record()))
                .addModifiers(Modifier.FINAL)
                .addOriginatingElement(message.declaration().record())
                .superclass(Names.BROWSER_CODEC)
                .addMethod(constructor());
        if (browser.authority().isPresent()) {
            codec.addMethod(check("check", browser.sent(), browser.sent().simpleName()));
            browser.caller().ifPresent(_ -> codec.addMethod(callerOffset()));
        }
        if (browser.received()) {
            message.answer()
                    .ifPresent(answer -> codec
                            .addMethod(check("checkAnswer", answer, message.declaration().answerPath())));
        }
        browser.latest().ifPresent(latest -> codec.addMethods(latestMethods(latest)));
        codec.addMethods(records.methods());
        codec.addMethods(ownRecords.methods());
        codec.addField(FieldSpec.builder(name, "INSTANCE", Modifier.STATIC, Modifier.FINAL)
                .initializer("new $T()", name)
                .build());
        codec.addFields(enums.fieldSpecs());
        return JavaFile.builder(name.packageName(), codec.build()).indent("    ").build();
    }

    // private Board_Post__BrowserCodec() {
    //     super("ROLE_WRITER", false, …L, 40);
    // }
    private MethodSpec constructor() {
        CodeBlock authority = browser.authority().map(value -> CodeBlock.of("$S", value)).orElse(CodeBlock.of("null"));
        return MethodSpec.constructorBuilder()
                .addModifiers(Modifier.PRIVATE)
                .addStatement("super($L, $L, $LL, $L)", authority, browser.received(),
                        BrowserHash.of(mirrors, message, browser), browser.callerLength())
                .build();
    }

    // @Override
    // public int checkAnswer(Block block, int at, int end, BrowserIds ids) {
    //     at = BlockCheck.bytes(at, end, 8, "The answer to Watcher.Before");
    //     …
    //     return at;
    // }
    private MethodSpec check(String method, Shape checked, String path) {
        CodeBlock.Builder code = CodeBlock.builder();
        // A message that contains itself is the first level, as it is when another domain checks it.
        String depth = checked.equals(browser.sent()) && message.shape().isRecursive() ? "2" : "1";
        new CheckCode(code, records, enums, ids, depth).all(checked, path);
        return checking(method).addCode(code.build()).addStatement("return at").build();
    }

    // @Override
    // public int callerOffset(Block block, int at, int end, BrowserIds ids) {
    //     int linesLeft = BlockCheck.count(block, at, end, 20, "Post.lines");
    //     at += 4;
    //     while (linesLeft-- > 0) {
    //         at = verifyLine(block, at, end, ids);
    //     }
    //     return at;
    // }
    private MethodSpec callerOffset() {
        Shape.Composite before = new Shape.Composite(browser.sent().type(), browser.sent().simpleName());
        message.shape()
                .components()
                .stream()
                .takeWhile(browser.sent().components()::contains)
                .forEach(before.components()::add);
        return check("callerOffset", before, before.simpleName());
    }

    // @Override
    // public boolean latest() {
    //     return true;
    // }
    private List<MethodSpec> latestMethods(BrowserModel.Latest latest) {
        MethodSpec isLatest = MethodSpec.methodBuilder("latest")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .returns(boolean.class)
                .addStatement("return true")
                .build();
        return latest.key().components().isEmpty() ? List.of(isLatest)
                : List.of(isLatest, after("keyStart", latest.before()), after("keyEnd", latest.key()));
    }

    // @Override
    // public int keyEnd(Block block, int at, int end) {
    //     at = BlockCheck.bytes(at, end, 8, "Queue.stall");
    //     return at;
    // }
    private MethodSpec after(String method, Shape.Composite passed) {
        CodeBlock.Builder code = CodeBlock.builder();
        ownRecords.checkCode(code).components(passed);
        return reading(method).addCode(code.build()).addStatement("return at").build();
    }

    // @Override
    // public int check(Block block, int at, int end, BrowserIds ids) {
    private static MethodSpec.Builder checking(String method) {
        return reading(method).addParameter(Names.BROWSER_IDS, "ids");
    }

    // @Override
    // public int keyStart(Block block, int at, int end) {
    private static MethodSpec.Builder reading(String method) {
        return MethodSpec.methodBuilder(method)
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .returns(int.class)
                .addParameter(Names.BLOCK, "block")
                .addParameter(int.class, "at")
                .addParameter(int.class, "end");
    }
}
