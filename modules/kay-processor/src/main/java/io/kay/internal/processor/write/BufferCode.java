package io.kay.internal.processor.write;

import static io.kay.internal.processor.source.Names.overriding;

import java.util.List;
import java.util.stream.Collectors;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.model.Scalar;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.write.BufferPlan.Fields;
import io.kay.internal.processor.write.BufferPlan.Staged;

/**
 * Writes the parts of a flyweight and its dispatcher that follow a {@link BufferPlan}. The flyweight has three masks of
 * cells: {@code held} are in their fields, {@code storing} have yet to go back to the row, and {@code saved} have their
 * old values beside them. Every other access goes to the stage. A loop sets the masks to constants right before the
 * handler, so the JIT removes the tests.
 */
final class BufferCode {

    static final ClassName DISPATCHER = ClassName.get("io.kay.internal.dispatch", "BufferedDispatcher");
    /** The arguments for the row that the flyweight is at. */
    static final String HERE = "self.chunk, self.row";
    private static final ClassName STAGE = ClassName.get("io.kay.internal.dispatch", "Stage");

    private final RowLayout layout;
    private final BufferPlan plan;
    /** The cells that any handler stores from their fields. */
    private final List<Cell> stored;

    BufferCode(Mirrors mirrors, ActorModel actor) {
        this.layout = actor.rows();
        this.plan = new BufferPlan(mirrors, actor);
        this.stored = plan.buffers()
                .stream()
                .filter(Fields.class::isInstance)
                .flatMap(buffer -> ((Fields) buffer).stored().stream())
                .distinct()
                .toList();
    }

    boolean isStaged(int handler) {
        return plan.buffers().get(handler) instanceof Staged;
    }

    private String mask(List<Cell> cells) {
        return Cell.hex(cells.stream().mapToLong(cell -> 1L << plan.held().indexOf(cell)).sum());
    }

    // @Override
    // public boolean readsOnly(int handler) {
    //     return switch (handler) { case 0… -> true; default -> false; };
    // }
    void addToDefinition(TypeSpec.Builder definition) {
        if (!plan.readOnly().isEmpty()) {
            definition.addMethod(overriding("readsOnly").returns(boolean.class)
                    .addParameter(int.class, "handler")
                    .addCode("return switch (handler) {\n$>case $L -> true;\ndefault -> false;\n$<};\n",
                            plan.readOnly().stream().map(String::valueOf).collect(Collectors.joining(", ")))
                    .build());
        }
    }

    // The flyweight

    void addToRow(TypeSpec.Builder row) {
        row.addField(STAGE, "stage");
        List.of("held", "storing", "saved").forEach(mask -> row.addField(long.class, mask));
        plan.held().forEach(cell -> row.addField(cell.type(), cell.name()));
        stored.forEach(cell -> row.addField(cell.type(), "was" + cell.offset()));
        row.addMethod(getter(Cell.ID));
        for (RowLayout.Field field : layout.fields().values()) {
            Cell.of(field).forEach(cell -> row.addMethod(getter(cell)).addMethod(setter(cell)));
        }
        for (int handler = 0; handler < plan.buffers().size(); handler++) {
            if (plan.buffers().get(handler) instanceof Fields fields && alike(handler) == handler) {
                row.addMethod(loader(handler, fields));
                if (!fields.stored().isEmpty()) {
                    row.addMethod(storer(handler, fields));
                }
            }
        }
        if (!stored.isEmpty()) {
            row.addMethod(storerByMask());
        }
    }

    /** The first handler with the same cells, whose methods serve both. */
    private int alike(int handler) {
        return plan.buffers().indexOf(plan.buffers().get(handler));
    }

    // long cell$8() {
    //     return (held & 0x1L) != 0 ? cell$8 : stage.word(1);
    // }
    private MethodSpec getter(Cell cell) {
        MethodSpec.Builder getter = MethodSpec.methodBuilder(cell.name()).returns(cell.type());
        if (!plan.held().contains(cell)) {
            return getter.addStatement("return $L", cell.getFromStage()).build();
        }
        return getter
                .addStatement("return (held & $L) != 0 ? $L : $L", mask(List.of(cell)), cell.name(),
                        cell.getFromStage())
                .build();
    }

    // void cell$8(long value) {
    //     cell$8 = value;
    //     if ((storing & 0x1L) == 0) { stage.word(1, value); }
    // }
    private MethodSpec setter(Cell cell) {
        MethodSpec.Builder setter = MethodSpec.methodBuilder(cell.name()).addParameter(cell.type(), "value");
        if (plan.held().contains(cell)) {
            setter.addStatement("$L = value", cell.name());
        }
        if (!stored.contains(cell)) {
            return setter.addStatement(cell.setInStage()).build();
        }
        return setter.beginControlFlow("if ((storing & $L) == 0)", mask(List.of(cell)))
                .addStatement(cell.setInStage())
                .endControlFlow()
                .build();
    }

    // void load$…(MemorySegment chunk, long row) {
    //     was8 = cell$8 = chunk.get(RowAccess.LONG, row + 8);
    //     …
    //     saved = storing = 0x…L;
    // }
    private MethodSpec loader(int handler, Fields fields) {
        MethodSpec.Builder load = onRow("load$" + handler);
        for (Cell cell : fields.loaded()) {
            load.addStatement("$L$L = $L", fields.stored().contains(cell) ? "was" + cell.offset() + " = " : "",
                    cell.name(), cell.scalar().getFromRow(layout.distance(cell.offset())));
        }
        load.addStatement("held = $L", mask(fields.loaded()));
        if (!fields.stored().isEmpty()) {
            load.addStatement("saved = storing = $L", mask(fields.stored()));
        }
        return load.build();
    }

    // void store$…(MemorySegment chunk, long row) {
    //     storing = 0;
    //     chunk.set(RowAccess.LONG, row + 8, cell$8);
    private MethodSpec storer(int handler, Fields fields) {
        MethodSpec.Builder store = onRow("store$" + handler).addStatement("storing = 0");
        fields.stored().forEach(cell -> store.addStatement(store(cell)));
        return store.build();
    }

    // void store$(MemorySegment chunk, long row) {
    //     if ((storing & 0x1L) != 0) { … }
    //     storing = 0;
    // }
    private MethodSpec storerByMask() {
        MethodSpec.Builder store = onRow("store$");
        for (Cell cell : stored) {
            store.beginControlFlow("if ((storing & $L) != 0)", mask(List.of(cell)))
                    .addStatement(store(cell))
                    .endControlFlow();
        }
        return store.addStatement("storing = 0").build();
    }

    // chunk.set(RowAccess.LONG, row + 8, cell$8)
    private CodeBlock store(Cell cell) {
        return cell.scalar().setInRow(layout.distance(cell.offset()), CodeBlock.of("$L", cell.name()));
    }

    // void load$0(MemorySegment chunk, long row)
    private static MethodSpec.Builder onRow(String name) {
        return MethodSpec.methodBuilder(name)
                .addParameter(Names.MEMORY_SEGMENT, "chunk")
                .addParameter(long.class, "row");
    }

    // The dispatcher

    // self.stage = stage;
    // staged(…, 0x…L, 0x…L);
    void construct(MethodSpec.Builder constructor) {
        constructor.addStatement("self.stage = stage");
        for (int handler = 0; handler < plan.buffers().size(); handler++) {
            if (plan.buffers().get(handler) instanceof Staged(long reads, long writes)) {
                constructor.addStatement("staged($L, $L, $L)", handler, Cell.hex(reads), Cell.hex(writes));
            }
        }
    }

    // @Override
    // public MemorySegment chunk() { return self.chunk; }
    // @Override
    // public void flush() {
    //     if (self.storing != 0) { self.store$(self.chunk, self.row); }
    //     stage.close(self.chunk, self.row);
    // }
    void addToDispatcher(TypeSpec.Builder dispatcher) {
        dispatcher.addMethod(overriding("chunk").returns(Names.MEMORY_SEGMENT)
                .addStatement("return self.chunk")
                .build());
        MethodSpec.Builder flush = overriding("flush");
        if (!stored.isEmpty()) {
            flush.beginControlFlow("if (self.storing != 0)")
                    .addStatement("self.store$$(self.chunk, self.row)")
                    .endControlFlow();
        }
        if (plan.buffers().stream().anyMatch(Staged.class::isInstance)) {
            flush.addStatement("stage.close(self.chunk, self.row)");
        }
        dispatcher.addMethod(flush.build());
    }

    /** The flyweight moves to a row. */
    // self.held = self.saved = 0;
    // stage.forget();
    void reset(MethodSpec.Builder method) {
        method.addStatement("self.held = self.saved = 0").addStatement("stage.forget()");
    }

    /** Prepares one call. */
    // self.load$0(self.chunk, self.row);
    //
    // open(…, self.chunk, self.row);
    // self.held = self.storing = 0;
    CodeBlock load(int handler, String position) {
        return isStaged(handler) ? CodeBlock.of("open($L, $L);\nself.held = self.storing = 0;\n", handler, position)
                : CodeBlock.of("self.load$$$L($L);\n", alike(handler), position);
    }

    /** Ends a call on fields, faster than {@code flush} does. */
    // self.store$…(chunk, at);
    CodeBlock store(int handler, String position) {
        return plan.buffers().get(handler) instanceof Fields fields && !fields.stored().isEmpty()
                ? CodeBlock.of("self.store$$$L($L);\n", alike(handler), position)
                : CodeBlock.of("");
    }

    /** Has the rows up to date after some calls, however they end. */
    // begin(handler);
    // try { … } finally { flush(); }
    static CodeBlock flushed(String handler, CodeBlock calls) {
        return CodeBlock.of("begin($L);\ntry {\n$>$L$<} finally {\n$>flush();\n$<}\n", handler, calls);
    }

    /** The fields come last: the stage may have kept their word after they were stored. */
    // stage.before(image);
    // if ((self.saved & 0x1L) != 0) {
    //     image.set(RowAccess.LONG, 8, self.was8);
    // }
    MethodSpec.Builder restore(MethodSpec.Builder method) {
        method.addStatement("stage.before(image)");
        for (Cell cell : stored) {
            method.beginControlFlow("if ((self.saved & $L) != 0)", mask(List.of(cell)))
                    .addStatement(cell.scalar() == Scalar.BOOLEAN
                            ? CodeBlock.of("$1T.setBoolean(image, $2L, self.was$2L)", Names.ROW_ACCESS, cell.offset())
                            : CodeBlock.of("image.set($1T.$3L, $2L, self.was$2L)", Names.ROW_ACCESS, cell.offset(),
                                    cell.scalar().rowConstant()))
                    .endControlFlow();
        }
        return method;
    }
}
