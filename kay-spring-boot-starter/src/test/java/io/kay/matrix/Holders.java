package io.kay.matrix;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.ReflectionUtils;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.matrix.TypeRow.Sample;
import io.kay.query.Query;

/** The instances of one row's actor type. They are called by reflection, since the test has compiled that type. */
record Holders(MatrixApplication application, TypeRow row) {

    Class<?> type() {
        return application.type(row.holder());
    }

    @SuppressWarnings("unchecked") // no code here needs the class
    Actors<Object> actors() {
        return application.bean(ActorSystem.class).actors((Class<Object>) type());
    }

    /** The samples as new objects, which kay has never touched. */
    List<?> values() {
        return requireNonNull(ReflectionTestUtils.invokeMethod(type(), "samples"));
    }

    @Nullable
    Object value(Sample sample) {
        return values().get(sample.number());
    }

    @Nullable
    Object call(String key, String method, @Nullable Object... arguments) {
        return ReflectionUtils.invokeMethod(requireNonNull(BeanUtils.findMethodWithMinimalParameters(type(), method)),
                actors().of(key), arguments);
    }

    /** A field as a handler reads it. */
    @Nullable
    Object field(String key, String name) {
        return part(requireNonNull(call(key, "state")), name);
    }

    /** Runs a check that creates an instance for each sample, and removes those, so that no query finds them. */
    void temporarily(String prefix, Runnable check) {
        try {
            check.run();
        } finally {
            for (String key : TypeRow.KEYS) {
                actors().find(prefix + key).join().ifPresent(_ -> call(prefix + key, "close"));
            }
        }
    }

    Query<Object> query() {
        return Query.from(actors());
    }

    /** The keys of the matches, each of which must show its sample. */
    List<String> keys(Query<Object> query) {
        return keys(query.list(application.type(row.holder() + "$View").asSubclass(Record.class)).join());
    }

    List<String> keys(List<?> views) {
        return views.stream().map(view -> {
            String key = String.valueOf(part(view, "name"));
            assertThat(part(view, "item")).as(key).isEqualTo(values().get(TypeRow.KEYS.indexOf(key)));
            assertAllSamples(part(view, "list"));
            return key;
        }).toList();
    }

    void assertAllSamples(@Nullable Object list) {
        assertThat(((List<?>) requireNonNull(list)).toArray()).isEqualTo(values().toArray());
    }

    static @Nullable Object part(Object record, String name) {
        return ReflectionTestUtils.getField(record, name);
    }
}
