package io.kay.repository;

import java.beans.PropertyDescriptor;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.springframework.data.projection.ProjectionInformation;
import org.springframework.data.projection.SpelAwareProxyProjectionFactory;

import io.kay.Id;
import io.kay.query.Projection;
import io.kay.query.QuerySchema;
import io.kay.query.Row;

/** What a repository makes of rows, and which fields it needs for that. */
record RowMapper(List<String> fields, Function<Row<?>, Object> reader) {

    static RowMapper of(QuerySchema schema, Class<?> type) {
        if (type == Id.class) {
            return new RowMapper(List.of(), Row::id);
        } else if (type == Row.class) {
            return new RowMapper(schema.stored(), row -> row);
        } else if (type.isRecord()) {
            Projection<?> projection = Projection.of(schema, type);
            return new RowMapper(projection.fields(), projection::read);
        } else if (type.isInterface()) {
            return ofGetters(schema, type);
        }
        throw unsupported(schema, type);
    }

    private static RowMapper ofGetters(QuerySchema schema, Class<?> type) {
        SpelAwareProxyProjectionFactory proxies = new SpelAwareProxyProjectionFactory();
        proxies.setBeanClassLoader(type.getClassLoader());
        ProjectionInformation projection = proxies.getProjectionInformation(type);
        List<PropertyDescriptor> getters = projection.getInputProperties();
        if (!projection.isClosed() || getters.size() < Stream.of(type.getMethods())
                .filter(method -> Modifier.isAbstract(method.getModifiers()))
                .count()) {
            throw unsupported(schema, type);
        }
        Map<String, Projection<Object>> parts = new LinkedHashMap<>();
        getters.forEach(getter -> parts.put(getter.getName(),
                Projection.of(schema, getter.getName(), getter.getReadMethod().getGenericReturnType())));
        return new RowMapper(parts.values().stream().flatMap(part -> part.fields().stream()).toList(), row -> {
            Map<String, Object> values = new HashMap<>();
            parts.forEach((name, part) -> values.put(name, part.read(row)));
            return proxies.createProjection(type, values);
        });
    }

    private static IllegalArgumentException unsupported(QuerySchema schema, Class<?> type) {
        return new IllegalArgumentException("It cannot return " + type.getSimpleName() + "; return an Id, a Row, or a"
                + " record or an interface of getters with some of " + String.join(", ", schema.stored()));
    }

    List<Object> read(List<? extends Row<?>> rows) {
        return rows.stream().map(reader).collect(Collectors.toCollection(ArrayList::new));
    }
}
