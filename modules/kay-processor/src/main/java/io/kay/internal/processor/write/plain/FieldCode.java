package io.kay.internal.processor.write.plain;

import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.PlainField;
import io.kay.internal.processor.model.PlainField.Kind;
import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Nullness;

/**
 * The code for one field of a plain class: its accessors, and the methods that move its value between the row and the
 * object {@code it}.
 *
 * @param isValidated whether the state has constraints, so that each change is noted in the bits {@code changed$}
 * @param hasLooseBounds whether its values have bounds that the layout of the row does not enforce
 */
record FieldCode(PlainField field, String actor, boolean isValidated, boolean hasLooseBounds) {

    /** Declares the variables by which the statements of a field find out whether they apply. */
    static final String MASKS = "long reads = use.reads(), writes = use.writes();\n";

    private static final String LIST_VIEW = """

            final class View$#name extends io.kay.internal.dispatch.plain.ListView<#last> {
                View$#name() { super(scope$); }
                @java.lang.Override protected java.lang.String field() { return "#path"; }
                @java.lang.Override protected boolean takesNull() { return #takesNull; }
                @java.lang.Override protected int count() { return #row.size(); }
                @java.lang.Override protected java.lang.Object row() { return #row; }
                @java.lang.Override protected #last read(int i) { return #row.get(i); }
                @java.lang.Override protected void write(int i, #last element) { #changes#row.set(i, #element); }
                @java.lang.Override protected void insert(int i, #last element) { #changes#row.insert(i, #element); }
                @java.lang.Override protected void append(#last element) { #changes#row.add(#element); }
                @java.lang.Override protected java.util.Iterator<#last> cursor() { return #row.iterator(); }
                @java.lang.Override protected #last delete(int i) { #changesreturn #row.removeAt(i); }
                @java.lang.Override protected void deleteAll() { #changes#row.clear(); }
            #deleteRange}
            """;
    /** The removal of a range passes by the other methods of a view. */
    private static final String DELETE_RANGE = """
                @java.lang.Override protected void deleteRange(int from, int to) {
                    #changes super.deleteRange(from, to);
                }
            """;

    private static final String MAP_VIEW = """

            final class View$#name extends io.kay.internal.dispatch.plain.MapView<#first, #last> {
                View$#name() { super(scope$); }
                @java.lang.Override protected java.lang.String field() { return "#path"; }
                @java.lang.Override protected int count() { return #row.size(); }
                @java.lang.Override protected boolean takesNull() { return #takesNull; }
                @java.lang.Override protected boolean holdsNull(java.lang.Object key) {
                    return #takesNull && key instanceof #keyClass && #row.contains(#storedKey);
                }
                @java.lang.Override protected #last read(java.lang.Object key) {
                    return key instanceof #keyClass ? #row.getOrDefault(#storedKey, null) : null;
                }
                @java.lang.Override protected java.lang.Object row() { return #row; }
                @java.lang.Override protected #first key(java.lang.Object key) { return #loadedKey; }
                @java.lang.Override protected void write(#first key, #last value) {
                    #changes#row.put(#storedKey, #value);
                }
                @java.lang.Override protected void delete(#first key) { #changes#row.remove(#storedKey); }
                @java.lang.Override protected void deleteAll() { #changes#row.clear(); }
            }
            """;

    /** The members of the generated class. */
    String members() {
        String code = isInherited()
                ? "\nprivate static final java.lang.invoke.VarHandle field$#name = SCAN$.handle(LOOKUP$, \"#name\");\n"
                : "\n";
        if (field.isMutable()) {
            code += "io.kay.internal.row.ValueCodec<#last> codec$#name() {"
                    + " throw new java.lang.AssertionError(\"The flyweight overrides this\"); }\n";
        }
        if (field.kind() == Kind.RANDOM) {
            code += "private static final boolean handedOut$#name = SCAN$.handsOutRandom();\n";
        }
        if (hasLooseBounds) {
            code += "private static final io.kay.internal.row.form.TextBounds bounds$#name = io.kay.internal.row.form.TextBounds.ofState("
                    + "Instance$.class.getSuperclass(), \"#name\", " + field.isView() + ");\n";
        }
        if (field.hasSetter()) {
            code += "abstract void #name(#type value);\n";
        }
        code += "\nprivate void in$#name(Instance$ it, io.kay.World world, io.kay.internal.dispatch.plain.FieldUse use) {\n"
                + (MASKS + loadIfUsed(value())).indent(4) + "}\n";
        if (field.isStored()) {
            code += "\nprivate void out$#name(Instance$ it, io.kay.internal.dispatch.plain.FieldUse use) {\n"
                    + (MASKS + storeIfWritten()).indent(4) + "}\n";
        }
        boolean inRow = field.kind() != Kind.WORLD && field.kind() != Kind.OWN_ID;
        return (inRow
                ? "\n" + PlainModel.annotations(field.element(), PlainField.ANNOTATIONS) + marks() + "abstract "
                        + field.storedType().orElseThrow() + " " + field.name() + "();"
                : "")
                + filled(code + (field.kind() == Kind.MAP ? MAP_VIEW : field.isView() ? LIST_VIEW : ""));
    }

    private boolean isInherited() {
        return !Names.plain(ClassName.get(Members.declaring(field.element()))).simpleName().equals(actor);
    }

    /** The getter and the setter that the engine's {@code FieldAccess} implements. */
    String access() {
        return isInherited() ? ""
                : filled("#type get$#name(Instance$ it);\nvoid set$#name(Instance$ it, #type value);\n");
    }

    /** What the type of the accessor does not say. */
    private String marks() {
        return field.hasSetter() ? Nullness.mark(field.element(), field.mirror())
                : field.hasKeysAsTexts() ? filled("@" + Names.KEYED_BY + "(#keyClass.class) ") : "";
    }

    private String tracking() {
        return field.kind() == Kind.MAP ? "io.kay.internal.dispatch.plain.TrackingMap<#first, #last>"
                : "io.kay.internal.dispatch.plain.TrackingList<#last>";
    }

    private String newView() {
        return field.isMutable() ? "new " + tracking() + "(new View$#name(), codec$#name())" : "new View$#name()";
    }

    private static String asSet(String list) {
        return "new io.kay.internal.dispatch.plain.SetView<>(" + list + ", #keyClass.class)";
    }

    private String loadedKey(TypeName key) {
        if (field.hasKeysAsTexts()) {
            return "io.kay.internal.row.form.ValueTexts.parse(#keyClass.class, (java.lang.String) key)";
        }
        return switch (PlainField.raw(key)) {
            case "java.lang.Integer" -> "java.lang.Math.toIntExact((java.lang.Long) key)";
            case "io.kay.Id" -> "new io.kay.Id<>((java.lang.Long) key)";
            default -> "(#keyClass) key";
        };
    }

    /** Reads the value from the row into a variable, and is empty if the value is no object of its own. */
    String readIfUsed() {
        return field.holdsObject()
                ? filled("var value$#name = !all && ((reads | writes) & #bit) != 0 ? " + value() + " : null;\n")
                : "";
    }

    /** Sets the field, to what {@link #readIfUsed} has read if that has. */
    String setIfUsed() {
        return loadIfUsed(field.holdsObject() ? "value$#name" : value());
    }

    private String loadIfUsed(String value) {
        return filled("if (((reads | writes) & #bit) != 0) {\n" + load(value).indent(4) + "}\n");
    }

    String storeIfWritten() {
        return filled("if ((writes & #bit) != 0) {\n    #type value = #get;\n" + store().indent(4) + "}\n");
    }

    private String value() {
        return switch (field.kind()) {
            case WORLD -> "world";
            case ALARM -> "scope$.alarm(this.#name(), \"#path\")";
            case TEXT -> "((reads & #bit) != 0 ? this.#name() : io.kay.internal.dispatch.plain.CallScope.UNREAD)";
            case LIST, MAP -> newView();
            case SET -> asSet(newView());
            case SCALAR, SMALL, LARGE, MUTABLE, RANDOM, BYTES, OWN_ID, GIVEN -> "this.#name()";
        };
    }

    private String load(String value) {
        return switch (remembersObject() ? Kind.LARGE : field.kind()) {
            // Storing a reference costs the barriers of the garbage collector, and these mostly stay the same.
            case WORLD, SCALAR -> field.type().isPrimitive() ? "#set(" + value + "));"
                    : "#type value = " + value + ";\nif (#get != value) #set(value));";
            case SMALL, MUTABLE, BYTES, OWN_ID, GIVEN, ALARM -> "#set(" + value + "));";
            case RANDOM -> """
                    #type value = it.was$#name;
                    if (handedOut$#name || value == null) value = it.was$#name = #type.Stored.fromStored(0);
                    #type.Stored.copy(this.#name(), value);
                    if (#get != value) #set(value));""";
            case TEXT, LARGE, LIST, SET, MAP ->
                "var value = " + value + ";\n#set(value));\nif ((writes & #bit) != 0) it.was$#name = value;";
        };
    }

    private String store() {
        return switch (field.kind()) {
            case BYTES -> "if (!java.util.Arrays.equals(value, this.#name())) this.#name(#value);";
            case MUTABLE ->
                "if (io.kay.internal.dispatch.plain.CallScope.differs(codec$#name(), value, this.#name())) this.#name(#value);";
            case TEXT, LARGE -> "if (value != it.was$#name) this.#name(#value);";
            case LIST, SET, MAP -> "if (value != it.was$#name) it.was$#name.assign(value);"
                    + (field.isMutable() ? " else it.was$#name.flush();" : "");
            default -> "this.#name(#value);";
        };
    }

    /** Adds the field to the bits {@code changed$} if a store would change it. A view does that itself. */
    String noteIfChanged() {
        String differs = switch (field.kind()) {
            case SCALAR -> "!java.util.Objects.equals(#get, this.#name())";
            case BYTES -> "!java.util.Arrays.equals(#get, this.#name())";
            case MUTABLE,
                    RANDOM ->
                "io.kay.internal.dispatch.plain.CallScope.differs(codec$#name(), #get, this.#name())";
            case SMALL, TEXT,
                    LARGE ->
                "#get != it.was$#name && !io.kay.internal.dispatch.plain.CallScope.isSame(#get, this.#name())";
            default -> "";
        };
        return differs.isEmpty() ? "" : filled("if (use.writes(#bit) && " + differs + ") changed$ |= #bit;\n");
    }

    /** Whether the identity of the field's value tells if the handler has replaced it. */
    private boolean remembersObject() {
        return field.kind() == Kind.TEXT || field.kind() == Kind.LARGE || (isValidated && field.kind() == Kind.SMALL);
    }

    /** Declares what the object remembers of the field's value before the call. */
    String memory() {
        return field.isView() ? filled("#view was$#name;\n")
                : remembersObject() || field.kind() == Kind.RANDOM
                        ? filled("#type was$#name;\n")
                        : "";
    }

    /**
     * Copies a collection whose field was assigned, if another field may refer to it. That precedes all stores, or two
     * fields that swap their lists would lose one. Fields that share the last bit cannot be told apart.
     */
    String detachIfReplaced() {
        return field.isView() ? filled("if ((writes & #bit) != 0 && #get != it.was$#name && (reads & #bit) != 0"
                + " && (holders$(it, use) & " + (field.bit() < 0 ? -1 : ~field.bit()) + "L) != 0)"
                + " it.was$#name.detach();\n") : "";
    }

    /** Adds the field to the bits {@code holders} if what is yet to be stored in it may contain a collection's view. */
    String noteIfHolder() {
        String holds = field.isView()
                ? field.isMutable() ? "use.writes(#bit) && #get != null && !#get.isEmpty()"
                        : "use.writes(#bit) && #get != it.was$#name && #get != null && !#get.isEmpty()"
                : field.kind() == Kind.LARGE || field.kind() == Kind.MUTABLE ? "use.writes(#bit)" : "";
        return holds.isEmpty() ? "" : filled("if (" + holds + ") holders |= #bit;\n");
    }

    String detach() {
        return field.isView() ? filled("if (use.uses(#bit) && #get instanceof #view view) view.detach();\n") : "";
    }

    /** Stores the value of the initializer, which {@code it} has. */
    String initialize() {
        String view = field.kind() == Kind.SET ? asSet("new View$#name()") : "new View$#name()";
        return filled(field.isView() ? "if (#get != null && !#get.isEmpty()) " + view + ".assign(#get);\n"
                : !field.hasSetter() ? ""
                        : field.type().isPrimitive() ? "this.#name(#get);\n" : "if (#get != null) this.#name(#get);\n");
    }

    String clear() {
        return field.type().isPrimitive() ? "" : filled("#set(null));\n");
    }

    private String filled(String code) {
        TypeElement declaring = Members.declaring(field.element());
        // A handle is fastest with its exact types, but a superclass may be out of sight.
        String receiver =
                declaring.getModifiers().contains(Modifier.PUBLIC) ? "(" + declaring.getQualifiedName() + ") it"
                        : "it";
        TypeName first = field.isView() ? field.arguments().getFirst() : field.type();
        return code.replace("#deleteRange", isValidated ? DELETE_RANGE : "")
                .replace("#changes", isValidated ? "changed$ |= #bit; " : "")
                .replace("#element", hasLooseBounds ? "bounds$#name.fitting(element)" : "element")
                .replace("#value", hasLooseBounds ? "bounds$#name.fitting(value)" : "value")
                .replace("#get",
                        isInherited() ? "((#type) field$#name.get(" + receiver + "))" : "ACCESS$.get$#name(it)")
                .replace("#set(",
                        (isInherited() ? "field$#name.set(" + receiver : "ACCESS$.set$#name(it") + ", (#type) (")
                .replace("#view",
                        field.kind() == Kind.SET ? "io.kay.internal.dispatch.plain.SetView<#last>"
                                : field.isMutable() ? tracking() : "View$#name")
                .replace("#takesNull", String.valueOf(field.takesNull()))
                .replace("#storedKey",
                        field.hasKeysAsTexts() ? "io.kay.internal.row.form.ValueTexts.of(key)" : "(#first) key")
                .replace("#loadedKey", loadedKey(first))
                .replace("#row", actor + ".this.#name()")
                .replace("#path", Members.path(field.element()))
                .replace("#keyClass", PlainField.raw(first).replaceFirst("<.*>", ""))
                .replace("#first", first.toString())
                .replace("#last", field.isView() ? field.arguments().getLast().toString() : "#type")
                .replace("#type", field.type().toString())
                .replace("#bit", field.bit() + "L")
                .replace("#name", field.name());
    }
}
