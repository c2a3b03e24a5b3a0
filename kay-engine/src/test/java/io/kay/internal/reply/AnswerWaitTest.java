package io.kay.internal.reply;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.kay.internal.lifecycle.SpinHistory;
import io.kay.internal.storage.mode.Volatile;

class AnswerWaitTest {

    private final AnswerWait waits = new AnswerWait(Volatile.inMemory());

    /** Counts how often a thread looks whether it has come. */
    private static class Answer extends CompletableFuture<Object> {

        private int looks;

        @Override
        public boolean isDone() {
            looks++;
            return super.isDone();
        }
    }

    private int looksAt(Answer answer) {
        waits.await(answer);
        return answer.looks;
    }

    @Test
    void aThreadThatWaitsInVainSeveralTimesSleepsAtOnce() {
        for (int i = 0; i < SpinHistory.PATIENCE; i++) {
            assertThat(looksAt(new Answer())).isGreaterThan(AnswerWait.SPINS);
        }

        for (int i = 0; i <= SpinHistory.REST; i++) {
            assertThat(looksAt(new Answer())).as("wait " + i).isOne();
        }
        assertThat(looksAt(new Answer())).isGreaterThan(AnswerWait.SPINS);
    }

    @Test
    void anAnswerInTimeGivesHopeAgain() {
        for (int i = 1; i < SpinHistory.PATIENCE; i++) {
            waits.await(new Answer());
        }
        waits.await(new Answer() {

            @Override
            public boolean isDone() {
                return super.isDone() || super.looks > 2 && complete(true);
            }
        });

        for (int i = 0; i < SpinHistory.PATIENCE; i++) {
            assertThat(looksAt(new Answer())).isGreaterThan(AnswerWait.SPINS);
        }
    }

    @Test
    void severalThreadsLetEachOtherRun() {
        Answer other = new Answer();
        Answer first = new Answer() {

            @Override
            public boolean isDone() {
                if (other.looks == 0 && super.looks > 0) {
                    assertThat(waits.isCrowded()).isFalse();
                    waits.await(other); // as another thread would
                }
                return super.isDone();
            }
        };

        waits.await(first);

        assertThat(other.looks).isBetween(2, AnswerWait.SPINS / 2);
        assertThat(waits.isCrowded()).isFalse();
    }
}
