package io.kay.internal.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

import org.junit.jupiter.api.Test;

import io.kay.Answer;
import io.kay.AskTimeoutException;
import io.kay.KayException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.route.EncodedMessage;
import io.kay.message.Block;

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

    @Test
    void aFailureWithoutFramesIsReadAsEarlierReleasesHaveWrittenIt() {
        byte[] stored = FailureSummary.withoutFrames(undone);
        HandlerFailedException read = Objects.requireNonNull(FailureSummary.read(stored));

        assertThat(FailureSummary.of(undone)).startsWith(stored).hasSizeGreaterThan(stored.length);
        assertThat(read).hasMessage("It threw");
        assertThat(read.getCause().getStackTrace()).isEmpty();
    }

    @Test
    void noCauseOfAFailureInDoubtSaysThatNothingHasHappened() {
        KayException nested = FailureSummary.failure("Its callee threw", 5, "Cart", 7, "shop.Buy", undone);

        assertThat(KayException.inDoubt(new AskTimeoutException("Late"))).hasNoCause();
        assertThat(KayException.inDoubt(nested)).cause()
                .hasMessage("It threw")
                .matches(cause -> ((KayException) cause).mayTakeEffect())
                .hasCauseInstanceOf(ArithmeticException.class);
        assertThat(undone.mayTakeEffect()).isFalse();
    }

    /** Up to Ginkgo, a typed refusal for another domain had a part of its handle behind the outcome. */
    @Test
    void aStoredLateAnswerGetsItsWholeHandleBack() {
        byte[] stored = HexFormat.of().parseHex("0a0b0c" + "0900000007000000");

        LateAnswer late = new LateAnswer(Answer.ofBits(5, 0), stored).revealed();

        assertThat(late.handle()).isEqualTo(Answer.ofBits(5, 7L << 32 | 9));
        assertThat(late.outcome()).containsExactly(10, 11, 12);
        assertThat(late.revealed()).isSameAs(late);
    }

    @Test
    void aFailureGivesWayOnlyToWhatSaysMore() {
        MessageType asked = new MessageTypes(List.of(LateAnswer.CODEC)).all().getFirst();
        KeptOutcome parked = KeptOutcome.failed(asked, undone, false);
        KeptOutcome dropped = KeptOutcome.failed(asked, undone, true);
        KeptOutcome abandoned = KeptOutcome.abandoned(asked, "It has expired");
        KeptOutcome answer = new KeptOutcome(1, 2, false, new byte[0]);
        List<KeptOutcome> all = List.of(parked, dropped, abandoned, answer);

        assertThat(all).filteredOn(later -> later.replaces(parked)).containsExactly(dropped, answer);
        assertThat(all).filteredOn(later -> later.replaces(dropped)).containsExactly(answer);
        assertThat(all).noneMatch(later -> later.replaces(abandoned) || later.replaces(answer));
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
