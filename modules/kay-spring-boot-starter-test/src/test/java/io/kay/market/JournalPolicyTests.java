package io.kay.market;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.kay.Actors;
import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;
import io.kay.market.Stall.Open;
import io.kay.market.Stall.Sell;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

@KayTest(properties = {"kay.journal.enabled=true", "kay.snapshot.directory=target/unused"})
@FromTier(Tier.CI)
class JournalPolicyTests {

    @Autowired ActorTestKit kay;
    @Autowired Actors<Stall> stalls;
    @MockitoBean Prices prices;

    @Test
    void anApplicationWithAJournalPanicsInItsTestsToo() {
        kay.send(stalls.spawn(new Open()), new Sell(""));

        kay.allowPanics().run();

        assertThat(kay.system().panics()).hasSize(1);
    }
}
