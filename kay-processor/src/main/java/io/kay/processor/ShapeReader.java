package io.kay.processor;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;

/**
 * Finds the shape of a type. A reader serves one message or one piece of state: it reports at one element of the
 * user's, naming the path from there to the component that cannot be stored.
 */
final class ShapeReader {

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final CommonChecks checks;
    private final MaxLengths maxLengths;
    private final PackageElement from;
    private final TypeQualifier qualifier;
    private final Usage usage;
    private final Map<TypeName, Shape.Composite> composites = new HashMap<>();
    /** The records around what is read, the innermost first; empty for whatever can be without elements. */
    private final Deque<Optional<TypeName>> enclosing = new ArrayDeque<>();

    /** The place where a value is stored. It decides which types are allowed. */
    enum Usage {

        STATE("a type that state can have; use a primitive, an enum, Id, String, byte[], BigDecimal, Instant,"
                + " Duration, LocalDate, UUID, a record of these, or a growing type: IntList, LongList, DoubleList,"
                + " IdList, TextList, RecordList, LongMap, IdMap, TextMap, External"),
        ELEMENT("a type that an element of a list or map can have; use a primitive, an enum, Id, String with"
                + " @MaxLength, Instant, Duration, LocalDate, UUID, or a record of these"),
        KEY("a type that a key can have; use String, long, int, UUID, an enum or a record of these"),
        MESSAGE("a type that a message can carry; use a primitive, an enum, Id, String, BigDecimal, Instant,"
                + " Duration, LocalDate, UUID, a record of these, or an array, List, Map or Optional of these"),
        REFUSAL("a type that a refusal can have; use a primitive, an enum, Id, String, BigDecimal, Instant,"
                + " Duration, LocalDate, UUID, a record of these, or an array, List, Map or Optional of these"),
        EVENT("a type that an event can have; use a primitive, an enum, Id, String, BigDecimal, Instant,"
                + " Duration, LocalDate, UUID, a record of these, or an array, List, Map or Optional of these"),
        ANSWER("a type that an answer can have; use a primitive, an enum, Id, String, BigDecimal, Instant,"
                + " Duration, LocalDate, UUID, a record of these, or an array, List, Map or Optional of these");

        private final String allowed;

        Usage(String allowed) {
            this.allowed = allowed;
        }

        /** Whether values lie in memory of an instance, as opposed to a block. */
        private String allowedInPlain() {
            return isState()
                    ? allowed.replaceFirst("a growing type: .*", "a List, Set or Map").replace(" with @MaxLength", "")
                    : allowed + ". If the method is no handler, remove public";
        }

        private boolean isState() {
            return this == STATE || this == ELEMENT || this == KEY;
        }
    }

    ShapeReader(Mirrors mirrors, Diagnostics diagnostics, PackageElement from, TypeQualifier qualifier, Usage usage) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.checks = new CommonChecks(mirrors, diagnostics);
        this.maxLengths = new MaxLengths(mirrors, diagnostics);
        this.from = from;
        this.qualifier = qualifier;
        this.usage = usage;
    }

    /** Starts with a record whose components the caller reads, each with an element of its own to report at. */
    Shape.Composite enter(TypeElement record) {
        TypeName name = qualifier.name(record.asType());
        Shape.Composite composite = new Shape.Composite(name, record.getSimpleName().toString());
        composites.put(name, composite);
        enclosing.push(Optional.of(name));
        return composite;
    }

    /**
     * The shape of a type, or empty after reporting why it has none.
     *
     * @param where the element to report at
     * @param path what to call the value: {@code Enter.road}
     */
    Optional<Shape> read(TypeMirror type, Element where, String path) {
        Optional<Shape> shape = readAny(type, where, path);
        return usage == Usage.KEY && shape.isPresent() && !shape.get().isKeyOfInstance()
                ? unsupported(type, where, path)
                : shape;
    }

    private Optional<Shape> readAny(TypeMirror type, Element where, String path) {
        TypeName name = qualifier.name(type);
        if (type.getKind().isPrimitive()) {
            return Optional.of(new Shape.Primitive(name, Scalar.of(type.getKind())));
        }
        if (name.isBoxedPrimitive()) {
            return Optional.of(new Shape.Primitive(name, Scalar.of(mirrors.unboxed(type).getKind())));
        }
        if (type instanceof ArrayType array && usage == Usage.STATE
                && array.getComponentType().getKind() == TypeKind.BYTE) {
            return Optional.of(new Shape.Growing(name, GrowingKind.BYTES, Optional.empty()));
        }
        if (type instanceof ArrayType array && !usage.isState()) {
            return readSequence(name, array.getComponentType(), true, where, path);
        }
        if (type.getKind() == TypeKind.DECLARED) {
            return readDeclared((DeclaredType) type, name, where, path);
        }
        return unsupported(type, where, path);
    }

    private Optional<Shape> readSequence(TypeName name, TypeMirror elementType, boolean isArray, Element where,
            String path) {
        return readElement(elementType, where, path).map(shape -> new Shape.Sequence(name, shape, isArray));
    }

    /** The shape of what is not always there, so that a record may be inside another one of its type. */
    private Optional<Shape> readElement(TypeMirror type, Element where, String path) {
        enclosing.push(Optional.empty());
        Optional<Shape> element = read(type, where, path);
        enclosing.pop();
        return element;
    }

    private Optional<Shape> readOption(DeclaredType type, TypeName name, Element where, String path) {
        TypeMirror element = type.getTypeArguments().getFirst();
        if (mirrors.is(element, Names.OPTIONAL)) {
            diagnostics.error(where, path + ": " + mirrors.display(type) + " is empty in two ways, which pages cannot"
                    + " tell apart; use " + mirrors.display(element));
            return Optional.empty();
        }
        return readElement(element, where, path).map(shape -> new Shape.Option(name, shape));
    }

    private Optional<Shape> readMapping(DeclaredType type, TypeName name, Element where, String path) {
        TypeMirror keyType = type.getTypeArguments().getFirst();
        Optional<Shape> key = readElement(keyType, where, path + ".key");
        if (key.isPresent() && !key.get().isKey()) {
            diagnostics.error(where, path + ": " + mirrors.display(keyType) + " cannot be the key of a map; use a whole"
                    + " number, an enum, Id, String, Instant, Duration, LocalDate or UUID, or a List of records");
            return Optional.empty();
        }
        Optional<Shape> value = readElement(type.getTypeArguments().getLast(), where, path + ".value");
        return key.flatMap(keys -> value.map(values -> new Shape.Mapping(name, keys, values)));
    }

    private Optional<Shape> readDeclared(DeclaredType type, TypeName name, Element where, String path) {
        TypeElement element = mirrors.element(type);
        if (element.getQualifiedName().contentEquals("java.lang.String")) {
            return Optional.of(new Shape.Text(name));
        }
        if (mirrors.is(type, Names.BIG_DECIMAL)) {
            return readDecimal(name, where, path);
        }
        Optional<JdkValue> value = JdkValue.of(ClassName.get(element));
        if (value.isPresent()) {
            return Optional.of(new Shape.Value(name, value.get()));
        }
        if (mirrors.is(type, Names.ID)) {
            return Optional.of(new Shape.Address(name));
        }
        if (mirrors.is(type, CompositeCode.KEY_ADDRESS)) {
            return usage == Usage.KEY ? unsupported(type, where, path) : readKeyAddress(type, name, where, path);
        }
        if (mirrors.is(type, Names.LIST) && type.getTypeArguments().size() == 1 && !usage.isState()) {
            return readSequence(name, type.getTypeArguments().getFirst(), false, where, path);
        }
        if (mirrors.is(type, Names.MAP) && type.getTypeArguments().size() == 2 && !usage.isState()) {
            return readMapping(type, name, where, path);
        }
        if (mirrors.is(type, Names.OPTIONAL) && type.getTypeArguments().size() == 1 && !usage.isState()) {
            return readOption(type, name, where, path);
        }
        Optional<GrowingKind> growing = GrowingKind.of(ClassName.get(element));
        if (growing.isPresent()) {
            return readGrowing(growing.get(), type, name, where, path);
        }
        if (element.getKind() != ElementKind.ENUM && element.getKind() != ElementKind.RECORD) {
            return unsupported(type, where, path);
        }
        if (!isVisible(element, where, path)) {
            return Optional.empty();
        }
        return element.getKind() == ElementKind.ENUM
                ? readEnum(element, where, path)
                : readRecord(type, element, name, where, path);
    }

    /** No generated code names the parts of an event. */
    private boolean isVisible(TypeElement type, Element where, String path) {
        return usage == Usage.EVENT || checks.visible(type, from, where, path);
    }

    private Optional<Shape> readKeyAddress(DeclaredType type, TypeName name, Element where, String path) {
        TypeMirror argument = type.getTypeArguments().isEmpty() ? type : type.getTypeArguments().getFirst();
        if (argument.getKind() == TypeKind.ERROR) {
            return unsupported(argument, where, path);
        }
        if (argument.getKind() != TypeKind.DECLARED || !mirrors.has(mirrors.element(argument), Names.ACTOR_TYPE)) {
            diagnostics.error(where, path + ": " + mirrors.display(type) + " does not say whose key it has; name one"
                    + " actor type, as in KeyAddress<Wallet>");
            return Optional.empty();
        }
        Members members = new Members(mirrors, mirrors.element(argument));
        Element getter = members.key().orElse(null);
        if (getter == null) {
            diagnostics.error(where, path + ": " + mirrors.display(argument) + " has no key; use Id<"
                    + mirrors.display(argument) + ">, or annotate one of its getters with @Key");
            return Optional.empty();
        }
        if (!isVisible(members.type(), where, path)) {
            return Optional.empty();
        }
        return readKey(getter, members.valueType(getter), where, path + ".key").map(key -> {
            Shape.Composite address = new Shape.Composite(name, "KeyAddress");
            address.components().add(key);
            return address;
        });
    }

    private Optional<Shape.Component> readKey(Element getter, TypeMirror type, Element where, String path) {
        // First as a key, which cannot lead back to an address.
        Optional<Shape> key = new ShapeReader(mirrors, diagnostics, from, qualifier, Usage.KEY).read(type, where, path)
                .flatMap(_ -> read(type, where, path));
        int maxLength = usage.isState() ? maxLengths.ofGetter(getter, type, where, path) : 0;
        if (usage == Usage.ELEMENT && maxLength == 0 && key.orElse(null) instanceof Shape.Text) {
            diagnostics.error(where, path + ": a String in an element of a list or map needs a bound; annotate "
                    + Members.path(getter) + " with @MaxLength, or keep the keys in a TextList or TextMap");
            return Optional.empty();
        }
        return key.map(shape -> new Shape.Component("key", List.of(), shape, maxLength));
    }

    private Optional<Shape> readDecimal(TypeName name, Element where, String path) {
        if (usage == Usage.ELEMENT) {
            diagnostics.error(where, path + ": an element of a list or map cannot have a BigDecimal; use a long that"
                    + " counts the smallest unit, such as cents, or a String with @MaxLength");
            return Optional.empty();
        }
        return Optional.of(new Shape.Decimal(name));
    }

    private Optional<Shape> readGrowing(GrowingKind kind, DeclaredType type, TypeName name, Element where,
            String path) {
        String displayed = mirrors.display(type);
        if (!usage.isState()) {
            diagnostics.error(where,
                    path + ": " + displayed + " is a view of state and cannot be sent; use an array or a"
                            + " List");
            return Optional.empty();
        }
        if (usage == Usage.ELEMENT && enclosing.isEmpty()) {
            return unsupported(type, where, path);
        }
        if (!enclosing.isEmpty()) {
            diagnostics.error(where, path + ": " + displayed + " cannot be part of a record; declare it as a"
                    + " property of the actor type");
            return Optional.empty();
        }
        if (type.getTypeArguments().size() != mirrors.element(type).getTypeParameters().size()) {
            diagnostics.error(where, path + ": " + displayed + " needs type arguments; name the types it holds");
            return Optional.empty();
        }
        if (!kind.hasElements()) {
            return Optional.of(new Shape.Growing(name, kind, Optional.empty()));
        }
        TypeMirror record = type.getTypeArguments().getLast();
        if (kind == GrowingKind.RECORD_LIST && !Names.isOfPlain(where) && (record.getKind() != TypeKind.DECLARED
                || mirrors.element((DeclaredType) record).getKind() != ElementKind.RECORD)) {
            if (record.getKind() == TypeKind.ERROR) {
                diagnostics.alreadyReported();
            } else {
                diagnostics.error(where, path + ": " + displayed + " must hold records, not " + mirrors.display(record)
                        + (mirrors.is(record, ClassName.get(String.class)) ? "; use TextList"
                                : "; declare a record for it"));
            }
            return Optional.empty();
        }
        return new ShapeReader(mirrors, diagnostics, from, qualifier, Usage.ELEMENT).read(record, where, path)
                .map(shape -> new Shape.Growing(name, RowLayout.of(shape).grows() ? kind.ofTexts() : kind,
                        Optional.of(shape)));
    }

    private Optional<Shape> readEnum(TypeElement element, Element where, String path) {
        var constants = element.getEnclosedElements()
                .stream()
                .filter(member -> member.getKind() == ElementKind.ENUM_CONSTANT)
                .map(constant -> constant.getSimpleName().toString())
                .toList();
        if (constants.isEmpty()) {
            diagnostics.error(where, path + ": the enum " + Names.display(element) + " has no constants; declare one");
            return Optional.empty();
        }
        return Optional.of(new Shape.Enumeration(qualifier.name(ClassName.get(element)), constants));
    }

    private Optional<Shape> readRecord(DeclaredType type, TypeElement element, TypeName name, Element where,
            String path) {
        if (isDirectlyInside(name)) {
            diagnostics.error(where, path + ": a " + mirrors.display(type)
                    + " cannot contain itself; put the inner one into an Optional, a List or an array");
            return Optional.empty();
        }
        Shape.Composite known = composites.get(name);
        if (known != null && !usage.isState()) {
            return Optional.of(known);
        }
        Shape.Composite composite = new Shape.Composite(name, element.getSimpleName().toString());
        composites.put(name, composite);
        enclosing.push(Optional.of(name));
        boolean complete = true;
        for (RecordComponentElement component : element.getRecordComponents()) {
            complete &= readComponent(type, component, composite, where, path);
        }
        enclosing.pop();
        return complete ? Optional.of(composite) : Optional.empty();
    }

    private boolean readComponent(DeclaredType record, RecordComponentElement component, Shape.Composite composite,
            Element where, String path) {
        String name = component.getSimpleName().toString();
        TypeMirror type = ((ExecutableType) mirrors.types().asMemberOf(record, component.getAccessor()))
                .getReturnType();
        String componentPath = path + "." + name;
        Optional<Shape> shape = read(type, where, componentPath);
        if (shape.isEmpty()) {
            return false;
        }
        int maxLength = 0;
        if (usage.isState() && shape.get() instanceof Shape.Text) {
            maxLength = maxLengths.ofComponent(component, usage == Usage.ELEMENT && !Names.isOfPlain(where), where,
                    componentPath);
        }
        composite.components().add(new Shape.Component(name, formerNames(component), shape.get(), maxLength));
        return maxLength != MaxLengths.INVALID;
    }

    /** Compilers that lose an annotation on a component keep it on the accessor. */
    List<String> formerNames(RecordComponentElement component) {
        List<String> names = mirrors.formerNames(component);
        return names.isEmpty() ? mirrors.formerNames(component.getAccessor()) : names;
    }

    /** Whether nothing that may be empty lies between a record and itself. */
    private boolean isDirectlyInside(TypeName name) {
        for (Optional<TypeName> outer : enclosing) {
            if (outer.isEmpty()) {
                return false;
            }
            if (outer.get().equals(name)) {
                return true;
            }
        }
        return false;
    }

    private Optional<Shape> unsupported(TypeMirror type, Element where, String path) {
        if (type.getKind() == TypeKind.ERROR) {
            diagnostics.alreadyReported();
            return Optional.empty();
        }
        diagnostics.error(where, path + ": " + mirrors.display(type) + " is not "
                + (Names.isOfPlain(where) ? usage.allowedInPlain() : usage.allowed));
        return Optional.empty();
    }
}
