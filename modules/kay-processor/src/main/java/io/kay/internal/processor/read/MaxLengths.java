package io.kay.internal.processor.read;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.model.GrowingKind;
import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Reads the bound that a {@code String} or a list in state may have, and a text in an element must have. */
public record MaxLengths(Mirrors mirrors, Diagnostics diagnostics) {

    /** The result after an error about the bound. */
    static final int INVALID = -1;

    private static final int MAX = 32767;
    /** As much as the longest text takes. */
    private static final int MAX_LIST_BYTES = 64 << 10;
    private static final Set<GrowingKind> LISTS = Set.of(GrowingKind.INT_LIST, GrowingKind.LONG_LIST,
            GrowingKind.DOUBLE_LIST, GrowingKind.ID_LIST, GrowingKind.RECORD_LIST);

    /** Whether a record or a class in a type has a bound, at any depth. */
    public static boolean areWithin(StateValues values, TypeMirror type) {
        return values.in(type).stream().anyMatch(value -> bounded(values.mirrors(), value).findAny().isPresent());
    }

    /**
     * Whether a stored value has bounds that the layout of a row does not enforce. The layout has room for each text of
     * a flat record, but stores an array, a nested collection or a recursive value whole.
     */
    public static boolean areBeyondLayout(StateValues values, TypeMirror type) {
        Mirrors mirrors = values.mirrors();
        return holdsBounded(values, type) || values.in(type)
                .stream()
                .anyMatch(value -> bounded(mirrors, value).anyMatch(member -> !isText(mirrors, member))
                        || new ValueClasses(mirrors).fields(value)
                                .stream()
                                .map(Element::asType)
                                .anyMatch(part -> holdsBounded(values, part)
                                        || (values.in(part).contains(value) && areWithin(values, part))));
    }

    /** Whether a type is an array or is generic, and has bounds in its elements or arguments. */
    private static boolean holdsBounded(StateValues values, TypeMirror type) {
        TypeMirror present = present(values.mirrors(), type);
        return (present instanceof ArrayType
                || (present instanceof DeclaredType declared && !declared.getTypeArguments().isEmpty()))
                && areWithin(values, present);
    }

    private static Stream<? extends Element> bounded(Mirrors mirrors, TypeElement value) {
        return mirrors.hierarchy(value)
                .stream()
                .flatMap(each -> each.getEnclosedElements().stream())
                .filter(member -> mirrors.has(member, Names.MAX_LENGTH));
    }

    private static boolean isText(Mirrors mirrors, Element member) {
        TypeMirror type = member instanceof ExecutableElement accessor ? accessor.getReturnType() : member.asType();
        return mirrors.is(present(mirrors, type), ClassName.get(String.class));
    }

    private static TypeMirror present(Mirrors mirrors, TypeMirror type) {
        return mirrors.is(type, Names.OPTIONAL) && !((DeclaredType) type).getTypeArguments().isEmpty()
                ? ((DeclaredType) type).getTypeArguments().getFirst()
                : type;
    }

    /** The bound on a getter, 0 if there is none. */
    int ofGetter(Element getter, TypeMirror type, Element where, String path) {
        Optional<AnnotationMirror> annotation = mirrors.annotation(getter, Names.MAX_LENGTH);
        boolean text = mirrors.is(type, ClassName.get(String.class));
        if (text && annotation.isPresent()) {
            return checked(annotation.get(), getter, where, path);
        }
        if (!text && annotation.isPresent()) {
            diagnostics.error(where, getter.equals(where) ? annotation.get() : null, null,
                    path + ": @MaxLength is for String, not for " + mirrors.display(type) + "; remove it");
        }
        return 0;
    }

    /** The bound on the getter of a value that is modified in place, 0 if there is none. */
    int ofList(ExecutableElement getter, Shape.Growing list, Element where, String path) {
        Optional<AnnotationMirror> annotation = mirrors.annotation(getter, Names.MAX_LENGTH);
        if (annotation.isEmpty()) {
            return 0;
        }
        if (!LISTS.contains(list.kind()) && Names.isOfPlain(where)) {
            diagnostics.error(where,
                    path + ": @MaxLength is for a String, or a list whose elements have a fixed size; remove it");
            return INVALID;
        }
        if (!LISTS.contains(list.kind()) || RowLayout.elementBytes(list) == 0) {
            diagnostics.error(where, path + ": @MaxLength is for String, IntList, LongList, DoubleList, IdList and a"
                    + " RecordList with components, not for " + mirrors.display(getter.getReturnType())
                    + "; remove it");
            return INVALID;
        }
        int length = checked(annotation.get(), getter, where, path);
        long bytes = RowLayout.listBytes(list, length);
        if (bytes > MAX_LIST_BYTES) {
            diagnostics.error(where, path + ": @MaxLength(" + length + ") reserves " + bytes + " bytes in each row, but"
                    + " at most " + MAX_LIST_BYTES + " are possible; lower it or remove it");
            return INVALID;
        }
        return length;
    }

    /**
     * The bound on a text in a record, 0 if there is none; compilers that lose it there keep it on the accessor.
     *
     * @param required whether there must be one
     */
    int ofComponent(Element component, boolean required, Element where, String path) {
        Optional<AnnotationMirror> annotation = mirrors.annotation(component, Names.MAX_LENGTH)
                .or(() -> component instanceof RecordComponentElement ofRecord
                        ? mirrors.annotation(ofRecord.getAccessor(), Names.MAX_LENGTH)
                        : Optional.empty());
        if (annotation.isPresent()) {
            return checked(annotation.get(), component, where, path);
        }
        if (required) {
            diagnostics.error(where, path + ": a String in an element of a list or map needs a bound; annotate the"
                    + " component with @MaxLength");
            return INVALID;
        }
        return 0;
    }

    private int checked(AnnotationMirror annotation, Element annotated, Element where, String path) {
        AnnotationValue value = mirrors.value(annotation, "value");
        int length = (Integer) value.getValue();
        if (length >= 1 && length <= MAX) {
            return length;
        }
        String text = path + ": @MaxLength(" + length + ") is out of range; use 1 to " + MAX;
        if (annotated.equals(where)) {
            diagnostics.error(where, annotation, value, text);
        } else {
            diagnostics.error(where, text);
        }
        return INVALID;
    }
}
