package io.kay.internal.processor.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;

import io.kay.internal.processor.model.IndexModel;
import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.model.Property;
import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/** Finds the state that has {@code @Index}, and reports where an index cannot work. */
public final class IndexReader {

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final Sources sources;

    public IndexReader(Mirrors mirrors, Diagnostics diagnostics, Sources sources) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.sources = sources;
    }

    /** Reports {@code @Index} on what can be no state, in any class. */
    public void checkPlacement(TypeElement type) {
        for (ExecutableElement method : marked(type)) {
            String name = method.getSimpleName().toString();
            if (mirrors.isRecord(type)) {
                diagnostics.error(type, Members.path(method) + ": @Index does not go into a record; annotate the getter"
                        + " of the actor type that returns the " + type.getSimpleName()
                        + ", which indexes each component");
            } else if (method.getReturnType().getKind() == TypeKind.VOID && method.getParameters().size() == 1
                    && method.getModifiers().contains(Modifier.ABSTRACT)) {
                diagnostics.error(method,
                        Members.path(method) + ": @Index marks the getter, not the setter; move it to "
                                + name + "()");
            } else if (!Members.isGetter(method)) {
                diagnostics.error(method, Members.path(method) + ": only state can have an index, so @Index marks an"
                        + " abstract getter; keep the value in a field of the state, and annotate that");
            }
        }
    }

    private List<ExecutableElement> marked(TypeElement type) {
        return ElementFilter.methodsIn(type.getEnclosedElements())
                .stream()
                .filter(method -> mirrors.has(method, Names.INDEX) || mirrors.has(method, Names.ORDERED_INDEX))
                .toList();
    }

    /** The properties that the actor type itself or a supertype marks. The nearest annotation counts. */
    List<IndexModel> read(TypeElement type, Members members, List<Property> state) {
        List<IndexModel> indexed = new ArrayList<>();
        for (TypeElement declaring : mirrors.hierarchy(type).reversed()) {
            for (ExecutableElement getter : marked(declaring)) {
                String name = getter.getSimpleName().toString();
                if (Members.isGetter(getter) && indexed.stream().noneMatch(index -> index.property().equals(name))) {
                    Optional<String> by = mirrors.annotation(getter, Names.ORDERED_INDEX)
                            .map(index -> String.valueOf(mirrors.value(index, "by").getValue()));
                    indexed.add(new IndexModel(name, by.filter(String::isEmpty).isPresent(), by.orElse("")));
                    whyNot(type, members, state, indexed.getLast()).ifPresent(why -> diagnostics
                            .error(sources.reportable(getter, type), Members.path(getter) + ": "
                                    + (by.isPresent() ? why.replace("remove @Index", "remove @OrderedIndex") : why)));
                }
            }
        }
        return indexed;
    }

    private Optional<String> whyNot(TypeElement type, Members members, List<Property> state, IndexModel index) {
        String name = index.property();
        if (mirrors.has(type, Names.IN_BROWSER)) {
            return Optional.of(Names.display(type) + " lives in pages, which no query reads; remove @Index");
        }
        if (members.abstractMethods().stream().noneMatch(method -> method.getSimpleName().contentEquals(name))) {
            return Optional.of("only state can have an index, and this is none in " + Names.display(type)
                    + "; remove @Index, or leave the getter abstract and declare its setter");
        }
        // State with another mistake is no property, and has been reported.
        return state.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .flatMap(property -> whyNot(property, index))
                .or(() -> whyNoOrder(state, index))
                .or(() -> whyUnordered(state, index));
    }

    /** No query could use the order of stored values that is not that of the declared ones. */
    private Optional<String> whyUnordered(List<Property> state, IndexModel index) {
        return !index.hasOrder() ? Optional.empty()
                : Optional.ofNullable(
                        RowLayout.of(state, List.of(), false).fields().get(index.orderOf(index.property())))
                        .flatMap(RowLayout.Field::form)
                        .filter(value -> value.origin() instanceof Shape.Origin.Converted form && !keepsOrder(form))
                        .map(value -> "a " + value.simpleName() + " has no order in queries; use a plain index, or a"
                                + " converter with @KeepsOrder, whose stored values have the same order");
    }

    private boolean keepsOrder(Shape.Origin.Converted form) {
        TypeElement converter = mirrors.elements().getTypeElement(form.converter().canonicalName());
        return converter == null || mirrors.has(converter, ClassName.get("io.kay.value", "KeepsOrder"));
    }

    private static Optional<String> whyNoOrder(List<Property> state, IndexModel index) {
        if (index.orderBy().isEmpty()) {
            return Optional.empty();
        }

        List<String> fields = state.stream()
                .filter(each -> !each.isAlarm())
                .flatMap(each -> comparableFields(each.name(), each.shape()))
                .toList();
        return fields.contains(index.orderBy()) ? Optional.empty()
                : Optional.of("by is \"" + index.orderBy() + "\", which cannot order an index; use one of "
                        + String.join(", ", fields));
    }

    /** By their names in queries, where a {@code KeyAddress} stands for its key. */
    private static Stream<String> comparableFields(String path, Shape shape) {
        return RowLayout.of(shape)
                .fields()
                .values()
                .stream()
                .filter(field -> !field.isHidden() && isComparable(field.shape()))
                .map(field -> field.path().isEmpty() ? path : path + "." + field.path());
    }

    private static boolean isListOfValues(Shape shape) {
        return shape instanceof Shape.Growing list && list.kind().name().endsWith("_LIST")
                && list.element()
                        .stream()
                        .allMatch(element -> comparableFields("", element).toList().equals(List.of("")));
    }

    private static Optional<String> whyNot(Property property, IndexModel index) {
        // A query finds a key without parts by itself. The components of another may have indexes.
        if (property.isKey() && !index.ordered() && !(property.shape() instanceof Shape.Composite)) {
            return Optional.of("queries find instances by their key without an index; remove @Index");
        }
        if (property.isAlarm()) {
            return Optional.of("an alarm cannot have an index; remove @Index, or keep the time in an Instant too and"
                    + " annotate that");
        }
        if (isListOfValues(property.shape())) {
            if (index.hasOrder()) {
                return Optional.of(
                        "the index of a list has no order; leave a plain @Index here, and put @OrderedIndex on the field to order by");
            }
            return property.maxLength() > 0
                    ? Optional.of("a list with @MaxLength cannot have an index; remove one of the two annotations")
                    : Optional.empty();
        }
        return isComparable(property.shape()) ? Optional.empty()
                : Optional.of(
                        "an index needs values that queries can compare, not a list of records, a map, byte[], Answer or"
                                + " External; remove @Index, or keep the value to look up in a field or an actor type of its own");
    }

    private static boolean isComparable(Shape shape) {
        return switch (shape) {
            case Shape.Primitive _,Shape.Text _,Shape.Decimal _,Shape.Address _,Shape.Enumeration _ -> true;
            case Shape.Value value -> !value.value().equals(JdkValue.ANSWER);
            case Shape.Composite record ->
                record.components().stream().allMatch(component -> isComparable(component.shape()));
            case Shape.Option option -> isComparable(option.element());
            case Shape.Growing _,Shape.Sequence _,Shape.Mapping _ -> false;
        };
    }
}
