package io.kay.processor;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;

/** Warns where a method of an actor type loses an annotation of kay by overriding the method that has it. */
record OverrideCheck(Mirrors mirrors, Findings findings) {

    /** kay reads these only from the method that an actor type ends up with, and all others from supertypes too. */
    private static final Set<String> OF_METHODS =
            Set.of("AnswersLater", "Essential", "Formerly", "FromBrowser", "MaxLength", "MayBeStale", "Migration",
                    "OnAlarm", "Spawn");
    /**
     * A plain class that implements the getter of an interface keeps the value in a field, which does not get these.
     */
    private static final Set<String> OF_STATE = Set.of("Backfill", "Index", "Key", "OrderedIndex");

    void check(TypeElement actor) {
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
                .forEach(name -> warn(method, actor, name, above,
                        implementsGetter ? "on the handler, or on the field that it describes" : "here"));
        for (int i = 0; i < above.getParameters().size(); i++) {
            Element parameter = method.getParameters().get(i);
            lost(above.getParameters().get(i), parameter).forEach(name -> warn(parameter, actor, name, above, "here"));
        }
    }

    private Stream<ClassName> lost(Element above, Element below) {
        return above.getAnnotationMirrors()
                .stream()
                .map(AnnotationMirror::getAnnotationType)
                .map(type -> ClassName.get(mirrors.element(type)))
                .filter(name -> name.packageName().startsWith("io.kay.") && !mirrors.has(below, name));
    }

    private void warn(Element below, TypeElement actor, ClassName annotation, ExecutableElement above, String where) {
        findings.advise(below, actor, Places.path(below) + ": @" + annotation.simpleName() + " of " + Members.path(above)
                + " has no effect, because a method that overrides does not inherit it; repeat it " + where);
    }
}
