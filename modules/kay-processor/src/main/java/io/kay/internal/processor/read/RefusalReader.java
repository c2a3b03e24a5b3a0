package io.kay.internal.processor.read;

import java.util.List;
import java.util.Optional;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;

import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.model.MessageModel;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.model.Shapes;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Reads a record with {@code @Refusal}, and reports what is wrong with it. It gets the codec of a message to nobody. */
public record RefusalReader(Mirrors mirrors, Diagnostics diagnostics, MessageReader messages) {

    /** The members that a problem detail has beside the components. */
    private static final List<String> MEMBERS =
            List.of("type", "title", "status", "detail", "instance", "mayTakeEffect");
    private static final int LEAST_STATUS = 400;
    private static final int GREATEST_STATUS = 499;

    /** The model; empty if the class is no refusal, or after reporting why it has none. */
    public Optional<MessageModel> read(TypeElement type) {
        AnnotationMirror annotation = mirrors.annotation(type, Names.REFUSAL).orElse(null);
        if (annotation == null) {
            return Optional.empty();
        }
        String name = Names.display(type);
        if (!mirrors.isRecord(type)) {
            diagnostics.error(type, name + ": a refusal must be a record; declare: @Refusal record "
                    + type.getSimpleName() + "(…)");
            return Optional.empty();
        }
        if (MessageDeclaration.of(type, mirrors).isPresent()) {
            diagnostics.error(type, name + ": a refusal cannot be a message too; make it a component of one");
            return Optional.empty();
        }
        int before = diagnostics.count();
        checkStatus(type, annotation);
        checkNames(type);
        CommonChecks checks = new CommonChecks(mirrors, diagnostics);
        checks.notGeneric(type, "a refusal", "a record");
        checks.notPrivate(type, "a refusal");
        if (diagnostics.count() > before) {
            return Optional.empty();
        }
        List<String> formerNames = FormerNames.of(type, mirrors, diagnostics);
        Shape.Composite shape = messages.shape(type, ShapeReader.Usage.REFUSAL);
        if (Shapes.within(shape)
                .stream()
                .anyMatch(part -> part instanceof Shape.Value value && value.value().equals(JdkValue.ANSWER))) {
            diagnostics.error(type,
                    name + ": clients see a refusal, so it cannot have an Answer; leave the handle out");
        }
        return diagnostics.count() > before ? Optional.empty()
                : Optional.of(new MessageModel(
                        new MessageDeclaration(type, MessageKind.MESSAGE, Optional.empty(), Optional.empty(), false),
                        shape, Optional.empty(), false, true, mirrors.isPublic(type), Optional.empty(),
                        Optional.empty(), formerNames));
    }

    private void checkStatus(TypeElement type, AnnotationMirror annotation) {
        AnnotationValue value = mirrors.value(annotation, "status");
        if (value.getValue() instanceof Integer status && (status < LEAST_STATUS || status > GREATEST_STATUS)) {
            diagnostics.error(type, annotation, value, Names.display(type) + ": " + status + " is not the status of a"
                    + " refusal; use one from " + LEAST_STATUS + " to " + GREATEST_STATUS + ", such as 409 or 422");
        }
    }

    private void checkNames(TypeElement type) {
        for (RecordComponentElement component : type.getRecordComponents()) {
            if (MEMBERS.contains(component.getSimpleName().toString())) {
                diagnostics.error(mirrors.field(type, component),
                        type.getSimpleName() + "." + component.getSimpleName()
                                + ": a problem detail has a member of this name already; rename the component");
            }
        }
    }
}
