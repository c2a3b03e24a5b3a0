package io.kay.internal.processor.model;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.AnnotationSpec;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Names;

/**
 * A plain actor class without mistakes, ready to get the class with accessors and records around it.
 *
 * @param calls the public methods, each of which gets a record
 * @param handlers those methods, and the ones that handle a record or an alarm
 * @param reaches what they are expected to use, by the names of their generated handlers
 */
public record PlainModel(Members members, List<PlainField> fields, List<ExecutableElement> calls,
        List<ExecutableElement> handlers, Map<String, Reach> reaches) {

    public TypeElement type() {
        return members.type();
    }

    public ClassName name() {
        return ClassName.get(type());
    }

    /** The simple name of the record for a public method. */
    public static String record(ExecutableElement call) {
        return Names.capitalized(call.getSimpleName().toString());
    }

    /** Source code for each of some things, with a text between them. */
    public static <T> String join(List<? extends T> things, String between, Function<T, String> code) {
        return things.stream().map(code).collect(Collectors.joining(between));
    }

    /** Declares the parameters of a method or constructor as {@code p0}, {@code p1} and so on, as their own names could hide a package. */
    public String parameters(ExecutableElement method) {
        List<? extends TypeMirror> types = members.signature(method).getParameterTypes();
        String all = IntStream.range(0, types.size())
                .mapToObj(i -> TypeName.get(types.get(i)) + " p" + i)
                .collect(Collectors.joining(", "));
        return method.isVarArgs() ? all.replaceFirst("\\[](?= p\\d+$)", "...") : all;
    }

    public static String arguments(ExecutableElement method) {
        return IntStream.range(0, method.getParameters().size())
                .mapToObj(i -> "p" + i)
                .collect(Collectors.joining(", "));
    }

    public TypeName result(ExecutableElement method) {
        return TypeName.get(members.signature(method).getReturnType());
    }

    public ExecutableElement constructor() {
        return Members.eligibleConstructors(type()).getFirst();
    }

    /** Repeats those annotations of an element that are kay's, and have one of some simple names. */
    public static String annotations(Element element, String... names) {
        return annotations(element, List.of(names));
    }

    public static String annotations(Element element, List<String> names) {
        return element.getAnnotationMirrors()
                .stream()
                .filter(mirror -> mirror.getAnnotationType().toString().startsWith("io.kay.")
                        && names.contains(mirror.getAnnotationType().asElement().getSimpleName().toString()))
                .map(mirror -> AnnotationSpec.get(mirror).toString().replace('\n', ' ') + " ")
                .collect(Collectors.joining());
    }
}
