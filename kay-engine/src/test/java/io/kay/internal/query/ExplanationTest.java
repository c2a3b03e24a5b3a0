package io.kay.internal.query;

import static io.kay.internal.query.Ticket__Fields.CODE;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import io.kay.index.Explanation;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;

/** An explanation covers all domains. */
class ExplanationTest {

    @Test
    void oneDomainThatScansMakesItAScan() {
        try (ActorTestKit kit = ActorTestKit.of(Ticket.class).machines(2).inOrder()) {
            for (int i = 0; i < 600; i++) {
                kit.machine(0).spawn(new Ticket.Print(i));
                kit.machine(1).spawn(new Ticket.Print(i == 0 ? 0 : 1));
            }
            kit.run();
            Query<Ticket> all = Query.from(kit.system().actors(Ticket.class));

            assertThat(all.where(CODE.is(0L)).explain().join()).isEqualTo(new Explanation(true, 2, 2));
            assertThat(all.where(CODE.is(1L)).explain().join()).isEqualTo(new Explanation(false, 601, 600));
        }
    }
}
