package io.kay.internal.processor.write.page;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * A Java class as pages see it, with what is declared inside of it: types, and perhaps a value. Prints both for files of
 * JavaScript and its types.
 */
final class PageMember {

    private static final String INDENT = "    ";

    private final Map<String, PageMember> members = new LinkedHashMap<>();
    private final List<String> types = new ArrayList<>();
    private UnaryOperator<String> value = UnaryOperator.identity();
    private UnaryOperator<String> valueType = UnaryOperator.identity();
    private boolean isValue;

    /** The class inside of this one with a name like {@code Board.Post}, which is added if there is none. */
    PageMember at(String path) {
        PageMember member = this;
        for (String name : path.split("\\.", -1)) {
            member = member.members.computeIfAbsent(name, _ -> new PageMember());
        }
        return member;
    }

    /** Adds the declaration of a type. */
    void declare(String type) {
        types.add(type);
    }

    /**
     * Makes it a value.
     *
     * @param expression given the object with its members, which may be {@code {}}
     * @param type given the type of that object
     */
    void define(UnaryOperator<String> expression, UnaryOperator<String> type) {
        isValue = true;
        value = expression;
        valueType = type;
    }

    private boolean hasValue() {
        return isValue || members.values().stream().anyMatch(PageMember::hasValue);
    }

    private boolean hasTypes() {
        return !types.isEmpty() || members.values().stream().anyMatch(PageMember::hasTypes);
    }

    /** The members as constants of a JavaScript module. */
    String script() {
        StringBuilder script = new StringBuilder();
        members.forEach((name, member) -> {
            if (member.hasValue()) {
                script.append("\nexport const ")
                        .append(name)
                        .append(" = ")
                        .append(member.value(name, ""))
                        .append(";\n");
            }
        });
        return script.toString();
    }

    private String value(String name, String indent) {
        String object = object(indent, "", ",", (innerName, inner) -> inner.value(innerName, indent + INDENT));
        return isValue ? value.apply(object) : "kay.members(" + PageKinds.quoted(name) + ", " + object + ")";
    }

    private String valueType(String indent) {
        return valueType.apply(object(indent, "readonly ", ";", (_, inner) -> inner.valueType(indent + INDENT)));
    }

    private String object(String indent, String prefix, String end, BiFunction<String, PageMember, String> of) {
        StringBuilder object = new StringBuilder("{");
        members.forEach((name, member) -> {
            if (member.hasValue()) {
                object.append("\n")
                        .append(indent)
                        .append(INDENT)
                        .append(prefix)
                        .append(name)
                        .append(": ")
                        .append(of.apply(name, member))
                        .append(end);
            }
        });
        return object.length() == 1 ? "{}" : object.append("\n").append(indent).append("}").toString();
    }

    /** The members as declarations of a TypeScript module. */
    String declarations() {
        StringBuilder declarations = new StringBuilder();
        members.forEach((name, member) -> {
            declarations.append("\n");
            member.types.forEach(type -> declarations.append("export ").append(type).append("\n"));
            if (member.hasValue()) {
                declarations.append("export declare const ")
                        .append(name)
                        .append(": ")
                        .append(member.valueType(""))
                        .append(";\n");
            }
            member.namespace("export declare ", name, "", declarations);
        });
        return declarations.toString();
    }

    private void namespace(String prefix, String name, String indent, StringBuilder declarations) {
        if (members.values().stream().noneMatch(PageMember::hasTypes)) {
            return;
        }
        declarations.append(indent).append(prefix).append("namespace ").append(name).append(" {\n");
        members.forEach((innerName, member) -> {
            member.types.forEach(type -> declarations.append((type + "\n").indent(indent.length() + INDENT.length())));
            member.namespace("", innerName, indent + INDENT, declarations);
        });
        declarations.append(indent).append("}\n");
    }
}
