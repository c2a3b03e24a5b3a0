package io.kay.internal.processor.write;

import static io.kay.internal.processor.source.Names.overriding;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;
import com.palantir.javapoet.WildcardTypeName;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Writes the dispatcher, the class {@code StallDispatcher} inside {@code Stall__ActorType}: one switch over the handler
 * numbers for each way to call a handler, and the loops that these switches lead to.
 */
final class DispatcherWriter {

    private static final TypeName ANSWERS = ParameterizedTypeName.get(ClassName.get(Consumer.class), ClassName.OBJECT);

    private final Mirrors mirrors;
    private final ActorModel actor;
    private final ClassName row;
    private final UndoCode undo;
    private final BufferCode buffers;
    private final Map<Handler, String> loopNames = new HashMap<>();

    DispatcherWriter(Mirrors mirrors, ActorModel actor, UndoCode undo, BufferCode buffers) {
        this.mirrors = mirrors;
        this.actor = actor;
        this.undo = undo;
        this.buffers = buffers;
        this.row = Names.definition(actor.name()).nestedClass(RowWriter.ROW);
        NameAllocator names = new NameAllocator();
        for (Handler handler : actor.handlers()) {
            loopNames.put(handler, names.newName(handler.messageName().simpleName()));
        }
    }

    static String name(ActorModel actor) {
        return actor.name().simpleName() + "Dispatcher";
    }

    // private static final class StallDispatcher extends BufferedDispatcher { … }
    TypeSpec write() {
        TypeSpec.Builder dispatcher = TypeSpec.classBuilder(name(actor))
                .addJavadoc("Calls the handlers by number.\n")
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                .superclass(BufferCode.DISPATCHER)
                .addField(row, "self", Modifier.PRIVATE, Modifier.FINAL)
                .addMethod(constructor());
        buffers.addToDispatcher(dispatcher);
        dispatcher.addMethod(at()).addMethod(leave()).addMethod(rowMethod()).addMethod(idMethod()).addMethod(before());
        if (received().size() < actor.handlers().size()) {
            dispatcher.addMethod(spawn());
        }
        dispatcher.addMethod(receive()).addMethod(broadcast());
        if (!questions().isEmpty()) {
            dispatcher.addMethod(answer()).addMethod(collect());
        }
        if (!handlers(Handler::answersLater).isEmpty()) {
            dispatcher.addMethod(answerLater());
        }
        received().forEach(handler -> dispatcher.addMethod(receiveLoop(handler)));
        received().forEach(handler -> dispatcher.addMethod(broadcastLoop(handler)));
        questions().forEach(handler -> dispatcher.addMethod(collectLoop(handler)));
        new AlarmWriter(actor, undo).addToDispatcher(dispatcher, buffers, actor.handlers().size());
        addMigrations(dispatcher);
        return dispatcher.build();
    }

    private List<Handler> received() {
        return handlers(handler -> handler.kind() != MessageKind.SPAWNING);
    }

    private List<Handler> questions() {
        return handlers(handler -> handler.kind() == MessageKind.QUESTION && !handler.answersLater());
    }

    private List<Handler> handlers(Predicate<Handler> which) {
        return actor.handlers().stream().filter(which).toList();
    }

    // BasketDispatcher(Basket__ActorType definition, Row self, Tails tails) {
    //     super(definition, tails);
    //     this.self = self;
    //     self.tails = tails;
    //     …
    // }
    private MethodSpec constructor() {
        MethodSpec.Builder constructor = MethodSpec.constructorBuilder()
                .addParameter(Names.definition(actor.name()), "definition")
                .addParameter(row, "self")
                .addParameter(Names.TAILS, "tails")
                .addStatement("super(definition, tails)")
                .addStatement("this.self = self");
        if (actor.rows().grows()) {
            constructor.addStatement("self.tails = tails");
        }
        new IndexWriter(actor).construct(constructor);
        buffers.construct(constructor);
        return constructor.build();
    }

    // @Override
    // public void at(MemorySegment chunk, long row) {
    //     if (self.chunk != chunk) { self.chunk = chunk; }
    //     Thread thread = Thread.currentThread();
    //     if (self.owner != thread) { self.owner = thread; }
    //     self.row = row;
    //     …
    // }
    private MethodSpec at() {
        MethodSpec.Builder at = overriding("at").addParameter(Names.MEMORY_SEGMENT, "chunk")
                .addParameter(long.class, "row")
                .beginControlFlow("if (self.chunk != chunk)")
                .addStatement("self.chunk = chunk")
                .endControlFlow()
                .addStatement("$T thread = $T.currentThread()", Thread.class, Thread.class)
                .beginControlFlow("if (self.owner != thread)")
                .addStatement("self.owner = thread")
                .endControlFlow()
                .addStatement("self.row = row");
        undo.reset(at);
        buffers.reset(at);
        if (actor.rows().grows()) {
            at.addStatement("tails.enter()");
        }
        markUnasked(at, false);
        return at.build();
    }

    /** A plain class need not copy the views in a result that nobody reads. */
    // self.unasked$ = true;
    private void markUnasked(MethodSpec.Builder method, boolean unasked) {
        if (actor.isPlain() && actor.rows().grows()) {
            method.addStatement("self.unasked$$ = $L", unasked);
        }
    }

    // @Override
    // public void leave() {
    //     self.chunk = null;
    //     self.owner = null;
    //     tails.leave();
    // }
    private MethodSpec leave() {
        MethodSpec.Builder leave = overriding("leave").addStatement("self.chunk = null")
                .addStatement("self.owner = null");
        if (actor.rows().grows()) {
            leave.addStatement("tails.leave()");
        }
        if (actor.isPlain()) {
            leave.addStatement("self.leave$$()");
        }
        return leave.build();
    }

    // @Override public long row() { return self.row; }
    private static MethodSpec rowMethod() {
        return overriding("row").returns(long.class).addStatement("return self.row").build();
    }

    // @Override
    // public long id() {
    //     return self.chunk == null ? 0 : self.chunk.get(RowAccess.LONG, self.row + StateLayout.ID_OFFSET);
    // }
    private static MethodSpec idMethod() {
        return overriding("id").returns(long.class)
                .addStatement("return self.chunk == null ? 0 : self.chunk.get($T.LONG, self.row + $T.ID_OFFSET)",
                        Names.ROW_ACCESS, Names.STATE_LAYOUT)
                .build();
    }

    // @Override public void before(MemorySegment image) { … }
    private MethodSpec before() {
        return buffers.restore(undo.restore(overriding("before"))).build();
    }

    // @Override
    // public void spawn(int handler, Block block, int offset, World world) {
    //     … self.install(Meter__Codecs.Install__Codec.INSTANCE.read(block, offset)); …
    // }
    private MethodSpec spawn() {
        MethodSpec.Builder method = overriding("spawn").addParameter(int.class, "handler")
                .addParameter(Names.BLOCK, "block")
                .addParameter(int.class, "offset")
                .addParameter(Names.WORLD, "world");
        return flushedSwitch(method, "", handlers(handler -> handler.kind() == MessageKind.SPAWNING),
                handler -> once(handler, call(handler, decoded(handler))));
    }

    // @Override
    // public int receive(int handler, Block block, int[] payloads, int[] rows, Rows store, int from, int to,
    //         World world) {
    //     …
    //     return switch (handler) {
    //         case 0 -> receivePrice(block, payloads, rows, store, from, to);
    //         case 1 -> receiveClose(block, payloads, rows, store, from, to, world);
    //         default -> throw unknown(handler);
    //     };
    // }
    private MethodSpec receive() {
        MethodSpec.Builder method = withMessages(overriding("receive").addParameter(int.class, "handler"))
                .addParameter(Names.WORLD, "world");
        return flushedSwitch(method, "return ", received(),
                handler -> CodeBlock.of("receive$L(block, payloads, rows, store, from, to$L)", loopNames.get(handler),
                        worldArgument(handler)));
    }

    /** Whatever ends the loop leaves its last row to {@code flush}, which keeps the state before the handler. */
    // private int receivePrice(Block block, int[] payloads, int[] rows, Rows store, int from, int to) {
    //     for (int i = from; i < to; i++) {
    //         reach(i, rows, store);
    //         self.load$0(self.chunk, self.row);
    //         self.price(Sellable__Codecs.Price__Codec.INSTANCE.read(block, payloads[i]));
    //         if (safepoint.isWanted()) { return ~i; }
    //     }
    //     return to;
    // }
    private MethodSpec receiveLoop(Handler handler) {
        MethodSpec.Builder method = withMessages(MethodSpec.methodBuilder("receive" + loopNames.get(handler))
                .addModifiers(Modifier.PRIVATE));
        if (handler.wantsWorld()) {
            method.addParameter(Names.WORLD, "world");
        }
        method.beginControlFlow("for (int i = from; i < to; i++)").addStatement("reach(i, rows, store)");
        method.addCode(buffers.load(number(handler), BufferCode.HERE));
        call(method, handler, CodeBlock.of("$T.INSTANCE.read(block, payloads[i])", handler.codec()),
                CodeBlock.of("i"));
        method.addCode(buffers.store(number(handler), BufferCode.HERE));
        method.beginControlFlow("if (safepoint.isWanted())").addStatement("return ~i").endControlFlow();
        if (buffers.isStaged(number(handler))) {
            method.beginControlFlow("if (i + 1 < to)").addStatement("stage.writeBack(self.chunk)").endControlFlow();
        }
        return method.endControlFlow().addStatement("return to").build();
    }

    // int receive…(… Block block, int[] payloads, int[] rows, Rows store, int from, int to
    private static MethodSpec.Builder withMessages(MethodSpec.Builder method) {
        return method.returns(int.class)
                .addParameter(Names.BLOCK, "block")
                .addParameter(int[].class, "payloads")
                .addParameter(int[].class, "rows")
                .addParameter(Names.ROWS, "store")
                .addParameter(int.class, "from")
                .addParameter(int.class, "to");
    }

    /** Calls a handler in a loop that ends where an instance dies. */
    // if (self.close(Stall__Codecs.Close__Codec.INSTANCE.read(block, payloads[i]), world) == Fate.DIE) { return i; }
    private void call(MethodSpec.Builder loop, Handler handler, CodeBlock message, CodeBlock index) {
        CodeBlock call = call(handler, message);
        if (handler.returnsFate()) {
            loop.beginControlFlow("if ($L == $T.DIE)", call, Names.FATE)
                    .addStatement("return $L", index)
                    .endControlFlow();
        } else {
            loop.addStatement(call);
        }
    }

    // @Override
    // public Object answer(int handler, Object question, World world) {
    //     … yield self.price((Sellable.Price) question); …
    // }
    private MethodSpec answer() {
        MethodSpec.Builder method = overriding("answer").returns(Object.class)
                .addParameter(int.class, "handler")
                .addParameter(Object.class, "question")
                .addParameter(Names.WORLD, "world");
        return flushedSwitch(method, "return ", questions(), handler -> once(handler,
                CodeBlock.of("yield $L", call(handler, CodeBlock.of("($T) question", handler.messageName())))));
    }

    // @Override
    // public Fate answerLater(int handler, Object question, Answer<?> answer, World world) {
    //     …
    //     self.pay((Till.Pay) question, Answer.ofBits(answer.high(), answer.low()));
    //     yield Fate.LIVE;
    //     …
    //     yield self.close((Till.Close) question, Answer.ofBits(answer.high(), answer.low()), world);
    private MethodSpec answerLater() {
        ClassName answer = JdkValue.ANSWER.type();
        MethodSpec.Builder method = overriding("answerLater").returns(Names.FATE)
                .addParameter(int.class, "handler")
                .addParameter(Object.class, "question")
                .addParameter(ParameterizedTypeName.get(answer, WildcardTypeName.subtypeOf(Object.class)), "answer")
                .addParameter(Names.WORLD, "world");
        return flushedSwitch(method, "return ", handlers(Handler::answersLater), handler -> {
            CodeBlock call = callWith(handler,
                    CodeBlock.of("($T) question, $T.ofBits(answer.high(), answer.low())", handler.messageName(),
                            answer));
            return once(handler, handler.returnsFate() ? CodeBlock.of("yield $L", call)
                    : CodeBlock.of("$L;\nyield $T.LIVE", call, Names.FATE));
        });
    }

    // {
    //     self.load$0(self.chunk, self.row);
    //     yield self.price((Sellable.Price) question);
    // }
    private CodeBlock once(Handler handler, CodeBlock call) {
        return CodeBlock.of("{\n$>$L$L;\n$<}", buffers.load(number(handler), BufferCode.HERE), call);
    }

    // @Override
    // public int tellBatch(int handler, Object message, long row, int count, World world) {
    //     return switch (handler) {
    //         case 0 -> eachPrice((Sellable.Price) message, row, count);
    //         case 1 -> eachClose((Stall.Close) message, row, count, world);
    //         default -> throw unknown(handler);
    //     };
    // }
    private MethodSpec broadcast() {
        MethodSpec.Builder method = overriding("tellBatch").returns(int.class)
                .addParameter(int.class, "handler")
                .addParameter(Object.class, "message")
                .addParameter(long.class, "row")
                .addParameter(int.class, "count")
                .addParameter(Names.WORLD, "world");
        return method.addCode(switchOnHandler("return ", received(),
                handler -> CodeBlock.of("each$L(($T) message, row, count$L)",
                        loopNames.get(handler), handler.messageName(), worldArgument(handler))))
                .build();
    }

    // @Override
    // public void askBatch(int handler, Object question, long row, int count, World world, Consumer<Object> answers) {
    //     switch (handler) {
    //         case 0 -> collectPrice((Sellable.Price) question, row, count, answers);
    //         default -> throw unknown(handler);
    //     }
    // }
    private MethodSpec collect() {
        MethodSpec.Builder method = overriding("askBatch").addParameter(int.class, "handler")
                .addParameter(Object.class, "question")
                .addParameter(long.class, "row")
                .addParameter(int.class, "count")
                .addParameter(Names.WORLD, "world")
                .addParameter(ANSWERS, "answers");
        return method.addCode(switchOnHandler("", questions(), handler -> CodeBlock.of(
                "collect$L(($T) question, row, count$L, answers)", loopNames.get(handler), handler.messageName(),
                worldArgument(handler)))).build();
    }

    // private int eachClose(Stall.Close message, long row, int count, World world) {
    //     Row self = Objects.<Row>requireNonNull(this.self);
    //     …
    //     for (…) {
    //         …
    //         if (self.close(message, world) == Fate.DIE) { return (int) ((at - row) / STRIDE); }
    //         …
    //     }
    //     return count;
    // }
    private MethodSpec broadcastLoop(Handler handler) {
        MethodSpec.Builder method = withRows("each" + loopNames.get(handler), handler, "message").returns(int.class);
        markUnasked(method, true);
        beginLoop(method, handler);
        call(method, handler, CodeBlock.of("message"), CodeBlock.of("(int) ((at - row) / $L)", step()));
        method.addCode(buffers.store(number(handler), "chunk, at"));
        return method.endControlFlow().addStatement("return count").build();
    }

    // private void collectPrice(Sellable.Price question, long row, int count, Consumer<Object> answers) {
    //     Row self = Objects.<Row>requireNonNull(this.self);
    //     …
    //     for (…) {
    //         …
    //         answers.accept(self.price(question));
    //     }
    // }
    private MethodSpec collectLoop(Handler handler) {
        MethodSpec.Builder method = withRows("collect" + loopNames.get(handler), handler, "question")
                .addParameter(ANSWERS, "answers");
        beginLoop(method, handler);
        return method.addStatement("answers.accept($L)", call(handler, CodeBlock.of("question")))
                .addCode(buffers.store(number(handler), "chunk, at"))
                .endControlFlow()
                .build();
    }

    // private int eachClose(Stall.Close message, long row, int count, World world)
    private static MethodSpec.Builder withRows(String name, Handler handler, String message) {
        MethodSpec.Builder method = MethodSpec.methodBuilder(name)
                .addModifiers(Modifier.PRIVATE)
                .addParameter(handler.messageName(), message)
                .addParameter(long.class, "row")
                .addParameter(int.class, "count");
        if (handler.wantsWorld()) {
            method.addParameter(Names.WORLD, "world");
        }
        return method;
    }

    /**
     * The form of this loop was found by measuring. HotSpot vectorises it only if the offset is the loop's variable, and if the
     * flyweight is checked for null before the loop.
     */
    // Row self = Objects.<Row>requireNonNull(this.self);
    // MemorySegment chunk = self.chunk;
    // for (long at = row, end = row + count * STRIDE; at < end; at += STRIDE) {
    //     self.row = at;
    //     self.load$0(chunk, at);
    //
    // for (int word = 0, pitch = stage.pitch(), i = 0; i < count; i++, word += pitch) {
    //     long at = row + i * STRIDE;
    //     self.row = at;
    //     self.stage.select(word);
    //     self.held = self.storing = 0;
    private void beginLoop(MethodSpec.Builder method, Handler handler) {
        method.addStatement("$T self = $T.<$T>requireNonNull(this.self)", row, Objects.class, row);
        if (buffers.isStaged(number(handler))) {
            method.beginControlFlow("for (int word = 0, pitch = stage.pitch(), i = 0; i < count; i++, word += pitch)")
                    .addStatement("long at = row + i * $L", step())
                    .addStatement("self.row = at")
                    .addStatement("self.stage.select(word)")
                    .addStatement("self.held = self.storing = 0");
        } else {
            method.addStatement("$T chunk = self.chunk", Names.MEMORY_SEGMENT)
                    .beginControlFlow("for (long at = row, end = row + count * $1L; at < end; at += $1L)", step())
                    .addStatement("self.row = at")
                    .addCode(buffers.load(number(handler), "chunk, at"));
        }
        undo.reset(method);
        if (actor.rows().grows()) {
            method.addStatement("tails.enter()");
        }
    }

    /** The distance between two rows. */
    // STRIDE
    private String step() {
        return actor.rows().columnar() ? Long.BYTES + "L" : "STRIDE";
    }

    private int number(Handler handler) {
        return actor.handlers().indexOf(handler);
    }

    // try { return switch (handler) { … }; } finally { flush(); }
    private MethodSpec flushedSwitch(MethodSpec.Builder method, String before, List<Handler> cases,
            Function<Handler, CodeBlock> body) {
        return method.addCode(BufferCode.flushed("handler", switchOnHandler(before, cases, body))).build();
    }

    /** Java allows no switch expression without a result, hence the other branch. */
    // return switch (handler) {
    //     case 0 -> eachPrice(…);
    //     default -> throw unknown(handler);
    // };
    private CodeBlock switchOnHandler(String before, List<Handler> cases, Function<Handler, CodeBlock> body) {
        if (cases.isEmpty()) {
            return CodeBlock.of("throw unknown(handler);\n");
        }
        CodeBlock.Builder code = CodeBlock.builder().add("$Lswitch (handler) {\n$>", before);
        for (Handler handler : cases) {
            CodeBlock result = body.apply(handler);
            code.add("case $L -> $L$L\n", number(handler), result,
                    result.toString().endsWith("}") ? "" : ";");
        }
        code.add("default -> throw unknown(handler);\n$<}$L\n", before.isEmpty() ? "" : ";");
        return code.build();
    }

    // self.close(Stall__Codecs.Close__Codec.INSTANCE.read(block, payloads[i]), world)
    private CodeBlock call(Handler handler, CodeBlock message) {
        return callWith(handler,
                handler.answersLater() ? CodeBlock.of("$L, $T.unasked()", message, RequestWriter.HANDLES) : message);
    }

    // self.close(message, AnswerHandles.unasked(), world)
    private CodeBlock callWith(Handler handler, CodeBlock arguments) {
        return CodeBlock.of("self.$L($L$L)", RowWriter.target(handler, actor, mirrors), arguments,
                worldArgument(handler));
    }

    // Meter__Codecs.Install__Codec.INSTANCE.read(block, offset)
    private static CodeBlock decoded(Handler handler) {
        return CodeBlock.of("$T.INSTANCE.read(block, offset)", handler.codec());
    }

    private static String worldArgument(Handler handler) {
        return handler.wantsWorld() ? ", world" : "";
    }

    /** Lets the dispatcher pass a call on to its flyweight, whose accessors then work on the row itself. */
    // @Override
    // public Object migrate(int number, Object[] former, World world) { return self.migrate$(number, former, world); }
    private void addMigrations(TypeSpec.Builder dispatcher) {
        if (actor.base().getEnclosedElements().stream().anyMatch(it -> it.getSimpleName().contentEquals("migrate$"))) {
            dispatcher.addSuperinterface(ClassName.get("io.kay.internal.dispatch.plain", "Migrating"))
                    .addMethod(MethodSpec.methodBuilder("migrate")
                            .addAnnotation(Override.class)
                            .addModifiers(Modifier.PUBLIC)
                            .returns(Object.class)
                            .addParameter(int.class, "number")
                            .addParameter(Object[].class, "former")
                            .addParameter(Names.WORLD, "world")
                            .addStatement("return self.migrate$$(number, former, world)")
                            .build());
        }
    }
}
