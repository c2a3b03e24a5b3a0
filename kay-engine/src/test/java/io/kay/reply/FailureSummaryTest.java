package io.kay.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Objects;

import org.junit.jupiter.api.Test;

import io.kay.KayException;
import io.kay.failure.HandlerFailedException;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.route.EncodedMessage;

class FailureSummaryTest {

    private final HandlerFailedException undone =
            FailureSummary.failure("It threw", 5, "Wallet", 7, "shop.Pay", new ArithmeticException("secret"));

    @Test
    void aFailureTravelsWithoutTheTextOfItsCause() {
        byte[] bytes = FailureSummary.of(undone);
        HandlerFailedException read = Objects.requireNonNull(FailureSummary.read(bytes));

        assertThat(new String(bytes, StandardCharsets.ISO_8859_1)).doesNotContain("secret");
        assertThat(read).hasMessage("It threw").returns(false, KayException::mayTakeEffect);
        assertThat(read.getCause()).hasMessageStartingWith("java.lang.ArithmeticException");
        assertThat(read.panic().subject()).isEqualTo("shop.Pay");
        assertThat(FailureSummary.of(read)).as("passed on").isEqualTo(bytes);
    }

    /** Such a machine reads an id and a text after REFUSED, and takes UNKNOWN with a payload for a call in doubt. */
    @Test
    void aMachineOfTheLastReleaseLearnsWhetherTheCallMayTakeEffect() {
        Block refusal = EncodedMessage.open(FailureSummary.of(undone));
        refusal.seek(Long.BYTES);

        assertThat(FailureSummary.outcome(undone)).isEqualTo(Envelope.REFUSED);
        assertThat(refusal.nextString()).isEqualTo("The request has failed on the server, and nothing was changed.");
        assertThat(FailureSummary.outcome(KayException.inDoubt(undone))).isEqualTo(Envelope.UNKNOWN);
    }
}
