package io.kay.internal.processor.check.declaration;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.read.ParameterMarks;
import io.kay.internal.processor.read.PlainReader;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Places;

/**
 * Refuses a method of an actor type that loses an annotation of kay by overriding the method that has it. The
 * parameters of a handler lose none; see {@link ParameterMarks}.
 */
public record OverrideCheck(Mirrors mirrors, Findings findings) implements Check<TypeElement> {

    /** kay reads these only from the method that an actor type ends up with, and all others from supertypes too. */
    private static final Set<String> OF_METHODS =
            Set.of("AnswersLater", "Essential", "Formerly", "FromBrowser", "MaxLength", "MayBeStale", "Migration",
                    "OnAlarm", "Spawn");
    /**
     * A plain class that implements the getter of an interface keeps the value in a field, which does not get these.
     */
    private static final Set<String> OF_STATE = Set.of("Backfill", "Index", "Key", "OrderedIndex");

    @Override
    public void check(TypeElement actor) {
        List<ExecutableElement> current = new Members(mirrors, actor).all();
        for (TypeElement declaring : mirrors.hierarchy(actor)) {
            for (ExecutableElement above : ElementFilter.methodsIn(declaring.getEnclosedElements())) {
                current.stream()
                        .filter(method -> method.getSimpleName().equals(above.getSimpleName())
                                && mirrors.elements().overrides(method, above, actor))
                        .forEach(method -> compare(above, method, actor));
            }
        }
    }

    private void compare(ExecutableElement above, ExecutableElement method, TypeElement actor) {
        boolean implementsGetter = Members.isGetter(above) && !Members.isGetter(method);
        lost(above, method).filter(name -> OF_METHODS.contains(name.simpleName())
                || (implementsGetter && OF_STATE.contains(name.simpleName())))
                .filter(name -> !implementsGetter || mirrors.variableFields(actor)
                        .stream()
                        .noneMatch(field -> mirrors.has(field, name) && Stream.of("", "get", "is")
                                .anyMatch(start -> (start + field.getSimpleName())
                                        .equalsIgnoreCase(method.getSimpleName().toString()))))
                .forEach(name -> report(method, above, name, actor, "a method that overrides does not inherit it",
                        implementsGetter ? "on the handler, or on the field that it describes" : "here"));
        for (int i = 0; i < above.getParameters().size(); i++) {
            compareParameters(above, method, i, actor);
        }
    }

    private void compareParameters(ExecutableElement above, ExecutableElement method, int index, TypeElement actor) {
        Element marked = above.getParameters().get(index);
        Element parameter = method.getParameters().get(index);
        boolean inherits = mirrors.isPlain(actor) && PlainReader.isCall(mirrors, method, new Members(mirrors, actor));
        for (ClassName name : lost(marked, parameter).toList()) {
            if (!inherits || !ParameterMarks.NAMES.contains(name.simpleName())) {
                report(parameter, marked, name, actor, "only the parameters of a handler inherit it", "here");
                continue;
            }
            Element bearer = new ParameterMarks(mirrors, actor).bearer(parameter, name.simpleName()).orElse(marked);
            if (!source(bearer, name).equals(source(marked, name))
                    && !(bearer.getEnclosingElement() instanceof ExecutableElement nearer
                            && mirrors.elements().overrides(nearer, above, Members.declaring(nearer)))) {
                report(parameter, marked, name, actor, Places.path(bearer) + " has another one", "here, or that one");
            }
        }
    }

    private Stream<ClassName> lost(Element above, Element below) {
        return above.getAnnotationMirrors()
                .stream()
                .map(AnnotationMirror::getAnnotationType)
                .map(type -> ClassName.get(mirrors.element(type)))
                .filter(name -> name.packageName().startsWith("io.kay.") && !mirrors.has(below, name));
    }

    private static String source(Element marked, ClassName annotation) {
        return PlainModel.annotations(marked, annotation.simpleName()).replace(annotation.packageName() + ".", "");
    }

    private void report(Element below, Element above, ClassName annotation, TypeElement actor, String why,
            String where) {
        findings.refuse(below, actor, Places.path(below) + ": @" + annotation.simpleName() + " of " + Places.path(above)
                + " has no effect, because " + why + "; write " + source(above, annotation) + where);
    }
}
