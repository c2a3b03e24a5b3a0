package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.NameAllocator;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.model.Property;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.TypeQualifier;

/**
 * Writes the flyweight, the class {@code Row} inside {@code Stall__ActorType}: the actor class made concrete over one
 * row of a chunk at a time.
 */
final class RowWriter {

    static final String ROW = "Row";

    private final Mirrors mirrors;
    private final ActorModel actor;
    private final TypeQualifier qualifier;
    private final RowCode rowCode;
    private final ElementCodecs elements;
    private final UndoCode undo;
    private final AlarmWriter alarms;
    private final IndexWriter indexes;

    RowWriter(Mirrors mirrors, ActorModel actor, ElementCodecs elements, UndoCode undo) {
        this.mirrors = mirrors;
        this.actor = actor;
        this.undo = undo;
        this.elements = elements;
        this.alarms = new AlarmWriter(actor, undo);
        this.indexes = new IndexWriter(actor);
        this.qualifier = TypeQualifier.forSubclass(actor.base(), mirrors);
        this.rowCode = new RowCode(actor.rows(), Names.display(actor.type()), elements);
    }

    // private static final class Row extends Stall {
    //     MemorySegment chunk;
    //     Thread owner;
    //     long row;
    //     …
    // }
    TypeSpec write(BufferCode buffers) {
        TypeSpec.Builder row = TypeSpec.classBuilder(ROW)
                .addJavadoc("A window onto one row, moved from instance to instance.\n")
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                .superclass(ClassName.get(actor.base()))
                .avoidClashesWithNestedClasses(actor.base());
        row.addMethod(constructor());
        if (actor.leavesIdOpen() || actor.isPlain()) {
            row.addMethod(id());
        }
        for (Property property : actor.rows().properties()) {
            row.addMethod(getter(property));
            if (mayRefuseZero(property)) {
                row.addMethod(isZero(property));
            }
            codec(property).ifPresent(row::addMethod);
            property.setter().ifPresent(setter -> row.addMethod(setter(property, setter)));
        }
        for (Handler handler : actor.handlers()) {
            if (isBridged(handler, actor, mirrors)) {
                row.addMethod(bridge(handler));
            }
        }
        BoundedListCode.addToRow(row, actor.rows());
        row.addFields(rowCode.enums().fieldSpecs());
        row.addField(Names.MEMORY_SEGMENT, "chunk");
        row.addField(Thread.class, "owner");
        row.addField(long.class, "row");
        row.addFields(undo.fieldSpecs());
        if (actor.rows().grows()) {
            row.addField(Names.TAILS, "tails");
        }
        alarms.addToRow(row);
        indexes.addToRow(row);
        buffers.addToRow(row);
        return row.build();
    }

    // Row(Runnable bell) { super(bell); }
    private MethodSpec constructor() {
        MethodSpec.Builder constructor = MethodSpec.constructorBuilder();
        List<CodeBlock> arguments = new ArrayList<>();
        for (VariableElement parameter : actor.constructor().getParameters()) {
            String name = parameter.getSimpleName().toString();
            constructor.addParameter(qualifier.name(parameter.asType()), name);
            arguments.add(CodeBlock.of("$L", name));
        }
        if (!arguments.isEmpty()) {
            constructor.addStatement("super($L)", CodeBlock.join(arguments, ",$W"));
        }
        return constructor.build();
    }

    // @Override
    // public Id<Stall> id() {
    //     Dispatcher.requireHere(this.owner, "Stall");
    //     return new Id<>(cell$0());
    // }
    private MethodSpec id() {
        boolean isTaken = actor.isPlain() && actor.key().filter(key -> key.property().name().equals("id")).isPresent();
        return MethodSpec.methodBuilder(isTaken ? "id$" : "id")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .returns(ParameterizedTypeName.get(Names.ID, qualifier.name(actor.name())))
                .addStatement(requireHere())
                .addStatement("return new $T<>($L)", Names.ID, Cell.ID.get())
                .build();
    }

    /** Only the thread of a handler may look through the window, and only while it runs. */
    // Dispatcher.requireHere(this.owner, "Stall")
    private CodeBlock requireHere() {
        return CodeBlock.of("$T.requireHere(this.owner, $S)", Names.DISPATCHER, Names.display(actor.type()));
    }

    // @Override
    // long price() {
    //     Dispatcher.requireHere(this.owner, "Stall");
    //     return cell$8();
    // }
    private MethodSpec getter(Property property) {
        if (property.isAlarm()) {
            return overriding(property.getter()).returns(Names.ALARM)
                    .addStatement(requireHere())
                    .addCode(alarms.getter(property, Names.display(actor.type())))
                    .build();
        }
        MethodSpec.Builder getter =
                overriding(property.getter()).returns(property.shape().type()).addStatement(requireHere());
        CodeBlock value = rowCode.get(property.shape(), property.name());
        if (!mayRefuseZero(property)) {
            return getter.addStatement("return $L", value).build();
        }
        return getter.beginControlFlow("try")
                .addStatement("return $L", value)
                .nextControlFlow("catch ($T | $T refused)", RuntimeException.class, AssertionError.class)
                .addStatement("if (isZero$$$L()) return null", property.name())
                .addStatement("throw refused")
                .endControlFlow()
                .build();
    }

    /**
     * A record in a plain class begins with zeros, and released programs rely on that. But if its constructor refuses
     * them, no handler can have stored them, so the field is null until it is set.
     */
    private boolean mayRefuseZero(Property property) {
        return actor.isPlain() && !property.isKey() && property.shape() instanceof Shape.Composite record
                && !record.isStoredAsPart();
    }

    // private boolean isZero$mail() { return true && …; }
    private MethodSpec isZero(Property property) {
        return MethodSpec.methodBuilder("isZero$" + property.name())
                .addModifiers(Modifier.PRIVATE)
                .returns(boolean.class)
                .addStatement("return $L", rowCode.isZero(property.name()))
                .build();
    }

    /** Gives a plain class the codec by which it sees whether a handler has changed a mutable value or element. */
    // @Override ValueCodec<Invoice.Address> codec$address() { return AddressElement.INSTANCE; }
    private Optional<MethodSpec> codec(Property property) {
        Shape value = property.shape() instanceof Shape.Growing view ? view.element().orElse(view) : property.shape();
        return ElementFilter.methodsIn(actor.base().getEnclosedElements())
                .stream()
                .filter(method -> method.getSimpleName().contentEquals("codec$" + property.name()))
                .findFirst()
                .map(method -> overriding(method).returns(qualifier.name(method.getReturnType()))
                        .addStatement("return $L", elements.instance(value))
                        .build());
    }

    // @Override
    // void price(long value) {
    //     Dispatcher.requireHere(this.owner, "Stall");
    //     cell$8(value);
    // }
    private MethodSpec setter(Property property, ExecutableElement method) {
        NameAllocator names = new NameAllocator();
        List.of("value", "chunk", "row", "tails").forEach(names::newName);
        CodeBlock.Builder checks = CodeBlock.builder();
        CodeBlock.Builder writes = CodeBlock.builder();
        rowCode.set(property.shape(), CodeBlock.of("value"), property.name(), names, checks, writes);
        return overriding(method).addParameter(property.shape().type(), "value")
                .addStatement(requireHere())
                .addCode(checks.build())
                .addCode(indexes.mark(property))
                .addCode(undo.save(property.name()))
                .addCode(writes.build())
                .build();
    }

    /** The name of the method that a dispatcher calls for a handler. */
    static String target(Handler handler, ActorModel actor, Mirrors mirrors) {
        return isBridged(handler, actor, mirrors) ? "call_" + handler.methodName() : handler.methodName();
    }

    /** Whether a dispatcher cannot call a handler itself: it is protected in another package, or lacks the answer that the engine needs. */
    private static boolean isBridged(Handler handler, ActorModel actor, Mirrors mirrors) {
        return handler.answersNothing() || (handler.method().getModifiers().contains(Modifier.PROTECTED)
                && !mirrors.packageOf(handler.method()).equals(mirrors.packageOf(actor.type())));
    }

    // Fate call_scrap(Watched.Scrap message, World world) {
    //     return scrap(message, world);
    // }
    private MethodSpec bridge(Handler handler) {
        ExecutableType signature = (ExecutableType) mirrors.types()
                .asMemberOf((DeclaredType) actor.base().asType(), handler.method());
        TypeName returned = qualifier.name(signature.getReturnType());
        MethodSpec.Builder method = MethodSpec.methodBuilder(target(handler, actor, mirrors))
                .returns(returned)
                .addParameter(qualifier.name(handler.messageName()), "message");
        handler.handle().ifPresent(handle -> method.addParameter(qualifier.name(handle), "answer"));
        if (handler.wantsWorld()) {
            method.addParameter(Names.WORLD, "world");
        }
        method.addStatement("$L$L($L)", returned.equals(TypeName.VOID) ? "" : "return ", handler.methodName(),
                "message" + (handler.answersLater() ? ", answer" : "") + (handler.wantsWorld() ? ", world" : ""));
        return (handler.answersNothing() ? method.returns(boolean.class).addStatement("return true") : method).build();
    }

    // @Override protected Id<Car> leader()
    private static MethodSpec.Builder overriding(ExecutableElement method) {
        MethodSpec.Builder overriding = MethodSpec.methodBuilder(method.getSimpleName().toString())
                .addAnnotation(Override.class);
        for (Modifier visibility : List.of(Modifier.PUBLIC, Modifier.PROTECTED)) {
            if (method.getModifiers().contains(visibility)) {
                overriding.addModifiers(visibility);
            }
        }
        return overriding;
    }
}
