package io.kay.repository;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.data.core.PropertyReferenceException;
import org.springframework.data.repository.query.parser.PartTree;
import org.springframework.util.StringUtils;

import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.guard.Spelling;
import io.kay.internal.row.redact.HiddenFields;
import io.kay.query.FieldPath;
import io.kay.query.QuerySchema;

/**
 * Has Spring Data parse the names of methods. It looks properties up as Java fields or JavaBeans getters, and an actor
 * class has neither. So it gets a stand-in: a class without code, with a field {@code positionX} for {@code position.x}.
 */
final class MethodNames {

    private final QuerySchema schema;
    private final @Nullable KeyDefinition key;
    private final Map<String, String> fieldByProperty = new LinkedHashMap<>();
    /** Beside a field {@code addressCity}, only {@code Address_City} means {@code address.city}. */
    private final Map<String, String> aliasBySpelling = new LinkedHashMap<>();
    private final Class<?> standIn;
    private final HiddenFields hidden;

    MethodNames(QuerySchema schema, @Nullable KeyDefinition key, HiddenFields hidden) {
        this.hidden = hidden;
        this.schema = schema;
        this.key = key;
        schema.stored().stream().filter(name -> !name.contains(".")).forEach(name -> add(name, name));
        if (key != null) {
            add(key.name(), key.name());
        }
        schema.paths()
                .stream()
                .filter(path -> path.part() != FieldPath.Part.SIZE)
                .forEach(path -> add(path.name(), path.name()));
        schema.paths()
                .stream()
                .filter(path -> path.part() == FieldPath.Part.SIZE)
                .forEach(path -> add(path.stored().name() + ".size", path.name()));
        schema.unlisted().forEach(name -> add(name, name));
        standIn = new Loader().define(ClassFile.of()
                .build(ClassDesc.of("Fields"), type -> fieldByProperty.keySet()
                        .stream()
                        .flatMap(name -> Stream.of(name, StringUtils.capitalize(name))) // "XPos" keeps its capital
                        .distinct()
                        .forEach(name -> type.withField(name, ConstantDescs.CD_Object, ClassFile.ACC_PUBLIC))));
    }

    /** Whether a field of the schema is hidden, or is the size of one that is. */
    boolean isHidden(String field) {
        return hidden.at(schema.path(field).stored().name()).isWhole();
    }

    private void add(String path, String field) {
        String taken = fieldByProperty.putIfAbsent(property(path), field);
        if (taken != null && !taken.equals(field) && path.contains(".")) {
            String alias = property(path) + "$" + aliasBySpelling.size();
            fieldByProperty.put(alias, field);
            aliasBySpelling.put(
                    Stream.of(path.split("\\.")).map(StringUtils::capitalize).collect(Collectors.joining("_")),
                    StringUtils.capitalize(alias));
        }
    }

    private static String property(String path) {
        return StringUtils.uncapitalize(
                Stream.of(path.split("[._]")).map(StringUtils::capitalize).collect(Collectors.joining()));
    }

    @Nullable
    KeyDefinition key() {
        return key;
    }

    PartTree parse(String method) {
        String source = method.matches("count|(find|stream)All") ? method + "By" : method;
        for (Map.Entry<String, String> alias : aliasBySpelling.entrySet()) {
            source = source.replace(alias.getKey(), alias.getValue());
        }
        try {
            return new PartTree(property(source), standIn);
        } catch (PropertyReferenceException e) {
            List<String> known = fieldByProperty.keySet().stream().filter(name -> !name.contains("$")).toList();
            String missing = e.getPropertyName();
            // Spring Data takes the start of a name for a field, and looks for the rest inside that.
            String outer = e.getBaseProperty() == null ? null : e.getBaseProperty().getSegment();
            if (outer != null && schema.isReference(field(outer))) {
                throw new IllegalArgumentException("A condition or order cannot follow " + schema.type() + "."
                        + field(outer) + " to '" + missing + "' of another instance. Find those instances first and"
                        + " compare " + field(outer) + " with them, or keep a copy of the value in " + schema.type(),
                        e);
            } else if (outer != null && known.contains(missing)) {
                missing = outer + StringUtils.capitalize(missing);
            }
            throw new IllegalArgumentException(schema.type() + " has no field '" + missing + "'"
                    + Spelling.hint(missing, known)
                    + ", nor is that a keyword; name the method as in findByStateAndPriceLessThan, with "
                    + String.join(", ", known), e);
        }
    }

    /** The name in queries of a property of a method or of a {@code Sort}. */
    String field(String property) {
        return schema.has(property) ? property : fieldByProperty.getOrDefault(property(property), property);
    }

    private static final class Loader extends ClassLoader {

        Class<?> define(byte[] bytes) {
            return defineClass(null, bytes, 0, bytes.length);
        }
    }
}
