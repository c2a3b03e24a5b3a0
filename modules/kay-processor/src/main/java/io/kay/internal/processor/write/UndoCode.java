package io.kay.internal.processor.write;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.FieldSpec;
import com.palantir.javapoet.MethodSpec;

import io.kay.internal.processor.model.Property;
import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.source.Names;

/**
 * Writes the parts of a flyweight and its dispatcher that remember overwritten texts and alarms, which handlers write to
 * the row itself. Before the first write of a property in a handler call, its setter saves the old bytes in a field and
 * sets a bit. {@link BufferCode} remembers numbers, and {@code Tails} growing values.
 */
final class UndoCode {

    private static final int PROPERTIES_PER_FIELD = Long.SIZE;

    /** The names of what handlers can overwrite in the row. */
    private final List<String> properties;
    private final RowLayout layout;

    UndoCode(RowLayout layout) {
        this.layout = layout;
        Stream<String> alarms =
                layout.fields().values().stream().filter(RowLayout.Field::isAlarm).map(RowLayout.Field::path);
        Stream<String> set = layout.properties()
                .stream()
                .filter(property -> !property.isKey() && !property.isAlarm())
                .map(Property::name);
        this.properties = Stream.concat(alarms, set).filter(property -> !fields(property).isEmpty()).toList();
    }

    /** The values of a property that are written to the row itself. */
    private List<RowLayout.Field> fields(String property) {
        return layout.fields()
                .values()
                .stream()
                .filter(field -> !field.grows() && !BufferPlan.isBuffered(field))
                .filter(field -> field.path().equals(property) || field.path().startsWith(property + "."))
                .toList();
    }

    private static String savedField(RowLayout.Field field) {
        return "was" + field.offset();
    }

    private static String writtenBits(int property) {
        return "wrote" + property / PROPERTIES_PER_FIELD;
    }

    // 0x1L
    private static CodeBlock bit(int property) {
        return CodeBlock.of("$LL", "0x" + Long.toHexString(1L << property % PROPERTIES_PER_FIELD));
    }

    /** The fields of the flyweight: one bit for each property, and the saved bytes. */
    // long wrote0;
    // long was8;
    List<FieldSpec> fieldSpecs() {
        List<FieldSpec> specs = new ArrayList<>();
        for (int i = 0; i < properties.size(); i += PROPERTIES_PER_FIELD) {
            specs.add(FieldSpec.builder(long.class, writtenBits(i)).build());
        }
        for (String property : properties) {
            for (RowLayout.Field field : fields(property)) {
                specs.add(field.scalar()
                        .map(scalar -> FieldSpec.builder(scalar.storedType(), savedField(field)).build())
                        .orElseGet(() -> FieldSpec.builder(byte[].class, savedField(field), Modifier.FINAL)
                                .initializer("new byte[$L]", field.size())
                                .build()));
            }
        }
        return specs;
    }

    /** A handler call begins. */
    // self.wrote0 = 0;
    void reset(MethodSpec.Builder method) {
        for (int i = 0; i < properties.size(); i += PROPERTIES_PER_FIELD) {
            method.addStatement("self.$L = 0", writtenBits(i));
        }
    }

    /** A property is about to be written; in its setter. The first write to an alarm may precede the staging. */
    // stage.beforeDirectWrite(chunk, row);
    // if ((this.wrote0 & 0x1L) == 0) {
    //     this.wrote0 |= 0x1L;
    //     this.was8 = chunk.get(RowAccess.LONG, row + 8);
    // }
    CodeBlock save(String property) {
        int number = properties.indexOf(property);
        if (number < 0) {
            return CodeBlock.of("");
        }
        CodeBlock.Builder code = CodeBlock.builder()
                .addStatement("stage.beforeDirectWrite(chunk, row)")
                .beginControlFlow("if ((this.$L & $L) == 0)", writtenBits(number), bit(number))
                .addStatement("this.$L |= $L", writtenBits(number), bit(number));
        for (RowLayout.Field field : fields(property)) {
            code.addStatement(field.scalar()
                    .map(scalar -> CodeBlock.of("this.$L = $L", savedField(field),
                            scalar.getStored(layout.distance(field.offset()))))
                    .orElseGet(() -> saveBytes(field)));
        }
        return code.endControlFlow().build();
    }

    // MemorySegment.copy(chunk, RowAccess.BYTE, row + 180, this.was180, 0, 18)
    //
    // Columns.read(chunk, row, 24, this.was24, 0, 12)
    private CodeBlock saveBytes(RowLayout.Field field) {
        return layout.columnar()
                ? CodeBlock.of("$T.read(chunk, row, $L, this.$L, 0, $L)", Names.COLUMNS, field.offset(),
                        savedField(field), field.size())
                : CodeBlock.of("$T.copy(chunk, $T.BYTE, row + $L, this.$L, 0, $L)", Names.MEMORY_SEGMENT,
                        Names.ROW_ACCESS, field.offset(), savedField(field), field.size());
    }

    /** Puts back into a copy of the row what the handler call has overwritten. */
    // if ((self.wrote0 & 0x1L) != 0) {
    //     image.set(RowAccess.LONG, 8, self.was8);
    // }
    MethodSpec.Builder restore(MethodSpec.Builder method) {
        method.addParameter(Names.MEMORY_SEGMENT, "image");
        for (int i = 0; i < properties.size(); i++) {
            method.beginControlFlow("if ((self.$L & $L) != 0)", writtenBits(i), bit(i));
            for (RowLayout.Field field : fields(properties.get(i))) {
                method.addStatement(field.scalar()
                        .map(scalar -> CodeBlock.of("image.set($T.$L, $L, self.$L)", Names.ROW_ACCESS,
                                scalar.rowConstant(), field.offset(), savedField(field)))
                        .orElseGet(() -> CodeBlock.of("$T.copy(self.$L, 0, image, $T.BYTE, $L, $L)",
                                Names.MEMORY_SEGMENT, savedField(field), Names.ROW_ACCESS, field.offset(),
                                field.size())));
            }
            method.endControlFlow();
        }
        return method;
    }
}
