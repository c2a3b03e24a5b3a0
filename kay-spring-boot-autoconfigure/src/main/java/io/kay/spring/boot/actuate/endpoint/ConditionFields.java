package io.kay.spring.boot.actuate.endpoint;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.kay.internal.inspect.FieldTypes;
import io.kay.internal.row.FieldKind;
import io.kay.query.FieldPath;

/** The names that a viewer may use in a condition on a type: none that any of the domains masks. */
record ConditionFields(String type, List<Name> fields) {

    /**
     * One name.
     *
     * @param of the stored field that it reads
     * @param constants those of an enum
     * @param type the class in Java, if it is stored as another kind; otherwise left out
     * @param nullable true if it may be absent; otherwise left out
     */
    record Name(String name, String of, FieldPath.Part part, FieldKind kind, @Nullable List<String> constants,
            @Nullable String type, @Nullable Boolean nullable) {}

    static ConditionFields of(InstanceOperations instances, List<DomainClient> domains, String type) {
        Set<String> masked = new HashSet<>();
        DomainClient.masks(domains, type).values().forEach(masked::addAll);
        return new ConditionFields(type, QueryOperations.query(instances, type, null)
                .schema()
                .paths()
                .stream()
                .filter(path -> path.part() != FieldPath.Part.OPAQUE && !masked.contains(path.stored().name()))
                .map(path -> new Name(path.name(), path.stored().name(), path.part(), path.kind(),
                        path.kind() == FieldKind.ENUM ? path.value().constants() : null,
                        FieldTypes.javaName(path.value()), path.mayBeAbsent() ? true : null))
                .toList());
    }
}
