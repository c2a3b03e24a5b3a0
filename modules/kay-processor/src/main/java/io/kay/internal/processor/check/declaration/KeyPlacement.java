package io.kay.internal.processor.check.declaration;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.read.KeyReader;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Reports {@code @Key} where it has no meaning. */
public record KeyPlacement(Mirrors mirrors, Diagnostics diagnostics) implements Check<TypeElement> {

    /** Looks at any class. Getters may stand in each, because an actor type may inherit from it. */
    @Override
    public void check(TypeElement type) {
        if (mirrors.isRecord(type)) {
            checkComponents(type);
            return;
        }
        for (VariableElement field : ElementFilter.fieldsIn(type.getEnclosedElements())) {
            if (mirrors.has(field, KeyReader.GENERATED) && !mirrors.has(field, Names.KEY)) {
                diagnostics.error(field,
                        Members.path(field) + ": kay generates only keys; add @Key, or remove @GeneratedKey");
            }
        }
        for (ExecutableElement method : ElementFilter.methodsIn(type.getEnclosedElements())) {
            if (mirrors.has(method, Names.KEY) && !Members.isGetter(method)) {
                diagnostics.error(method, Members.path(method) + ": a key is state, so @Key marks an abstract getter;"
                        + " declare: @Key abstract " + valueType(method) + " " + method.getSimpleName()
                        + "()");
            }
        }
    }

    /** What a method that is no getter returns or takes. */
    private String valueType(ExecutableElement method) {
        if (method.getReturnType().getKind() != TypeKind.VOID) {
            return mirrors.display(method.getReturnType());
        }
        return method.getParameters().isEmpty() ? "…" : mirrors.display(method.getParameters().getFirst().asType());
    }

    /** {@link KeyReader} looks at the components of spawnings. */
    private void checkComponents(TypeElement record) {
        ElementFilter.fieldsIn(record.getEnclosedElements())
                .stream()
                .filter(field -> mirrors.has(field, KeyReader.GENERATED))
                .forEach(field -> diagnostics.error(field, Members.path(field)
                        + ": kay generates only the whole key of a plain class; remove @GeneratedKey"));
        MessageKind kind = MessageDeclaration.of(record, mirrors).map(MessageDeclaration::kind).orElse(null);
        if (kind == MessageKind.SPAWNING) {
            return;
        }
        for (RecordComponentElement component : record.getRecordComponents()) {
            if (KeyReader.isMarked(component, mirrors)) {
                diagnostics.error(mirrors.field(record, component), Names.display(record) + "."
                        + component.getSimpleName() + ": only a KeyedSpawning contains the key of an instance; remove"
                        + " @Key" + (kind == null ? "" : ", and send the " + kind.word() + " to a KeyAddress"));
            }
        }
    }
}
