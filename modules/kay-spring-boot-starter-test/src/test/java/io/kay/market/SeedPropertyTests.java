package io.kay.market;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.kay.Actors;
import io.kay.fixtures.Slow;
import io.kay.market.Stall.Open;
import io.kay.market.Stall.Sell;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

@ExtendWith(OutputCaptureExtension.class)
@KayTest(properties = "kay.test.seed=7")
@Slow
class SeedPropertyTests {

    @Autowired ActorTestKit kay;
    @Autowired Actors<Stall> stalls;
    @MockitoBean Prices prices;

    @Test
    void theSeedOfThePropertyIsUsedAndIsNotWarnedOf(CapturedOutput output) {
        kay.send(stalls.spawn(new Open()), new Sell(""));

        assertThatThrownBy(kay::run).hasMessageStartingWith("seed 7, step ");
        assertThat(output).contains("kay: ").doesNotContain("is not a property of kay");
    }
}
