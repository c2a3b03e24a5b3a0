package io.kay.internal.processor.check.declaration;

import java.util.List;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.model.Shapes;
import io.kay.internal.processor.read.DeclaredEvents;
import io.kay.internal.processor.read.ShapeReader;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;
import io.kay.internal.processor.source.TypeQualifier;
import io.kay.internal.processor.source.UnresolvedTypes;

/** Reports {@code @Publishes} where it has no meaning, and events that cannot be stored. No code is generated for them. */
public record PublishesCheck(Mirrors mirrors, Diagnostics diagnostics, Sources sources)
        implements Check<List<TypeElement>> {

    /** Looks at the classes of a round. */
    @Override
    public void check(List<TypeElement> types) {
        for (TypeElement type : types) {
            mirrors.annotation(type, Names.PUBLISHES).ifPresent(publishes -> {
                checkPlacement(type, publishes, types);
                DeclaredEvents.values(publishes, mirrors).forEach(value -> checkNamed(type, publishes, value));
            });
        }
    }

    private void checkPlacement(TypeElement type, AnnotationMirror publishes, List<TypeElement> types) {
        String name = Names.display(type);
        if (mirrors.has(type, Names.IN_BROWSER)) {
            diagnostics.error(type, publishes, null, name + ": actors in pages cannot publish; remove @Publishes, and"
                    + " send a message to an actor of the server that does");
        } else if (!mirrors.has(type, Names.ACTOR_TYPE) && !mirrors.has(type, Names.ACTOR_TRAIT)
                && !mayBeSuperclassOfActorType(type, types)) {
            diagnostics.error(type, publishes, null,
                    name + ": @Publishes is for actor types, their abstract superclasses"
                            + " and their traits; move it to the actor type whose handlers publish");
        }
    }

    /** The subclasses of an abstract class may be in another compilation. */
    private boolean mayBeSuperclassOfActorType(TypeElement type, List<TypeElement> types) {
        return type.getKind() == ElementKind.CLASS && (type.getModifiers().contains(Modifier.ABSTRACT) || types.stream()
                .anyMatch(other -> mirrors.has(other, Names.ACTOR_TYPE) && mirrors.hierarchy(other).contains(type)));
    }

    private void checkNamed(TypeElement publisher, AnnotationMirror publishes, AnnotationValue value) {
        if (!(value.getValue() instanceof TypeMirror named)) {
            return; // the compiler reports it
        }
        for (TypeMirror event : DeclaredEvents.standingFor(named, mirrors)) {
            if (event.getKind() == TypeKind.DECLARED && mirrors.isRecord(mirrors.element(event))) {
                checkComponents(mirrors.element(event), publisher);
            } else if (event.getKind() != TypeKind.ERROR) {
                String wayOut = mirrors.types().isSameType(event, named)
                        ? " is not an event; name a record, or a sealed interface of records"
                        : ", which " + mirrors.display(named) + " permits, is not an event; make it a record, or name"
                                + " the records one by one";
                diagnostics.error(publisher, publishes, value,
                        Names.display(publisher) + ": " + mirrors.display(event) + wayOut);
            }
        }
    }

    private void checkComponents(TypeElement event, TypeElement publisher) {
        if (new UnresolvedTypes(mirrors).mentionedBy(event)) {
            return; // another processor may write them, and the application's start checks the event too
        }
        PackageElement from = mirrors.packageOf(event);
        ShapeReader reader =
                new ShapeReader(mirrors, diagnostics, from, TypeQualifier.forCodec(from), ShapeReader.Usage.EVENT);
        var _ = reader.enter(event);
        for (RecordComponentElement component : event.getRecordComponents()) {
            Element where = sources.reportable(mirrors.field(event, component), publisher);
            String path = event.getSimpleName() + "." + component.getSimpleName();
            if (reader.readDeclared(component, component.asType(), where, path)
                    .filter(PublishesCheck::hasAnswer)
                    .isPresent()) {
                diagnostics.error(where, path + ": an event leaves kay, so it cannot have an Answer; keep the handle in"
                        + " the instance's state");
            }
        }
    }

    private static boolean hasAnswer(Shape shape) {
        return Shapes.within(shape)
                .stream()
                .anyMatch(part -> part instanceof Shape.Value value && value.value().equals(JdkValue.ANSWER));
    }
}
