package io.kay.internal.processor.write;

import java.util.List;
import java.util.Objects;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.type.TypeKind;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.AlarmModel;
import io.kay.internal.processor.model.Property;
import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.model.Scalar;
import io.kay.internal.processor.source.Names;

/** Writes what alarms add to the definition, the flyweight and the dispatcher. A type without alarms gets nothing. */
final class AlarmWriter {
    private static final ClassName DEFINITION = ClassName.get("io.kay.internal.dispatch", "AlarmDefinition");
    private static final ClassName CLOCK = ClassName.get("io.kay.internal.row", "AlarmClock");
    private static final ClassName ROW_ALARM = ClassName.get("io.kay.internal.row", "RowAlarm");

    private final List<AlarmModel> alarms;
    private final RowLayout layout;
    private final UndoCode undo;

    AlarmWriter(ActorModel actor, UndoCode undo) {
        this.alarms = actor.alarms();
        this.layout = actor.rows();
        this.undo = undo;
    }

    // @Override
    // public List<AlarmDefinition> alarms() {
    //     return List.of(new AlarmDefinition("end", 8, 0L, false), …);
    // }
    void addToDefinition(TypeSpec.Builder definition) {
        if (alarms.isEmpty()) {
            return;
        }
        List<CodeBlock> each = alarms.stream()
                .map(alarm -> CodeBlock.of("new $T($S, $L, $LL, $L)", DEFINITION, alarm.name(), offset(alarm.path()),
                        Long.toString(alarm.period()), alarm.idle()))
                .toList();
        definition.addMethod(overriding("alarms").returns(ParameterizedTypeName.get(Names.LIST, DEFINITION))
                .addStatement("return $L", LayoutCode.listOf(each, ",\n"))
                .build());
    }

    // @Override
    // public void alarmClock(AlarmClock clock) { self.alarmClock = clock; }
    // @Override
    // public void setAlarm(int alarm, long due) {
    //     switch (alarm) { case 0 -> self.set_8(due); … }
    // }
    // @Override
    // public Fate alarm(int alarm, World world) {
    //     …
    //     return switch (alarm) {
    //         case 0 -> { … yield self.fire_8(world); }
    //         …
    //         default -> throw unknown(alarm);
    //     };
    void addToDispatcher(TypeSpec.Builder dispatcher, BufferCode buffers, int firstHandler) {
        if (alarms.isEmpty()) {
            return;
        }
        dispatcher.addMethod(
                overriding("alarmClock").addParameter(CLOCK, "clock").addStatement("self.alarmClock = clock").build());
        MethodSpec.Builder set = overriding("setAlarm").addParameter(int.class, "alarm")
                .addParameter(long.class, "due")
                .beginControlFlow("switch (alarm)");
        MethodSpec.Builder fire = overriding("alarm").returns(Names.FATE)
                .addParameter(int.class, "alarm")
                .addParameter(Names.WORLD, "world");
        CodeBlock.Builder calls = CodeBlock.builder().add("return switch (alarm) {\n$>");
        for (int i = 0; i < alarms.size(); i++) {
            set.addStatement("case $L -> self.set_$L(due)", i, offset(alarms.get(i).path()));
            calls.add("case $L -> {\n$>$Lyield self.fire_$L(world);\n$<}\n", i,
                    buffers.load(firstHandler + i, BufferCode.HERE), offset(alarms.get(i).path()));
        }
        dispatcher.addMethod(set.addStatement("default -> throw unknown(alarm)").endControlFlow().build());
        calls.add("default -> throw unknown(alarm);\n$<};\n");
        dispatcher.addMethod(fire.addCode(BufferCode.flushed(firstHandler + " + alarm", calls.build())).build());
    }

    void addToRow(TypeSpec.Builder row) {
        if (!alarms.isEmpty()) {
            row.addField(CLOCK, "alarmClock");
        }
        alarms.forEach(alarm -> row.addMethod(setter(alarm)).addMethod(fire(alarm)));
    }

    // void set_8(long due) {
    //     stage.beforeDirectWrite(chunk, row);
    //     if ((this.wrote0 & 0x1L) == 0) { … }
    //     chunk.set(RowAccess.LONG, row + 8, due);
    // }
    private MethodSpec setter(AlarmModel alarm) {
        int offset = offset(alarm.path());
        return MethodSpec.methodBuilder("set_" + offset)
                .addParameter(long.class, "due")
                .addCode(undo.save(alarm.path()))
                .addStatement(Scalar.LONG.setInRow(layout.distance(offset), CodeBlock.of("due")))
                .build();
    }

    // Fate fire_8(World world) {
    //     return this.expire(world);
    // }
    private MethodSpec fire(AlarmModel alarm) {
        int offset = offset(alarm.path());
        MethodSpec.Builder method = MethodSpec.methodBuilder("fire_" + offset)
                .returns(Names.FATE)
                .addParameter(Names.WORLD, "world");
        if (alarm.handler().isPresent()) {
            ExecutableElement handler = alarm.handler().get();
            CodeBlock call = CodeBlock.of("this.$L($L)", handler.getSimpleName(),
                    handler.getParameters().isEmpty() ? "" : "world");
            if (handler.getReturnType().getKind() != TypeKind.VOID) {
                return method.addStatement("return $L", call).build();
            }
            method.addStatement(call);
        }
        return method.addStatement("return $T.$L", Names.FATE, alarm.idle() ? "DIE" : "LIVE").build();
    }

    /** The body of an alarm's getter. The JIT knows the class of the new object, inlines its methods and removes it. */
    // return new RowAlarm() {
    //     @Override public AlarmClock clock() { return alarmClock; }
    //     @Override public long instance() { return chunk.get(RowAccess.LONG, row + StateLayout.ID_OFFSET); }
    //     @Override public long read() {
    //         Dispatcher.requireHere(owner, "Lease");
    //         return chunk.get(RowAccess.LONG, row + 8);
    //     }
    //     @Override public void write(long due) { set_8(due); }
    // };
    CodeBlock getter(Property alarm, String typeName) {
        int offset = offset(alarm.name());
        return CodeBlock.of("return $L;\n", TypeSpec.anonymousClassBuilder("")
                .superclass(ROW_ALARM)
                .addMethod(overriding("clock").returns(CLOCK).addStatement("return alarmClock").build())
                .addMethod(overriding("instance").returns(long.class)
                        .addStatement("return chunk.get($T.LONG, row + $T.ID_OFFSET)", Names.ROW_ACCESS,
                                Names.STATE_LAYOUT)
                        .build())
                .addMethod(overriding("read").returns(long.class)
                        .addStatement("$T.requireHere(owner, $S)", Names.DISPATCHER, typeName)
                        .addStatement("return $L", Scalar.LONG.getFromRow(layout.distance(offset)))
                        .build())
                .addMethod(overriding("write").addParameter(long.class, "due")
                        .addStatement("set_$L(due)", offset)
                        .build())
                .build());
    }

    private int offset(String path) {
        return Objects.requireNonNull(layout.fields().get(path)).offset();
    }

    // @Override public Fate alarm(
    private static MethodSpec.Builder overriding(String method) {
        return MethodSpec.methodBuilder(method).addAnnotation(Override.class).addModifiers(Modifier.PUBLIC);
    }
}
