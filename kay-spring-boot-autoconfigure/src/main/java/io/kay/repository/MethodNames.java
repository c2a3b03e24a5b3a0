package io.kay.repository;

import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.data.core.PropertyReferenceException;
import org.springframework.data.repository.query.parser.PartTree;
import org.springframework.util.StringUtils;

import io.kay.dispatch.KeyDefinition;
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
    private final Class<?> standIn;

    MethodNames(QuerySchema schema, @Nullable KeyDefinition key) {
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
        standIn = new Loader().define(ClassFile.of()
                .build(ClassDesc.of("Fields"), type -> fieldByProperty.keySet()
                        .stream()
                        .flatMap(name -> Stream.of(name, StringUtils.capitalize(name))) // "XPos" keeps its capital
                        .distinct()
                        .forEach(name -> type.withField(name, ConstantDescs.CD_Object, ClassFile.ACC_PUBLIC))));
    }

    private void add(String path, String field) {
        fieldByProperty.putIfAbsent(property(path), field);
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
        try {
            return new PartTree(property(method.matches("count|(find|stream)All") ? method + "By" : method), standIn);
        } catch (PropertyReferenceException e) {
            throw new IllegalArgumentException(schema.type() + " has no field '" + e.getPropertyName()
                    + "', nor is that a keyword; name the method as in findByStateAndPriceLessThan, with "
                    + String.join(", ", fieldByProperty.keySet()), e);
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
