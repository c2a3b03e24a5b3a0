package io.kay.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.concurrent.Exchanger;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

@Slow
@Promise(page = "docs/testing.md", value = "Tests of users can run in parallel")
class ParallelTests {

    /** Each method waits until another one runs, which must be one of the other class. */
    @KayTest
    abstract static class Meeting {

        private static final Exchanger<Meeting> MEETINGS = new Exchanger<>();

        @Autowired ActorTestKit kay;
        @MockitoBean Prices prices;

        @Test
        void meets() throws Exception {
            kay.trySpawn(new Stall.Open());

            Meeting other = MEETINGS.exchange(this, 50, TimeUnit.SECONDS);

            assertThat(other).isNotInstanceOf(getClass());
            assertThat(other.kay).isNotSameAs(kay);
            assertThat(kay.count(Stall.class)).isOne();
        }

        @Test
        void meetsAgain() throws Exception {
            meets();
        }
    }

    static class One extends Meeting {}

    static class Other extends Meeting {}

    @Test
    void classesRunSideBySideAndEachMethodHasASystemOfItsOwn() {
        String parallel = "junit.jupiter.execution.parallel.";

        EngineTestKit.engine("junit-jupiter")
                .configurationParameter(parallel + "enabled", "true")
                .configurationParameter(parallel + "mode.default", "concurrent")
                .configurationParameter(parallel + "config.strategy", "fixed")
                .configurationParameter(parallel + "config.fixed.parallelism", "6")
                .selectors(selectClass(One.class), selectClass(Other.class))
                .execute()
                .testEvents()
                .assertStatistics(tests -> tests.succeeded(4));
    }
}
