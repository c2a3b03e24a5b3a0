package io.kay.internal.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.schema.Schema;
import io.kay.internal.row.form.ValueType;

/**
 * What becomes of a value of one schema in another. A {@link Resolver} makes it, and {@link PlanReader} and
 * {@link KeptTextReader} follow it. The plan of a record that contains itself is a cycle, so plans are never compared.
 */
sealed interface Plan {

    /** The value stays as it is. */
    record Copy(Schema type) implements Plan {}

    /** A number becomes one of a kind that holds it exactly. */
    record Widen(Schema.Fixed from, Schema.Fixed to) implements Plan {}

    /** A value without parts gets another type or name, if its rule allows that. */
    record Rewrite(Schema from, Schema to, Rule rule) implements Plan {}

    /** A constant takes the place of a value that is missing or absent. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Fill(Schema type, byte[] bytes) implements Plan {}

    record Refuse(Failure failure) implements Plan {}

    /** The value may be absent. */
    record IfPresent(Plan present, Plan absent) implements Plan {}

    /** The result is of a type that may be absent, and is present. */
    record Present(Plan value) implements Plan {}

    /** The value becomes the only element of a list. With {@code noneIfEmpty}, an empty value gives an empty list. */
    record Wrap(Schema from, boolean noneIfEmpty, Schema to, Plan element) implements Plan {}

    /** A list becomes a single value. Its size chooses the plan. */
    record Unwrap(Plan none, Plan only, Plan several) implements Plan {}

    /** Each element is converted. The schemas are those of the elements. */
    record Elements(Schema from, Schema to, Plan element, @Nullable Distinct distinct) implements Plan {

        Elements without(Distinct duplicates) {
            return new Elements(from, to, element, duplicates);
        }
    }

    /** Each key and value is converted. {@code sameKey} throws for a key that the result has already. */
    record Entries(Plan key, Plan value, Check sameKey) implements Plan {}

    /**
     * A record becomes another.
     *
     * @param parts one for each component of the result
     * @param dropped by index, the components without a successor whose loss matters
     */
    record Components(List<Schema.Component> from, List<Part> parts, Map<Integer, Drop> dropped) implements Plan {}

    /** The result must pass a check. */
    record Checked(Plan value, Check check) implements Plan {}

    /** A component of the result, and the index of the component that it reads. A new one reads none. */
    record Part(int source, Plan plan) {

        static final int NEW = -1;
    }

    /** A lost component is counted under a path, and its value must pass a check. */
    record Drop(String path, Check check) {}

    /** A set at a path as users write it, whose elements are compared as those of a type. */
    record Distinct(String path, ValueType element) {}

    /** Converts a value as {@link Scalars} read it, or throws. */
    interface Rule {
        Object apply(Object value);
    }

    /** Throws if the bytes of a value are not acceptable. */
    interface Check {
        void require(MemorySegment value);
    }

    /** Makes the exception of a refusal. */
    interface Failure {
        RuntimeException exception();
    }
}
