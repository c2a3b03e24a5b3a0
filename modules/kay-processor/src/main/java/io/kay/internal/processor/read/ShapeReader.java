package io.kay.internal.processor.read;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.model.GrowingKind;
import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.model.RowLayout;
import io.kay.internal.processor.model.Scalar;
import io.kay.internal.processor.model.Schemas;
import io.kay.internal.processor.model.Sequences;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.model.ValueSize;
import io.kay.internal.processor.source.DeclaredOrder;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Nullness;
import io.kay.internal.processor.source.TypeQualifier;

/**
 * Finds the shape of a type. A reader serves one message or one piece of state: it reports at one element of the
 * user's, naming the path from there to the component that cannot be stored.
 */
public final class ShapeReader {

    private static final String VALUES =
            "; use a primitive, an enum, Id, String, BigDecimal, UUID, a class of java.time, a"
                    + " record or a class of these, or an array, List, Set, Map or Optional of these. Any other class needs a"
                    + " converter, named by @ConvertedBy";
    private static final Pattern SEQUENCES =
            Pattern.compile("java\\.util\\.(List|Collection|ArrayList|Set|HashSet|LinkedHashSet)");
    private static final Pattern MAPS = Pattern.compile("java\\.util\\.(Map|HashMap|LinkedHashMap)");
    /** kay itself reads what has one of these annotations, so that is always there. */
    private static final List<ClassName> NEVER_NULL = List.of(Names.KEY, Names.CALLER, RequestReader.REQUEST_ID);

    /** A generic type that lies in this many shorter forms of itself is taken to grow without end. */
    private static final int MAX_GROWTH = 8;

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
    /** The records and classes around what is read, the innermost first. They name its converters. */
    private final Deque<TypeElement> users = new ArrayDeque<>();
    private boolean ignoresMarks;
    /** The size of the outermost value, while one is read. */
    private @Nullable ValueSize size;
    /** The components of a message share one schema. */
    private int schemaBytes;

    /** The place where a value is stored. It decides which types are allowed. */
    public enum Usage {

        STATE("a type that state can have; use a primitive, an enum, Id, String, byte[], BigDecimal, Instant,"
                + " Duration, LocalDate, UUID, a record of these, or a growing type: IntList, LongList, DoubleList,"
                + " IdList, TextList, RecordList, LongMap, IdMap, TextMap, External"),
        ELEMENT("a type that an element of a list or map can have; use a primitive, an enum, Id, String with"
                + " @MaxLength, BigDecimal, UUID, a class of java.time, or a record of these"),
        /** State of a plain class that has no flat layout, and is stored in the encoding of messages. */
        PACKED("a type that state can have" + VALUES),
        KEY("a type that a key can have; use String, long, int, UUID, an enum or a record of these"),
        MESSAGE("a type that a message can carry" + VALUES),
        REFUSAL("a type that a refusal can have" + VALUES),
        EVENT("a type that an event can have" + VALUES),
        ANSWER("a type that an answer can have" + VALUES);

        private final String allowed;

        Usage(String allowed) {
            this.allowed = allowed;
        }

        private String allowedInPlain() {
            return this == KEY ? allowed
                    : isState() || this == PACKED ? PACKED.allowed
                            : allowed + ". If the method is no handler, remove public";
        }

        /** Whether values lie in memory of an instance, as opposed to a block. */
        private boolean isState() {
            return this == STATE || this == ELEMENT || this == KEY;
        }
    }

    public ShapeReader(Mirrors mirrors, Diagnostics diagnostics, PackageElement from, TypeQualifier qualifier,
            Usage usage) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.checks = new CommonChecks(mirrors, diagnostics);
        this.maxLengths = new MaxLengths(mirrors, diagnostics);
        this.from = from;
        this.qualifier = qualifier;
        this.usage = usage;
        this.ignoresMarks = usage == Usage.KEY;
    }

    /** A reader for a part of the present value that is stored in another way. */
    private ShapeReader nested(Usage other) {
        ShapeReader reader = new ShapeReader(mirrors, diagnostics, from, qualifier, other);
        reader.users.addAll(users);
        reader.size = size;
        return reader;
    }

    private Optional<Shape> readIgnoringMarks(TypeMirror type, Element where, String path) {
        ShapeReader reader = nested(usage);
        reader.ignoresMarks = true;
        return reader.read(type, where, path);
    }

    /** Starts with a record whose components the caller reads, each with an element of its own to report at. */
    public Shape.Composite enter(TypeElement record) {
        TypeName name = qualifier.name(record.asType());
        Shape.Composite composite = new Shape.Composite(name, record.getSimpleName().toString());
        composites.put(name, composite);
        enclosing.push(Optional.of(name));
        users.push(record);
        return composite;
    }

    /**
     * The shape of a value that is there, or empty after reporting why it has none.
     *
     * @param where the element to report at
     * @param path what to call the value: {@code Enter.road}
     */
    public Optional<Shape> read(TypeMirror type, Element where, String path) {
        Optional<Shape> shape =
                size != null || isView(type) ? readAny(type, where, path) : readOutermost(type, where, path);
        return usage == Usage.KEY && shape.isPresent() && !shape.get().isKeyOfInstance()
                ? unsupported(type, where, path)
                : shape;
    }

    private Optional<Shape> readOutermost(TypeMirror type, Element where, String path) {
        ValueSize counted = new ValueSize();
        size = counted;
        Optional<Shape> shape = readAny(type, where, path);
        size = null;
        if (counted.wasCutShort()) {
            return refuse(type, ValueSize.TOO_LARGE, where, path);
        }
        // No schema is generated for an event, or for state that is flat and immutable.
        if (shape.isEmpty() || usage == Usage.EVENT || (usage.isState() && !Sequences.anyIn(shape.get()))) {
            return shape;
        }
        int bytes = schemaBytes + Schemas.bytes(shape.get());
        if (bytes > Schemas.MAX_BYTES) {
            return refuse(type, ValueSize.TOO_LARGE, where, path);
        }
        schemaBytes = bytes;
        return counted.whyNotInRow().map(why -> refuse(type, why, where, path)).orElse(shape);
    }

    /**
     * The shape of a field, a component or an answer. It may be null if it is marked so, if it is a field of an ordinary
     * class, or if it is such a class or a converted value: these have no zero to begin with.
     */
    public Optional<Shape> readDeclared(Element declaration, TypeMirror type, Element where, String path) {
        if (NEVER_NULL.stream().anyMatch(mark -> mirrors.has(declaration, mark))) {
            return readIgnoringMarks(type, where, path);
        }
        if (!ignoresMarks && !isView(type) && (Nullness.isMarked(declaration, type) || isInClass())) {
            return readElement(type, where, path).map(ShapeReader::nullable);
        }
        return read(type, where, path).map(shape -> hasNoZero(shape) ? nullable(shape) : shape);
    }

    private static boolean hasNoZero(Shape shape) {
        return shape instanceof Shape.Composite value && (value.origin() instanceof Shape.Origin.Packed packed
                ? hasNoZero(packed.content())
                : !value.isRecord() && !value.type().equals(Names.SEEDED_RANDOM));
    }

    private boolean isInClass() {
        return !users.isEmpty() && !mirrors.isRecord(users.getFirst());
    }

    private boolean isView(TypeMirror type) {
        return type.getKind() == TypeKind.DECLARED && GrowingKind.of(ClassName.get(mirrors.element(type))).isPresent();
    }

    private static Shape nullable(Shape shape) {
        return shape instanceof Shape.Option || shape.type().isPrimitive() ? shape
                : new Shape.Option(shape.type(), shape);
    }

    /** An element of a collection may be null only if it is marked so. */
    private static Shape asMarked(Shape shape, TypeMirror type) {
        return Nullness.isMarked(type) ? nullable(shape) : shape;
    }

    private Optional<Shape> readAny(TypeMirror type, Element where, String path) {
        TypeName name = qualifier.name(type);
        if (type.getKind().isPrimitive()) {
            return Optional.of(new Shape.Primitive(name, Scalar.of(type.getKind())));
        }
        if (name.isBoxedPrimitive()) {
            return Optional.of(new Shape.Primitive(name, Scalar.of(mirrors.unboxed(type).getKind())));
        }
        if (type instanceof ArrayType array && (usage == Usage.STATE || (usage.isState() && Names.isOfPlain(where)))
                && array.getComponentType().getKind() == TypeKind.BYTE) {
            return Optional.of(new Shape.Growing(name, GrowingKind.BYTES, Optional.empty()));
        }
        if (type instanceof ArrayType array) {
            return usage.isState() ? readPacked(type, where, path)
                    : readSequence(name, array.getComponentType(), true, where, path);
        }
        if (type.getKind() == TypeKind.DECLARED) {
            return readClass((DeclaredType) type, name, where, path);
        }
        return unsupported(type, where, path);
    }

    private Optional<Shape> readSequence(TypeName name, TypeMirror elementType, boolean isArray, Element where,
            String path) {
        return readElement(elementType, where, path)
                .map(shape -> new Shape.Sequence(name, asMarked(shape, elementType), isArray, isReadAsMutable(name)));
    }

    /** The recipients of a broadcast share one record, so its {@code List} or {@code Map} is unmodifiable. */
    private boolean isReadAsMutable(TypeName collection) {
        return usage == Usage.PACKED || isInClass()
                || !List.<TypeName>of(Names.LIST, Names.MAP).contains(Names.raw(collection));
    }

    /** Only a plain class stores a change that a handler makes inside a value. With accessors it would be lost. */
    private Optional<Shape> readPacked(TypeMirror type, Element where, String path) {
        if (!Names.isOfPlain(where) || usage == Usage.KEY) {
            return unsupported(type, where, path);
        }
        ShapeReader inner = nested(Usage.PACKED);
        Optional<Shape> packed = inner.read(type, where, path);
        int levels = (int) enclosing.stream().flatMap(Optional::stream).filter(inner.composites::containsKey).count();
        return packed
                .map(content -> storedAs(
                        new Shape.Composite(content.type(), "Packed", new Shape.Origin.Packed(content, levels)),
                        new Shape.Growing(ArrayTypeName.of(TypeName.BYTE), GrowingKind.BYTES, Optional.empty())));
    }

    private static Shape storedAs(Shape.Composite value, Shape stored) {
        value.components().add(new Shape.Component("stored", List.of(), stored, 0));
        return value;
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
        return key.flatMap(keys -> value.map(values -> new Shape.Mapping(name, keys,
                asMarked(values, type.getTypeArguments().getLast()), isReadAsMutable(name))));
    }

    private Optional<Shape> readClass(DeclaredType type, TypeName name, Element where, String path) {
        TypeElement element = mirrors.element(type);
        if (element.getQualifiedName().contentEquals("java.lang.String")) {
            return Optional.of(new Shape.Text(name));
        }
        if (mirrors.is(type, Names.BIG_DECIMAL)) {
            return Optional.of(new Shape.Decimal(name));
        }
        Optional<JdkValue> value = JdkValue.of(ClassName.get(element));
        if (usage == Usage.PACKED && value.equals(Optional.of(JdkValue.ANSWER))) {
            return refuse(type,
                    "cannot lie in a collection inside a value; keep it in a field, or in the list or map of a field",
                    where, path);
        }
        if (value.isPresent()) {
            return Optional.of(new Shape.Value(name, value.get()));
        }
        if (mirrors.is(type, Names.ID)) {
            return Optional.of(new Shape.Address(name));
        }
        if (mirrors.is(type, Names.KEY_ADDRESS)) {
            return usage == Usage.KEY ? unsupported(type, where, path) : readKeyAddress(type, name, where, path);
        }
        Optional<Converters.Converter> converter = converterOf(type, where, path);
        if (converter.isPresent()) {
            return readConverted(type, name, converter.get(), where, path);
        }
        if (SEQUENCES.matcher(element.getQualifiedName()).matches() && type.getTypeArguments().size() == 1) {
            return usage.isState() ? readPacked(type, where, path)
                    : readSequence(name, type.getTypeArguments().getFirst(), false, where, path);
        }
        if (MAPS.matcher(element.getQualifiedName()).matches() && type.getTypeArguments().size() == 2) {
            return usage.isState() ? readPacked(type, where, path) : readMapping(type, name, where, path);
        }
        if (mirrors.is(type, Names.OPTIONAL) && type.getTypeArguments().size() == 1) {
            return readOption(type, name, where, path);
        }
        Optional<GrowingKind> growing = GrowingKind.of(ClassName.get(element));
        if (growing.isPresent()) {
            return readGrowing(growing.get(), type, name, where, path);
        }
        if (element.getKind() != ElementKind.ENUM && element.getKind() != ElementKind.RECORD) {
            if (ValueClasses.isForeign(element) || usage == Usage.KEY || (usage.isState() && !Names.isOfPlain(where))) {
                return unsupported(type, where, path);
            }
            Optional<String> whyNot = new ValueClasses(mirrors).whyNot(element);
            if (whyNot.isPresent()) {
                return refuse(type, whyNot.get(), where, path);
            }
        }
        if (!isVisible(element, where, path)) {
            return Optional.empty();
        }
        return element.getKind() == ElementKind.ENUM
                ? readEnum(element, where, path)
                : readRecord(type, element, name, where, path);
    }

    private Optional<Converters.Converter> converterOf(DeclaredType type, Element where, String path) {
        Converters converters = new Converters(mirrors);
        for (TypeElement named : Stream.concat(users.stream(), Stream.of(where, type.asElement()))
                .flatMap(user -> converters.namedFor(user).stream())
                .toList()) {
            Optional<Converters.Converter> converter = converters.read(named);
            if (converter.isEmpty()) {
                diagnostics.error(where, path + ": " + Names.display(named) + " is named in @ConvertedBy, but is no"
                        + " converter; declare one public static S toStored(T value) and one public static T"
                        + " fromStored(S stored), without checked exceptions");
            } else if (mirrors.types().isSameType(converter.get().value(), type)) {
                return converter;
            }
        }
        return converters.ofJdk(mirrors.element(type));
    }

    private Optional<Shape> readConverted(DeclaredType type, TypeName name, Converters.Converter converter,
            Element where, String path) {
        ClassName functions = ClassName.get(converter.element());
        boolean ofJdk = functions.packageName().equals("io.kay.internal.row.form");
        if (!isVisible(converter.element(), where, path) || !isVisible(mirrors.element(type), where, path)) {
            return Optional.empty();
        }
        String wrong = "is converted to " + mirrors.display(converter.stored())
                + ", which a converter cannot store; use a"
                + " primitive, String, byte[], BigDecimal, Instant, Duration, LocalDate, UUID, an enum or a record";
        if (enclosing.contains(Optional.of(name))) {
            return refuse(type, wrong + " that does not contain it", where, path);
        }
        enclosing.push(Optional.of(name));
        Optional<Shape> stored = read(converter.stored(), where, path);
        enclosing.pop();
        if (stored.filter(shape -> !isStoredForm(shape)).isPresent()) {
            return refuse(type, wrong, where, path);
        }
        String simpleName = type.asElement().getSimpleName().toString();
        Shape.Origin origin = new Shape.Origin.Converted(qualifier.name(functions),
                ofJdk ? functions.simpleName().substring("Of".length()) : "$" + simpleName,
                !ofJdk || Converters.hasSetter(mirrors.element(type)));
        return stored.map(shape -> storedAs(new Shape.Composite(name, simpleName, origin), shape));
    }

    private static boolean isStoredForm(Shape shape) {
        return switch (shape) {
            case Shape.Composite composite -> composite.isRecord();
            case Shape.Option _,Shape.Mapping _ -> false;
            case Shape.Sequence _,Shape.Growing _ -> shape.type().equals(ArrayTypeName.of(TypeName.BYTE));
            default -> true;
        };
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
                .flatMap(_ -> readIgnoringMarks(type, where, path));
        int maxLength = usage.isState() ? maxLengths.ofGetter(getter, type, where, path) : 0;
        if (usage == Usage.ELEMENT && !Names.isOfPlain(where) && maxLength == 0
                && key.orElse(null) instanceof Shape.Text) {
            diagnostics.error(where, path + ": a String in an element of a list or map needs a bound; annotate "
                    + Members.path(getter) + " with @MaxLength, or keep the keys in a TextList or TextMap");
            return Optional.empty();
        }
        return key.map(shape -> new Shape.Component("key", List.of(), shape, maxLength));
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
        return nested(Usage.ELEMENT).read(record, where, path)
                .map(shape -> Names.isOfPlain(where) ? asMarked(shape, record) : shape)
                .map(shape -> new Shape.Growing(name, RowLayout.of(shape).grows() ? kind.ofTexts() : kind,
                        Optional.of(shape)));
    }

    private Optional<Shape> readEnum(TypeElement element, Element where, String path) {
        List<String> constants = DeclaredOrder.constants(element);
        if (constants.isEmpty()) {
            diagnostics.error(where, path + ": the enum " + Names.display(element) + " has no constants; declare one");
            return Optional.empty();
        }
        return Optional.of(new Shape.Enumeration(qualifier.name(ClassName.get(element)), constants));
    }

    private Optional<Shape> readRecord(DeclaredType type, TypeElement element, TypeName name, Element where,
            String path) {
        if (mirrors.isRecord(element) && isDirectlyInside(name)) {
            diagnostics.error(where, path + ": a " + mirrors.display(type)
                    + " cannot contain itself; put the inner one into an Optional, a List or an array");
            return Optional.empty();
        }
        if (growsWithoutEnd(name)) {
            diagnostics.error(where, Names.display(element) + " contains itself with ever longer type arguments, so"
                    + " it has no end; give the inner one the type arguments of the outer one");
            return Optional.empty();
        }
        if (usage.isState() && enclosing.contains(Optional.of(name))) {
            return readPacked(type, where, path);
        }
        // The name leaves out the marks of type arguments, so a generic type is shared only with its own parts.
        Shape.Composite known = composites.get(name);
        if (known != null && !usage.isState()
                && (type.getTypeArguments().isEmpty() || enclosing.contains(Optional.of(name)))) {
            return Optional.of(known);
        }
        boolean isRecord = mirrors.isRecord(element);
        Shape.Composite composite = new Shape.Composite(name, element.getSimpleName().toString(),
                isRecord ? new Shape.Origin.Constructed() : new Shape.Origin.Filled());
        composites.put(name, composite);
        enclosing.push(Optional.of(name));
        users.push(element);
        boolean complete = true;
        for (Element component : isRecord ? element.getRecordComponents() : new ValueClasses(mirrors).fields(element)) {
            complete &= Objects.requireNonNull(size).add(usage.isState())
                    && readComponent(type, component, composite, where, path);
        }
        users.pop();
        enclosing.pop();
        return complete ? Optional.of(composite) : Optional.empty();
    }

    private boolean growsWithoutEnd(TypeName name) {
        return name instanceof ParameterizedTypeName generic && enclosing.stream()
                .flatMap(Optional::stream)
                .filter(outer -> Names.raw(outer).equals(generic.rawType())
                        && outer.toString().length() < name.toString().length())
                .count() >= MAX_GROWTH;
    }

    private boolean readComponent(DeclaredType whole, Element component, Shape.Composite composite, Element where,
            String path) {
        String name = component.getSimpleName().toString();
        TypeMirror type = component instanceof RecordComponentElement ofRecord
                ? ((ExecutableType) mirrors.types().asMemberOf(whole, ofRecord.getAccessor())).getReturnType()
                : mirrors.types().asMemberOf(whole, component);
        String componentPath = path + "." + name;
        Optional<Shape> shape = readDeclared(component, type, where, componentPath);
        if (shape.isEmpty()) {
            return false;
        }
        int maxLength = 0;
        if (usage.isState() && shape.get().present() instanceof Shape.Text && !composite.isPair()) {
            maxLength = maxLengths.ofComponent(component, usage == Usage.ELEMENT && !Names.isOfPlain(where), where,
                    componentPath);
        }
        composite.components().add(new Shape.Component(name, formerNames(component), shape.get(), maxLength));
        return maxLength != MaxLengths.INVALID;
    }

    /** Compilers that lose an annotation on a component keep it on the accessor. */
    List<String> formerNames(Element component) {
        List<String> names = mirrors.formerNames(component);
        return names.isEmpty() && component instanceof RecordComponentElement ofRecord
                ? mirrors.formerNames(ofRecord.getAccessor())
                : names;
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
        return refuse(type, "is not " + (Names.isOfPlain(where) ? usage.allowedInPlain() : usage.allowed), where, path);
    }

    private Optional<Shape> refuse(TypeMirror type, String why, Element where, String path) {
        diagnostics.error(where, path + ": " + mirrors.display(type) + " " + why);
        return Optional.empty();
    }
}
