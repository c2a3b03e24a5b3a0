package com.example.supervised;

import static com.example.supervised.Author.say;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.ContextConfiguration;

import io.kay.Actors;
import io.kay.RefusedException;
import io.kay.events.supervision.Progress;
import io.kay.events.task.OpenTask;
import io.kay.failure.HandlerFailedException;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.test.KayTest;
import io.kay.test.ActorTestKit;

/** Parts and cancellation as a user's test sees them. Such a test fails if an attempt fails, unless it allows that. */
@KayTest(properties = {"kay.test.commits=true", "kay.packages=com.example.supervised"})
@ContextConfiguration(classes = Author.class)
@Slow
@Promise(page = "docs/tasks.md#report-parts-and-cancel",
        value = "Parts of a task keep their order, and nothing of a cancelled task reaches a handler")
class SupervisionTests {

    @Autowired ActorTestKit kay;
    @Autowired Author author;
    @Autowired Actors<Essay> essays;

    private Essay essay() {
        return essays.of(1);
    }

    /** Lets all attempts happen, and returns what the essay has heard. */
    private List<String> heard() {
        kay.advance(Duration.ofHours(1));
        assertThat(essay().open()).isEmpty();
        return essay().heard();
    }

    @BeforeEach
    void forgetCalls() {
        author.calls.clear();
        author.thrown.clear();
        author.script = (_, _) -> {};
    }

    @AfterEach
    void noTaskIsLeft() {
        assertThat(kay.count(OpenTask.class)).isZero();
    }

    @Test
    void eachPartIsHandledBeforeTheNextAndBeforeTheResult() {
        List<Integer> counted = new ArrayList<>();
        author.script = (_, progress) -> List.of("a", "half a pair \ud83d", "shared").forEach(word -> {
            say(progress, word);
            counted.add(essay().words());
        });
        essay().write("kay");

        assertThat(heard()).containsExactly("a", "half a pair \ud83d", "shared", "finished kay");
        assertThat(counted).containsExactly(1, 2, 3);
        assertThat(essays.of(2).heard()).containsExactly("copy");
    }

    @Test
    void aCancelledTaskReportsNothingMoreAndIsNeitherAFailureNorRepeated() {
        author.script = (topic, progress) -> {
            say(progress, topic);
            assertThat(essay().stop("one")).isEqualTo(topic.equals("one"));
            say(progress, "more of " + topic);
        };
        essay().write("one");
        kay.run();
        essay().write("two");

        assertThat(heard()).containsExactly("one", "two", "more of two", "finished two");
        assertThat(author.calls).containsExactly("one", "two");
        assertThat(author.thrown).singleElement().isInstanceOf(CancellationException.class);
        assertThat(kay.deadLetters()).isEmpty();
    }

    @Test
    void theHandlerOfAPartCancelsItsOwnTaskAndSoDropsTheResult() {
        author.script = (_, progress) -> say(progress, "enough");
        essay().write("kay");

        assertThat(heard()).containsExactly("enough");
    }

    @Test
    void aHandlerThatIsUndoneCancelsNothing() {
        author.script = (_, progress) -> {
            assertThatThrownBy(essay()::stopAndRefuse).isInstanceOf(RefusedException.class);
            say(progress, "a");
        };
        essay().write("kay");

        assertThat(heard()).containsExactly("a", "finished kay");
    }

    @Test
    void aCalleeCancelsATaskThatPausesAndStartsAnother() {
        kay.allowFailures();
        author.script = (topic, progress) -> say(progress, topic);
        essay().write("broken");
        kay.run();
        assertThat(essay().open()).containsExactly("broken");

        essays.of(5).replace(1, "broken", "sound");

        assertThat(heard()).containsExactly("sound", "finished sound");
        assertThat(author.calls).containsExactly("broken", "sound");
    }

    @Test
    void aPartThatFailsEndsItsAttemptAndTheLastAttemptEndsTheTask() {
        kay.allowFailures();
        author.script = (_, progress) -> {
            say(progress, "a");
            assertThatThrownBy(() -> say(progress, "broken")).isInstanceOf(HandlerFailedException.class);
            say(progress, "b");
        };
        essay().write("kay");

        assertThat(heard()).containsExactly("a", "a", "a", "failed kay after 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rude", "missing"})
    void aRefusedPartFailsTheTaskAtOnce(String word) {
        kay.allowFailures();
        author.script = (_, progress) -> say(progress, word);
        essay().write("kay");

        assertThat(heard()).containsExactly("failed kay after 1");
    }

    @Test
    void theDeathOfThePublisherEndsATaskAtItsNextPart() {
        author.script = (topic, progress) -> {
            if (topic.equals("stopped")) {
                essay().stopAndDie();
            }
            say(progress, "fatal", "never");
        };
        for (String topic : List.of("stopped", "left")) {
            essay().write(topic);
            kay.advance(Duration.ofHours(1));
        }

        assertThat(kay.count(Essay.class)).isZero();
        assertThat(author.calls).containsExactly("stopped", "left");
        assertThat(author.thrown).hasSize(2).hasOnlyElementsOfType(CancellationException.class);
    }

    @Test
    void aCrashRepeatsTheAttemptButNotACancelledOne() {
        author.script = (topic, progress) -> say(progress, topic);
        essay().write("one");
        while (author.calls.isEmpty()) {
            assertThat(kay.step()).isTrue();
        }
        kay.crash();
        assertThat(heard()).containsExactly("one", "one", "finished one");

        essay().write("two");
        assertThat(essay().stop("two")).isTrue();
        List<String> before = essay().heard();
        kay.crash();

        assertThat(heard()).isEqualTo(before);
    }

    @Test
    void whatCannotWorkIsRefusedWithTheWayOut() {
        kay.allowFailures();
        List<Progress<Essay>> kept = new ArrayList<>();
        author.script = (_, progress) -> {
            kept.add(progress);
            assertThatThrownBy(() -> progress.send(essay -> essay.appendOnce("1", "a")))
                    .hasMessageContainingAll("Essay.appendOnce", "request id");
        };
        assertThatThrownBy(() -> essay().writeUnsupervised("kay")).hasStackTraceContaining("use tasks(world).start");
        essay().write("kay");

        assertThat(heard()).containsExactly("finished kay");
        assertThatThrownBy(() -> say(kept.getFirst(), "late")).isInstanceOf(CancellationException.class);
    }
}
