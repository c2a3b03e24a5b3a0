package com.example.importer;

import static com.example.importer.Kind.csv;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.Slow;
import io.kay.imports.ImportException;
import io.kay.imports.ImportResult;
import io.kay.imports.Imports;
import io.kay.test.ActorTestKit;

@Slow
class SeededImportTests {

    @ParameterizedTest
    @EnumSource
    void crashesAtAnyStepSpawnNobodyTwiceAndHideNoRefusal(Kind kind) {
        int rows = 100;
        int[] stops = {0};
        ActorTestKit.of(Item.class, Visit.class).settings(Imports::addTo).commits().seeds(8, kay -> {
            ImportResult result = null;
            for (int attempt = 0; result == null; attempt++) {
                kay.faults().crash(attempt < 3 ? 0.02 : 0);
                try {
                    result = Imports.of(kay.system()).of(kind.birth).from(csv(rows, Map.of(40, "refuse")));
                } catch (ImportException stopped) {
                    assertThat(stopped.reason()).isEqualTo(ImportException.Reason.STOPPED);
                    stops[0]++;
                }
            }
            kay.faults().crash(0);
            kay.run();

            kind.census(kay.system()).assertEachOnce(rows - 1);
            assertThat(result.born() + result.existed() + result.failed()).isEqualTo(rows);
            assertThat(result.born() + result.existed() - result.unconfirmed()).isLessThan(rows);
        });
        assertThat(stops[0]).isPositive();
    }

    @ParameterizedTest
    @EnumSource
    void instancesSpreadOverTheDomainsAndAnyMachineKnowsTheRecord(Kind kind) {
        int rows = 8 * 1024;
        ActorTestKit.of(Item.class, Visit.class).settings(Imports::addTo).machines(3).seeds(1, kay -> {
            assertThat(
                    Imports.of(kay.machine(0).system()).of(kind.birth).from(csv(rows, Map.of(40, "refuse"))).toString())
                    .contains("8191 born", "Line 42");
            assertThat(Imports.of(kay.machine(1).system()).of(kind.birth).from(csv(rows)).born()).isOne();

            assertThat(kind.census(kay.system())).isEqualTo(new Kind.Census(rows, rows, 3));
        });
    }
}
