package io.kay.internal.processor.read;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.source.Mirrors;

/**
 * Finds kay's annotations for a parameter of a handler. As in Spring, the parameter also has those of the methods that
 * its handler overrides.
 */
public record ParameterMarks(Mirrors mirrors, TypeElement actor) {

    /** The simple names of those that the record of a call takes over. */
    public static final List<String> NAMES =
            List.of("Backfill", "Caller", "Formerly", "Hidden", "MaxLength", "RequestId");

    /** The source of all annotations that count for a parameter. */
    public String source(Element parameter) {
        return PlainModel.join(NAMES, "",
                name -> PlainModel.annotations(bearer(parameter, name).orElse(parameter), name));
    }

    /** The parameter itself if it has an annotation, or else the nearest one that passes it on. */
    public Optional<Element> bearer(Element parameter, String annotation) {
        return Stream.concat(Stream.of(parameter), overridden(parameter))
                .filter(each -> !PlainModel.annotations(each, annotation).isEmpty())
                .findFirst();
    }

    private Stream<Element> overridden(Element parameter) {
        if (!(parameter.getEnclosingElement() instanceof ExecutableElement method)) {
            return Stream.of();
        }
        return mirrors.hierarchy(actor)
                .reversed()
                .stream()
                .flatMap(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream())
                .filter(above -> above.getSimpleName().equals(method.getSimpleName())
                        && mirrors.elements().overrides(method, above, actor))
                .map(above -> above.getParameters().get(method.getParameters().indexOf(parameter)));
    }
}
