package io.kay.bookings;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.junit.jupiter.api.Test;

import io.kay.Excerpt;
import io.kay.Id;
import io.kay.Instance;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.extension.DiagnosisPart;

class HoldsDiagnosisTests {

    private static Map<String, Object> entry(Id<?> booking, long item, Instant overdue) {
        return Map.of("booking", booking, "item", item, "amount", 1L, "overdue", overdue, "requestLength", (short) 2);
    }

    @Test
    void anOverdueHoldIsTroubleAndAClosedOneIsLeftOut() {
        Instant overdue = Instant.parse("2030-01-01T12:00:00Z");
        Instance<?> instance = new Instance<>(Id.parse("0.1.5.1"), new TreeMap<>(Map.of("kayOpenHolds", 150,
                "kayHolds",
                new Excerpt(List.of(entry(Id.none(), 0, Instant.EPOCH), entry(Id.parse("0.2.1.1"), 7, overdue)), 2,
                        151),
                "kayHoldTexts", List.of("      ", "r1 ada"))));
        try (Engine system = new ActorSystemBuilder().workers(1).start()) {
            var early = new HoldsDiagnosis()
                    .read(new DiagnosisPart.Subject(system, "Section", instance, overdue.minusSeconds(1),
                            (_, value) -> value))
                    .join();
            var late = new HoldsDiagnosis()
                    .read(new DiagnosisPart.Subject(system, "Section", instance, overdue.plusSeconds(1),
                            (_, value) -> value))
                    .join();

            assertThat(early.trouble()).isNull();
            assertThat(late.trouble()).contains("overdue");
            assertThat(late.since()).isEqualTo(overdue);
            assertThat(late.entries().total()).isEqualTo(150);
            assertThat(late.entries().entries()).singleElement()
                    .satisfies(hold -> assertThat(hold).containsEntry("item", 7L).containsEntry("owner", "ada"));
        }
    }
}
