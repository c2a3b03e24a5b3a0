package io.kay.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.dispatch.ActorTypeDefinitions;
import io.kay.query.Condition;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource.Scope;

/** During a rolling update that adds {@code @Nullable}, a new machine sends its plans to an old one. */
class NullableOnOneMachineTest {

    @ActorType
    static class Old {
        @Key private int number;
        private String note = "";
        private List<String> tags;

        public void open() {}
    }

    @ActorType
    static class New {
        @Key private int number;
        private @Nullable String note;
        private List<@Nullable String> tags;

        public void open() {}
    }

    private static Plan receivedAfter(@Nullable String note) {
        Plan plan = new Plan(Plan.Kind.TOP, new Scope(Condition.always(), Id.HERE, false, Duration.ofSeconds(1)),
                List.of(new Ordering<>("note", false)), List.of("note", "tags"), Arrays.asList(note, Id.none()), 1);
        QuerySchema schema = new QuerySchema(ActorTypeDefinitions.of(New.class));
        byte[] request = QueryProtocol.request(schema.type(), plan.signature(schema), plan, Sight.ANY,
                new QueryProtocol.Terms(0, false, 1), List.of(0), null);
        return QueryProtocol.plan(new QuerySchema(ActorTypeDefinitions.of(Old.class)), ValueBytes.read(request));
    }

    @Test
    void theOldMachineTakesPart() {
        assertThat(receivedAfter("a").after()).startsWith("a");
    }

    @Test
    void itRefusesToGoOnAfterAnAbsentValue() {
        assertThatThrownBy(() -> receivedAfter(null)).hasMessageContaining("not note as String or null");
    }
}
