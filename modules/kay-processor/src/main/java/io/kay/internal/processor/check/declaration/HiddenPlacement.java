package io.kay.internal.processor.check.declaration;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.read.HiddenMarks;
import io.kay.internal.processor.read.KeyReader;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.EngineClasses;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/** Reports {@code @Hidden} where it would hide nothing. */
public record HiddenPlacement(Mirrors mirrors, Diagnostics diagnostics, Sources sources) implements Check<TypeElement> {

    private static final String KEY = ": a key cannot be @Hidden, as addresses, links and URLs show it; remove @Hidden,"
            + " or take another key and keep this value in a hidden field";

    /** Looks at any class. Accessors may stand in each, because an actor type may inherit from it. */
    @Override
    public void check(TypeElement type) {
        if (EngineClasses.isBuiltIn(type)) {
            return; // The key of a unique value is hidden, and no address of it reaches a user.
        }
        for (ExecutableElement method : ElementFilter.methodsIn(type.getEnclosedElements())) {
            if (mirrors.has(method, Names.HIDDEN) && !HiddenMarks.isAccessor(method)) {
                checkMethod(method);
            }
        }
        for (RecordComponentElement component : type.getRecordComponents()) {
            if (KeyReader.isMarked(component, mirrors) && new HiddenMarks(mirrors).hides(type, component)) {
                diagnostics.error(mirrors.field(type, component),
                        Names.display(type) + "." + component.getSimpleName() + KEY);
            }
        }
        if (mirrors.has(type, Names.ACTOR_TYPE) || (Names.isOfPlain(type) && !mirrors.isRecord(type))) {
            checkKey(new Members(mirrors, type));
        }
    }

    private void checkMethod(ExecutableElement method) {
        boolean isSetter = method.getModifiers().contains(Modifier.ABSTRACT) && method.getParameters().size() == 1
                && method.getReturnType().getKind() == TypeKind.VOID;
        if (mirrors.has(method, Names.RECEIVE) || mirrors.has(method, Names.SPAWN)
                || mirrors.has(method, Names.ON_ALARM)) {
            diagnostics.error(method, Members.path(method) + ": @Hidden marks values, not handlers; move it to the"
                    + " components of the message or of the answer's record, and to the getters of the state");
        } else if (!isSetter && !Members.isGetter(method)) {
            diagnostics.error(method, Members.path(method) + ": this is not state, so @Hidden would hide nothing; move"
                    + " it to a field or its abstract getter, or to the component of a record");
        }
    }

    private void checkKey(Members members) {
        for (ExecutableElement getter : members.abstractMethods()) {
            if (Members.isGetter(getter) && members.keys().contains(getter.getSimpleName().toString())) {
                Optional<String> hidden = new HiddenMarks(mirrors).hides(members.type(), getter.getSimpleName())
                        ? Optional.of("")
                        : hiddenPart(members.signature(getter).getReturnType(), new HashSet<>());
                hidden.ifPresent(part -> diagnostics.error(sources.reportable(getter, members.type()),
                        Members.path(getter) + part + KEY));
            }
        }
    }

    /** The path to the first hidden component of a record, with a dot before it. */
    private Optional<String> hiddenPart(TypeMirror type, Set<TypeElement> seen) {
        if (type.getKind() != TypeKind.DECLARED || !seen.add(mirrors.element(type))) {
            return Optional.empty();
        }
        TypeElement record = mirrors.element(type);
        return record.getRecordComponents()
                .stream()
                .flatMap(component -> (new HiddenMarks(mirrors).hides(record, component) ? Optional.of("")
                        : hiddenPart(component.asType(), seen)).map(rest -> "." + component.getSimpleName() + rest)
                        .stream())
                .findFirst();
    }
}
