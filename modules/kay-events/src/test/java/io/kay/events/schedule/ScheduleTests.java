package io.kay.events.schedule;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

import com.example.tasks.Apps;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import io.kay.ActorSystem;
import io.kay.events.EventId;
import io.kay.events.KaySchedule;
import io.kay.events.runtime.Kind;
import io.kay.events.runtime.Operated;
import io.kay.events.runtime.Operated.Backlog;
import io.kay.events.runtime.Operated.Repair;
import io.kay.fixtures.Slow;
import io.kay.inspect.Inspector;
import io.kay.test.ActorTestKit;

/** A test stands in for other pods by sending their declarations. */
class ScheduleTests {

    private static final String NO_ACTORS = "com.example.schedules";
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    record Run(Instant due, EventId id) {}

    abstract static class Job {
        final List<Run> runs = new CopyOnWriteArrayList<>();
        volatile Predicate<Instant> fails = _ -> false;

        void note(Instant due, EventId id) {
            runs.add(new Run(due, id));
            if (fails.test(due)) {
                throw new IllegalStateException("Down");
            }
        }

        List<Long> minutes() {
            return runs.stream().map(run -> Duration.between(START, run.due()).toMinutes()).toList();
        }
    }

    static class Latest extends Job {
        @KaySchedule(name = "job", cron = "${cron:0 * * * * *}", zone = "${zone:UTC}", attempts = 3, backoff = "100s",
                multiplier = 1)
        void run(Instant due, EventId id) {
            note(due, id);
        }
    }

    static class Each extends Job {
        @KaySchedule(name = "job", cron = "${cron:0 * * * * *}", missed = KaySchedule.Missed.RUN_EACH, attempts = 3,
                backoff = "${backoff:100s}", multiplier = 1)
        void run(EventId id, Instant due) {
            note(due, id);
        }
    }

    private interface Steps {
        void take(Job job, ActorTestKit kit, Operated schedules);
    }

    private static void simulate(Class<? extends Job> type, Steps steps, String... properties) {
        Apps.simulated(NO_ACTORS)
                .withBean(type)
                .withPropertyValues(properties)
                .run(context -> steps.take(context.getBean(type), context.getBean(ActorTestKit.class),
                        Apps.operated(context, Kind.SCHEDULE)));
    }

    private static boolean declare(ActorTestKit kit, String name, String cron, boolean starting) {
        return kit.system()
                .ask(new Schedule.Open(name), new Schedule.Declare(new Times.Text(cron, "UTC"), starting))
                .join();
    }

    @Test
    void eachTimeRunsOnceInItsZoneWithAnIdOfItsOwn() {
        simulate(Latest.class, (job, kit, _) -> {
            kit.advance(ofHours(2).minusSeconds(1));
            assertThat(job.runs).isEmpty();
            kit.advance(ofHours(48).plusSeconds(1));
            assertThat(job.minutes()).containsExactly(2 * 60L, 26 * 60L, 50 * 60L);
            assertThat(job.runs).extracting(Run::id).doesNotHaveDuplicates();
        }, "cron=0 0 3 * * *", "zone=Europe/Berlin");
    }

    @Test
    void aFailingRunKeepsItsIdAndIsFollowedByTheLatestMissedTime() {
        simulate(Latest.class, (job, kit, _) -> {
            job.fails = START.plusSeconds(60)::equals;
            kit.advance(ofMinutes(5));
            assertThat(job.minutes()).containsExactly(1L, 1L, 1L, 4L, 5L);
            assertThat(job.runs.stream().distinct()).hasSize(3);
        });
    }

    @Test
    void eachMissedTimeCanBeMadeUp() {
        simulate(Each.class, (job, kit, _) -> {
            job.fails = START.plusSeconds(60)::equals;
            kit.advance(ofMinutes(5));
            assertThat(job.minutes()).containsExactly(1L, 1L, 1L, 2L, 3L, 4L, 5L);
        });
    }

    @Test
    void anOperatorSeesRetriesAndSkipsRuns() {
        simulate(Each.class, (job, kit, schedules) -> {
            job.fails = _ -> true;
            kit.advance(ofMinutes(4));
            Backlog backlog = schedules.backlogs().getFirst();
            String id = job.runs.getFirst().id().toString();
            assertThat(backlog.waiting()).isEqualTo(4);
            assertThat(backlog.oldest()).contains(START.plusSeconds(60));
            assertThat(backlog.failures()).extracting(Operated.Failure::id).containsExactly(id);

            assertThat(schedules.repair("other", id, Repair.SKIP)).isFalse();
            assertThat(schedules.repair("job", "other", Repair.SKIP)).isFalse();
            assertThat(schedules.repair("job", id, Repair.RETRY)).isTrue();
            kit.advance(ofSeconds(1));
            assertThat(schedules.repair("job", id, Repair.SKIP)).isTrue();
            kit.advance(ofSeconds(1));
            assertThat(schedules.repair("job", "", Repair.SKIP_ALL)).isTrue();
            assertThat(schedules.backlogs().getFirst().waiting()).isZero();
            kit.advance(ofMinutes(1));
            assertThat(job.minutes()).containsExactly(1L, 1L, 2L, 5L);
        }, "backoff=5m");
    }

    @Test
    void timesChangeOnceInARollingUpdateAndBackWhenItIsUndone() {
        String old = "0 0/10 * * * *";
        String changed = "0 5/10 * * * *";
        simulate(Each.class, (job, kit, _) -> {
            kit.advance(ofMinutes(17));
            assertThat(declare(kit, "job", changed, true)).isTrue();
            for (int i = 0; i < 80; i++) {
                assertThat(declare(kit, "job", old, i == 40)).as("an old pod, which restarts once").isFalse();
                kit.advance(Declarations.PERIOD);
                assertThat(declare(kit, "job", changed, false)).isTrue();
            }
            for (int i = 0; i < 8; i++) {
                assertThat(declare(kit, "job", old, false)).isEqualTo(i >= 4);
                kit.advance(Declarations.PERIOD);
            }
            kit.advance(ofMinutes(11));
            assertThat(job.minutes()).containsExactly(10L, 25L, 35L, 40L, 50L);
        }, "cron=" + old);
    }

    @Test
    void aScheduleWithoutItsMethodIsStuckWhileAPodWantsItAndThenEnds() {
        simulate(Each.class, (job, kit, schedules) -> {
            for (int i = 0; i < 60; i++) {
                declare(kit, "added", "0 * * * * *", i == 0);
                kit.advance(Declarations.PERIOD);
            }
            assertThat(schedules.names()).isEmpty();
            assertThat(schedules.backlogs().getFirst().waiting()).isEqualTo(15);
            assertThat(schedules.backlogs().getFirst().failures().getFirst().stuck()).isTrue();
            kit.advance(ofMinutes(1));
            assertThat(schedules.backlogs()).isEmpty();
            kit.advance(ofMinutes(10));
            assertThat(kit.count(Schedule.class)).isZero();
            assertThat(job.runs).isEmpty();
        }, "cron=-");
    }

    @Test
    @Slow
    void aScheduleOfEverySecondRunsOnceForEachAcrossAVersionThatLacksIt(@TempDir Path directory) {
        Each job = new Each();
        ApplicationContextRunner without = Apps.on(directory, NO_ACTORS);
        ApplicationContextRunner with =
                without.withBean(Each.class, () -> job).withPropertyValues("cron=* * * * * *", "backoff=1ms");
        with.run(_ -> await().atMost(ofMinutes(1)).until(() -> !job.runs.isEmpty()));
        without.run(context -> await().atMost(ofMinutes(1)).until(() -> {
            context.getBean(ActorSystem.class)
                    .send(new Schedule.Open("job"), new Schedule.Declare(new Times.Text("* * * * * *", "UTC"), false));
            return Apps.operated(context, Kind.SCHEDULE).backlogs().stream().anyMatch(one -> one.waiting() >= 2);
        }));
        Instant restart = Instant.now();
        with.run(_ -> await().atMost(ofMinutes(1)).until(() -> job.runs.getLast().due().isAfter(restart)));

        for (int i = 0; i < job.runs.size(); i++) {
            assertThat(job.runs.get(i).due()).isEqualTo(job.runs.getFirst().due().plusSeconds(i));
        }
        assertThat(job.runs).hasSizeGreaterThan(3);
    }

    @Test
    void declaringTheSameTimesAndLookingWriteNothing(@TempDir Path directory) {
        Apps.on(directory, NO_ACTORS).withBean(Latest.class).withPropertyValues("cron=0 0 0 29 2 *").run(context -> {
            Runnable declareAndLook = () -> {
                context.getBean(ActorSystem.class)
                        .ask(new Schedule.Open("job"),
                                new Schedule.Declare(new Times.Text("0 0 0 29 2 *", "UTC"), false))
                        .join();
                context.getBeanProvider(Operated.class).forEach(Operated::backlogs);
            };
            declareAndLook.run();
            long before = commits(context);
            for (int i = 0; i < 20; i++) {
                declareAndLook.run();
            }
            assertThat(commits(context)).isEqualTo(before);
        });
    }

    private static long commits(ApplicationContext context) {
        return context.getBean(Inspector.class).commits().orElseThrow().log().commits();
    }
}
