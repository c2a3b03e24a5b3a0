package io.kay.doclet;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;

import jdk.javadoc.doclet.DocletEnvironment;
import jdk.javadoc.doclet.StandardDoclet;
import jdk.javadoc.internal.tool.DocEnvImpl;

/**
 * The standard doclet, without generated code, the packages below {@code io.kay.internal}, and what
 * {@code io.kay.api.Internal} marks. Javadoc's own tag cannot hide a package.
 */
public final class OfferedApiDoclet extends StandardDoclet {

    private static final String MARK = "io.kay.api.Internal";
    private static final String INTERNAL = "io.kay.internal.";
    private static final String GENERATED = "javax.annotation.processing.Generated";

    @Override
    public boolean run(DocletEnvironment environment) {
        return super.run(new Offered((DocEnvImpl) environment));
    }

    /** The standard doclet casts its environment to this class of the JDK, so a wrapper would not do. */
    private static final class Offered extends DocEnvImpl {

        Offered(DocEnvImpl all) {
            super(all.toolEnv, all.etable);
        }

        @Override
        public Set<? extends Element> getSpecifiedElements() {
            return offered(super.getSpecifiedElements());
        }

        @Override
        public Set<? extends Element> getIncludedElements() {
            return offered(super.getIncludedElements());
        }

        @Override
        public boolean isIncluded(Element element) {
            return super.isIncluded(element) && isOffered(element);
        }

        @Override
        public boolean isSelected(Element element) {
            return super.isSelected(element) && isOffered(element);
        }
    }

    private static Set<Element> offered(Set<? extends Element> elements) {
        return elements.stream()
                .filter(OfferedApiDoclet::isOffered)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static boolean isOffered(Element element) {
        if (element instanceof PackageElement whole) {
            return isOpen(whole) || exceptions(whole).findAny().isPresent();
        }
        // The name of a member ends up in the path too, so a type around an excepted one is shown without members.
        String path = "";
        for (Element around = element; around != null; around = around.getEnclosingElement()) {
            if (around instanceof PackageElement whole) {
                String name = path;
                return isOpen(whole)
                        || exceptions(whole).anyMatch(type -> name.startsWith(type) || type.startsWith(name));
            }
            if (mark(around).isPresent() || annotation(around, GENERATED).isPresent()) {
                return false;
            }
            path = around.getSimpleName() + "." + path;
        }
        return true;
    }

    private static boolean isOpen(PackageElement whole) {
        return mark(whole).isEmpty() && !whole.getQualifiedName().toString().startsWith(INTERNAL);
    }

    /** The excepted types, each with a dot at its end. */
    private static Stream<String> exceptions(PackageElement whole) {
        return mark(whole).stream()
                .flatMap(mark -> mark.getElementValues().values().stream())
                .flatMap(except -> ((List<?>) except.getValue()).stream())
                .map(name -> ((AnnotationValue) name).getValue() + ".");
    }

    private static Optional<? extends AnnotationMirror> mark(Element element) {
        return annotation(element, MARK);
    }

    private static Optional<? extends AnnotationMirror> annotation(Element element, String name) {
        return element.getAnnotationMirrors()
                .stream()
                .filter(mark -> ((TypeElement) mark.getAnnotationType().asElement()).getQualifiedName()
                        .contentEquals(name))
                .findAny();
    }
}
