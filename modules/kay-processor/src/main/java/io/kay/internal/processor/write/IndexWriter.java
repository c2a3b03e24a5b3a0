package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.List;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeSpec;

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.IndexModel;
import io.kay.internal.processor.model.Property;
import io.kay.internal.processor.model.Shape;

/** Writes what indexes add to the definition, the flyweight and the dispatcher. A type without indexes gets nothing. */
final class IndexWriter {

    private static final ClassName INDEXED_TYPE = ClassName.get("io.kay.internal.row", "IndexedType");
    private static final ClassName MARKS = ClassName.get("io.kay.internal.row", "IndexMarks");

    /** The paths of the indexed fields; a place here is the number of an index. */
    private final List<String> fields = new ArrayList<>();
    /** For each, the path of the field that orders it, or an empty text. */
    private final List<String> orders = new ArrayList<>();

    IndexWriter(ActorModel actor) {
        for (String path : actor.rows().fields().keySet()) {
            for (IndexModel index : actor.indexed()) {
                if (index.property().equals(property(path)) && !path.contains("#")) {
                    fields.add(path);
                    orders.add(index.orderOf(path));
                }
            }
        }
    }

    private static String property(String path) {
        return path.split("\\.", 2)[0];
    }

    // @Override
    // public List<String> indexedFields() {
    //     return INDEXED;
    // }
    void addToDefinition(TypeSpec.Builder definition) {
        if (fields.isEmpty()) {
            return;
        }
        definition.addSuperinterface(INDEXED_TYPE);
        addList(definition, "indexedFields", "INDEXED", fields);
        if (!orders.stream().allMatch(String::isEmpty)) {
            addList(definition, "indexOrders", "INDEX_ORDERS", orders);
        }
    }

    // private static final List<String> INDEXED = List.of(…);
    private static void addList(TypeSpec.Builder definition, String method, String constant, List<String> paths) {
        ParameterizedTypeName names = ParameterizedTypeName.get(List.class, String.class);
        definition
                .addField(FieldSpec.builder(names, constant, Modifier.PRIVATE, Modifier.STATIC, Modifier.FINAL)
                        .initializer(
                                LayoutCode.listOf(paths.stream().map(path -> CodeBlock.of("$S", path)).toList(), ", "))
                        .build())
                .addMethod(MethodSpec.methodBuilder(method)
                        .addAnnotation(Override.class)
                        .addModifiers(Modifier.PUBLIC)
                        .returns(names)
                        .addStatement("return $L", constant)
                        .build());
    }

    void addToRow(TypeSpec.Builder row) {
        if (!fields.isEmpty()) {
            row.addField(MARKS, "indexMarks");
        }
    }

    // self.indexMarks = (IndexMarks) tails;
    void construct(MethodSpec.Builder dispatcher) {
        if (!fields.isEmpty()) {
            dispatcher.addStatement("self.indexMarks = ($T) tails", MARKS);
        }
    }

    /** For a setter. Where comparing is cheap, a value that stays marks nothing: a broadcast may set it in each step. */
    // if (this.state() != value) {
    //     this.indexMarks.beforeIndexedWrite(0, chunk, row);
    // }
    CodeBlock mark(Property property) {
        CodeBlock.Builder marks = CodeBlock.builder();
        for (int index = 0; index < fields.size(); index++) {
            if (property(fields.get(index)).equals(property.name())
                    || property(orders.get(index)).equals(property.name())) {
                marks.addStatement("this.indexMarks.beforeIndexedWrite($L, chunk, row)", index);
            }
        }
        String differs = switch (property.shape()) {
            case Shape.Primitive number when number.type().isPrimitive() -> "if (this.$L() != value)";
            case Shape.Enumeration _ -> "if (this.$L() != value)";
            case Shape.Address _ -> "if (!this.$L().equals(value))";
            default -> "";
        };
        return marks.isEmpty() || differs.isEmpty() ? marks.build()
                : CodeBlock.builder()
                        .beginControlFlow(differs, property.name())
                        .add(marks.build())
                        .endControlFlow()
                        .build();
    }
}
