package io.kay.spring.boot.actuate.endpoint;

import java.util.List;
import java.util.Set;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

import io.kay.inspect.ColumnSweep;
import io.kay.inspect.RowReader;
import io.kay.internal.inspect.FieldTypes;
import io.kay.internal.inspect.SlowBroadcast;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.form.Form;

/** An actor type, with its fields as objects, and the reasons why broadcasts to it would be slow. */
record TypeWithFields(@JsonUnwrapped TypeDescriptor type, List<Field> fields, List<SlowBroadcast> slowBroadcasts)
        implements OperationResponseBody {

    /**
     * One field.
     *
     * @param column whether it has a column
     * @param masked whether it is masked for the viewer
     * @param hidden true if it or a part of its elements is {@code @Hidden}; otherwise left out
     * @param constants those of an enum
     * @param componentOf the record that it is a part of
     * @param element the fields of an element of a list or map; one that is no record has the name {@code this}
     * @param type the class in Java, if it is stored as another kind; otherwise left out
     * @param nullable true if it may be absent; otherwise left out
     * @param ordered whether a class of the JDK with a {@code type} can order a search; otherwise left out
     */
    record Field(String name, String kind, boolean numeric, boolean column, boolean masked, @Nullable Boolean hidden,
            @Nullable List<String> constants, @Nullable String componentOf, @Nullable List<Part> element,
            @Nullable String type, @Nullable Boolean nullable, @Nullable Boolean ordered) {}

    record Part(String name, String kind, @Nullable String type) {}

    static TypeWithFields of(KayEndpoint domain, String type, boolean show) {
        InstanceOperations instances = domain.instanceOperations();
        Set<String> masked = new FieldMasks(instances, type, show).byName();
        return new TypeWithFields(domain.type(type), new RowReader(instances.inspector(), type).fields()
                .stream()
                .map(field -> describe(field, masked.contains(field.name()),
                        instances.sanitizer().isHidden(type + "." + field.name())))
                .toList(), instances.inspector().slowBroadcasts(type));
    }

    private static Field describe(StateField field, boolean masked, boolean hidden) {
        int dot = field.name().lastIndexOf('.');
        return new Field(field.name(), field.kind().name(), ColumnSweep.isNumeric(field), ColumnSweep.supports(field),
                masked, hidden ? true : null, field.kind() == FieldKind.ENUM ? field.constants() : null,
                dot < 0 ? null : field.name().substring(0, dot),
                field.element().isEmpty() ? null
                        : field.element()
                                .stream()
                                .filter(part -> !part.isHidden())
                                .map(part -> new Part(part.name(), part.kind().name(), FieldTypes.javaName(part)))
                                .toList(),
                FieldTypes.javaName(field), field.mayBeAbsent() ? true : null,
                FieldTypes.jdkForm(field).map(Form::keepsOrder).orElse(null));
    }
}
