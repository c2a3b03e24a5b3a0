package com.example.tasks;

import static com.example.tasks.Apps.heard;
import static com.example.tasks.Apps.pay;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CompletionException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

import io.kay.events.KayTask;
import io.kay.events.runtime.Kind;
import io.kay.events.runtime.Operated;
import io.kay.events.runtime.Operated.Backlog;
import io.kay.events.runtime.Operated.Repair;
import io.kay.events.task.OpenTask;
import io.kay.fixtures.Slow;
import io.kay.test.ActorTestKit;

/** Tasks in virtual time. */
@Slow
class TaskTests {

    private final Provider provider = new Provider();
    private final ApplicationContextRunner bare = Apps.simulated("com.example.tasks");

    private interface Steps {
        void take(ApplicationContext context, ActorTestKit kit);
    }

    private void run(Steps steps) {
        bare.withBean(Provider.class, () -> provider).run(context -> {
            ActorTestKit kit = context.getBean(ActorTestKit.class);
            steps.take(context, kit);
            kit.advance(ofHours(1));
            assertThat(kit.count(OpenTask.class)).isZero();
        });
    }

    private void failAlways() {
        provider.reaction = _ -> {
            throw new IOException("Connection reset");
        };
    }

    @Test
    void thePublisherGetsOneResultOfEachTask() {
        provider.reaction = task -> task.invoice().equals("a") ? new Order.Charged("a") : new Order.Declined("b");
        run((context, kit) -> {
            pay(context, "a", "b");
            kit.advance(ofHours(1));
            assertThat(heard(context)).containsExactlyInAnyOrder("charged a", "declined b");
            assertThat(provider.charges).hasSize(2);
        });
    }

    @Test
    void aRefusedCallPublishesNoTask() {
        run((context, kit) -> {
            assertThatThrownBy(() -> kit.system().ask(new Order.Open(1), new Order.PayAndRefuse("a")).join())
                    .hasMessageContaining("No");
            kit.run();
            assertThat(provider.calls).isEmpty();
        });
    }

    @Test
    void attemptsBackOffKeepTheirIdAndEndInOneFailure() {
        failAlways();
        run((context, kit) -> {
            pay(context, "a");
            kit.run();
            int calls = 1;
            for (long pause : new long[] {1000, 3000, 5000}) {
                kit.advance(ofMillis(pause - 1));
                assertThat(provider.calls).hasSize(calls);
                assertThat(heard(context)).isEmpty();
                kit.advance(ofMillis(1));
                assertThat(provider.calls).hasSize(++calls);
            }
            kit.advance(ofHours(1));
            assertThat(provider.calls).hasSize(4);
            assertThat(provider.charges).hasSize(1);
            assertThat(heard(context)).containsExactly("failed a after 4: java.io.IOException: Connection reset");
        });
    }

    @Test
    void aFailingTaskHoldsUpNoOther() {
        provider.reaction = task -> {
            if (task.invoice().startsWith("bad")) {
                throw new StackOverflowError();
            }
            return new Order.Charged(task.invoice());
        };
        run((context, kit) -> {
            pay(context, "bad1", "bad2", "bad3", "good");
            kit.run();
            assertThat(heard(context)).containsExactly("charged good");
        });
    }

    @Test
    void whatCannotGetBetterIsNotRepeated() {
        provider.reaction = task -> switch (task.invoice()) {
            case "null" -> null;
            case "unsendable" -> new Order.Charged(null);
            default -> throw new CompletionException("Wrapped", new NumberFormatException());
        };
        run((context, kit) -> {
            pay(context, "null", "unsendable", "wrong");
            kit.advance(ofHours(1));
            assertThat(provider.calls).hasSize(3);
            assertThat(heard(context).stream().sorted()).satisfiesExactly(
                    one -> assertThat(one).isEqualTo("failed null after 1: Provider.charge has returned null"),
                    one -> assertThat(one)
                            .startsWith("failed unsendable after 1: The result of Provider.charge cannot be sent")
                            .contains("invoice is null"),
                    one -> assertThat(one).startsWith("failed wrong after 1").endsWith("Wrapped"));
        });
    }

    @Test
    void theTaskOfADeadPublisherIsCarriedOut() {
        run((_, kit) -> {
            kit.system().send(new Order.Open(1), new Order.PayAndDie("a"));
            kit.run();
            assertThat(provider.calls).containsExactly("a");
            assertThat(kit.deadLetters()).hasSize(1);
        });
    }

    static class Silent {
        int calls;

        @KayTask(name = "silent")
        void charge(Order.Charge task) {
            calls++;
        }
    }

    @Test
    void aMethodWithoutAResultSendsNothing() {
        bare.withBean(Silent.class).run(context -> {
            pay(context, "a");
            context.getBean(ActorTestKit.class).advance(ofHours(1));
            assertThat(context.getBean(Silent.class).calls).isOne();
            assertThat(heard(context)).isEmpty();
        });
    }

    @Test
    void anOperatorSeesRetriesAndSkipsFailures() {
        failAlways();
        run((context, kit) -> {
            Operated tasks = Apps.operated(context, Kind.TASK);
            pay(context, "a");
            kit.run();
            Backlog backlog = tasks.backlogs().getFirst();
            String id = provider.charges.keySet().iterator().next().toString();
            assertThat(backlog.waiting()).isOne();
            assertThat(backlog.failing()).isOne();
            assertThat(backlog.oldest()).isPresent();
            assertThat(backlog.failures()).containsExactly(new Operated.Failure(id, Order.Charge.class.getName(), 1,
                    backlog.oldest().orElseThrow(), "java.io.IOException: Connection reset", false, false));

            assertThat(tasks.repair("other", id, Repair.SKIP)).isFalse();
            assertThat(tasks.repair("charge", "no id", Repair.SKIP)).isFalse();
            assertThat(tasks.repair("charge", id, Repair.ACCEPT)).isFalse();
            assertThat(tasks.repair("charge", id, Repair.RETRY)).isTrue();
            kit.advance(ofMillis(1));
            assertThat(provider.calls).hasSize(2);

            assertThat(tasks.repair("charge", id, Repair.SKIP)).isTrue();
            assertThat(tasks.repair("charge", id, Repair.SKIP)).isFalse();
            kit.advance(ofHours(1));
            assertThat(heard(context)).containsExactly("failed a after 2: An operator has skipped the task");
            assertThat(tasks.backlogs()).singleElement().extracting(Backlog::waiting).isEqualTo(0L);
        });
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void manyFailuresAreListedAndLoggedInPart(CapturedOutput output) {
        failAlways();
        run((context, kit) -> {
            Operated tasks = Apps.operated(context, Kind.TASK);
            for (int i = 0; i < 100; i++) {
                pay(context, "" + i);
            }
            kit.run();
            assertThat(tasks.backlogs().getFirst().failing()).isEqualTo(100);
            assertThat(tasks.backlogs().getFirst().failures()).hasSize(Operated.LISTED);
            assertThat(output.getAll().lines().filter(line -> line.contains("has failed in attempt 1")))
                    .hasSizeBetween(1, 9);

            assertThat(tasks.repair("charge", "", Repair.SKIP_ALL)).isTrue();
            kit.run();
            assertThat(heard(context)).hasSize(100).doesNotHaveDuplicates();
            assertThat(tasks.repair("charge", "", Repair.SKIP_ALL)).isFalse();
        });
    }
}
