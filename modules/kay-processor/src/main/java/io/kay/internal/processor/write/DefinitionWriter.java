package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.List;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.JavaFile;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Writes the definition of an actor type, the file {@code Stall__ActorType}: what the engine knows about the type, with
 * its flyweight, its dispatcher and its element codecs inside.
 */
public final class DefinitionWriter {

    private static final ClassName UNCHECKED = ClassName.get("io.kay.internal.dispatch", "UncheckedCode");

    private final Mirrors mirrors;
    private final ActorModel actor;
    private final ClassName name;
    private final ElementCodecs elements;

    public DefinitionWriter(Mirrors mirrors, ActorModel actor) {
        this.mirrors = mirrors;
        this.actor = actor;
        this.name = Names.definition(actor.name());
        this.elements = new ElementCodecs(name);
    }

    // public final class Stall__ActorType extends ActorTypeDefinition<Stall> {
    //     private static final long STRIDE = 16;
    //     …
    //     private static final class Row extends Stall {
    public JavaFile write(TextLimitWriter limits) {
        UndoCode undo = new UndoCode(actor.rows());
        BufferCode buffers = new BufferCode(mirrors, actor);
        TypeSpec.Builder definition = TypeSpec.classBuilder(name)
                .addJavadoc("What the engine knows about {@link $T}.\n", actor.name())
                .addAnnotations(Names.generatedAnnotations(mirrors, actor.type()))
                .addAnnotation(Names.VERSION)
                .addAnnotation(Assumptions.of(actor, mirrors))
                .addModifiers(Modifier.PUBLIC, Modifier.FINAL)
                .addOriginatingElement(actor.type())
                .superclass(ParameterizedTypeName.get(Names.ACTOR_TYPE_DEFINITION, actor.name()))
                .addField(FieldSpec.builder(long.class, "STRIDE", Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                        .initializer("$L", actor.rows().stride())
                        .build())
                .addMethod(constructor())
                .addMethod(rowLayout())
                .addMethod(dispatcher())
                .addType(new RowWriter(mirrors, actor, elements, undo).write(buffers))
                .addType(new DispatcherWriter(mirrors, actor, undo, buffers).write());
        if (mirrors.trees() == null) {
            definition.addAnnotation(UNCHECKED);
        }
        actor.inBrowser().ifPresent(authority -> definition.addMethod(authority("inBrowser", authority)));
        actor.fromBrowser().ifPresent(authority -> definition.addMethod(authority("fromBrowser", authority)));
        actor.key().map(key -> new KeyWriter(actor, key)).ifPresent(key -> {
            definition.addMethod(key.method());
            definition.addType(key.write());
        });
        new AlarmWriter(actor, undo).addToDefinition(definition);
        new IndexWriter(actor).addToDefinition(definition);
        buffers.addToDefinition(definition);
        if (actor.isPlain()) {
            definition.addSuperinterface(ClassName.get(actor.base()).nestedClass("Definition$"));
        }
        RequestWriter.addToDefinition(definition, actor.handlers());
        limits.method(actor).ifPresent(definition::addMethod);
        definition.addTypes(elements.typeSpecs());
        return JavaFile.builder(name.packageName(), definition.build()).indent("    ").build();
    }

    // public Stall__ActorType() {
    //     super(Stall.class, "Stall", 0, rowLayout(),
    //             List.of(Sellable.class),
    //             List.<MessageCodec<?>>of(
    //             Sellable__Codecs.Price__Codec.INSTANCE,
    //             Stall__Codecs.Close__Codec.INSTANCE));
    // }
    private MethodSpec constructor() {
        List<CodeBlock> traits = new ArrayList<>();
        for (TypeElement trait : actor.traits()) {
            traits.add(CodeBlock.of("$T.class", ClassName.get(trait)));
        }
        List<CodeBlock> codecs = new ArrayList<>();
        for (Handler handler : actor.handlers()) {
            codecs.add(CodeBlock.of("$T.INSTANCE", handler.codec()));
        }
        if (actor.handlers().stream().anyMatch(handler -> handler.answersLater() && handler.request().isPresent())) {
            codecs.add(CodeBlock.of("$T.CODEC", RequestWriter.LATE_ANSWER));
        }
        return MethodSpec.constructorBuilder()
                .addModifiers(Modifier.PUBLIC)
                .addStatement("super($T.class, $S, $L, rowLayout(),\n$L,\n$L)", actor.name(), actor.label(),
                        actor.partitions(), LayoutCode.listOf(traits, ", "),
                        LayoutCode.listOf(Names.MESSAGE_CODEC, codecs))
                .build();
    }

    // @Override
    // public String fromBrowser() {
    //     return "ROLE_READER";
    // }
    private static MethodSpec authority(String method, String authority) {
        return MethodSpec.methodBuilder(method)
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .returns(String.class)
                .addStatement("return $S", authority)
                .build();
    }

    // private static StateLayout rowLayout() {
    //     return new StateLayout(List.of(StateField.of("price", FieldKind.LONG, 8)), (int) STRIDE);
    // }
    private MethodSpec rowLayout() {
        List<CodeBlock> fields =
                actor.rows().fields().values().stream().map(field -> LayoutCode.field(field, elements)).toList();
        return MethodSpec.methodBuilder("rowLayout")
                .addModifiers(Modifier.PRIVATE, Modifier.STATIC)
                .returns(Names.STATE_LAYOUT)
                .addStatement("return new $T($L, (int) STRIDE$L)", Names.STATE_LAYOUT, LayoutCode.listOf(fields, ",\n"),
                        actor.rows().columnar() ? ", true" : "")
                .build();
    }

    // @Override
    // public Dispatcher dispatcher(Dependencies dependencies, Tails tails) {
    //     return new StallDispatcher(this, new Row(dependencies.get(0, Runnable.class)), tails);
    // }
    private MethodSpec dispatcher() {
        MethodSpec.Builder method = MethodSpec.methodBuilder("dispatcher")
                .addAnnotation(Override.class)
                .addModifiers(Modifier.PUBLIC)
                .returns(Names.DISPATCHER)
                .addParameter(Names.DEPENDENCIES, "dependencies")
                .addParameter(Names.TAILS, "tails");
        List<CodeBlock> arguments = new ArrayList<>();
        boolean unchecked = false;
        for (VariableElement parameter : actor.constructor().getParameters()) {
            TypeName erased = TypeName.get(mirrors.types().erasure(parameter.asType())).withoutAnnotations();
            unchecked |= !erased.equals(TypeName.get(parameter.asType()).withoutAnnotations());
            arguments.add(CodeBlock.of("dependencies.get($L, $T.class)", arguments.size(), erased));
        }
        if (unchecked) {
            method.addAnnotation(AnnotationSpec.builder(SuppressWarnings.class)
                    .addMember("value", "$S", "unchecked")
                    .build());
        }
        return method.addStatement("return new $L(this, new $L($L), tails)", DispatcherWriter.name(actor),
                RowWriter.ROW, LayoutCode.listed(arguments, ",\n")).build();
    }
}
