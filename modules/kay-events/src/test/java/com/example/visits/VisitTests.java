package com.example.visits;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.BitSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.kay.KeyAddress;
import io.kay.Message;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.events.KayListener;
import io.kay.events.KayTask;
import io.kay.events.Publishes;
import io.kay.events.Task;
import io.kay.events.TaskFailed;
import io.kay.events.TaskPublisher;
import io.kay.events.TransactionalSender;
import io.kay.events.autoconfigure.KayEventsAutoConfiguration;
import io.kay.events.autoconfigure.KayIntakeAutoConfiguration;
import io.kay.events.autoconfigure.KayListenerAutoConfiguration;
import io.kay.events.task.KayTasksAutoConfiguration;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.fixtures.Slow;
import io.kay.plain.Calls;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.test.ActorTestKit;
import io.kay.value.ConvertedBy;

/** Classes, converted and absent values go from a transaction through a task and its result to a listener. */
@Slow
class VisitTests {

    public static class Guest {
        String name;
        ZonedDateTime arrives = ZonedDateTime.parse("2030-10-27T02:30:00.000000001+01:00[Europe/Rome]");
        BitSet nights = BitSet.valueOf(new long[] {5});
    }

    public interface BitsAsBytes {
        static byte[] toStored(BitSet bits) { return bits.toByteArray(); }

        static BitSet fromStored(byte[] bytes) { return BitSet.valueOf(bytes); }
    }

    @ActorType
    @OnFailure(FailurePolicy.UNDO)
    @ConvertedBy(BitsAsBytes.class)
    @Publishes({Visit.Check.class, Visit.Confirmed.class})
    public static class Visit implements TaskPublisher {

        public record Check(Guest guest) implements Task {}

        public record Checked(Guest guest) implements Message<Visit> {}

        public record Confirmed(Guest guest, Set<Locale> languages, @Nullable String note) {}

        private World world;
        @Key private String number;
        private Set<Locale> languages;
        private @Nullable String note;

        public void book(Guest guest, Set<Locale> spoken, @Nullable String remark) {
            languages.addAll(spoken);
            note = remark;
            world.publish(new Check(guest));
            guest.nights.clear();
        }

        @Receive
        void failed(TaskFailed failed) {}

        @Receive
        void checked(Checked checked) {
            world.publish(new Confirmed(checked.guest, languages, note));
        }
    }

    static class Desk {
        final CompletableFuture<Visit.Confirmed> heard = new CompletableFuture<>();
        final TransactionalSender sender;

        Desk(TransactionalSender sender) { this.sender = sender; }

        @KayTask(name = "check")
        Visit.Checked check(Visit.Check check) { return new Visit.Checked(check.guest); }

        @KayListener("desk")
        void on(Visit.Confirmed confirmed) { heard.complete(confirmed); }
    }

    private static final Visit.Confirmed CONFIRMED = new Visit.Confirmed(new Guest(), Set.of(Locale.UK), null);

    @Test
    void theListenerGetsWhatTheTransactionHasSent(@TempDir Path directory) {
        DataSource database = new DriverManagerDataSource("jdbc:h2:mem:visits;DB_CLOSE_DELAY=-1");
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class, KayEventsAutoConfiguration.class,
                        KayIntakeAutoConfiguration.class, KayListenerAutoConfiguration.class,
                        KayTasksAutoConfiguration.class))
                .withPropertyValues("kay.packages=com.example.visits", "kay.workers=1", "kay.commits.enabled=true",
                        "kay.snapshot.directory=" + directory)
                .withBean(DataSource.class, () -> database)
                .withBean(Desk.class)
                .run(context -> {
                    Desk desk = context.getBean(Desk.class);
                    var book = Calls.message(Visit.class, visit -> visit.book(new Guest(), Set.of(Locale.UK), null));
                    new TransactionTemplate(new JdbcTransactionManager(database))
                            .executeWithoutResult(_ -> desk.sender.send(Calls.birth(Visit.class, "1"), book));

                    assertThat(desk.heard.get(1, TimeUnit.MINUTES)).usingRecursiveComparison().isEqualTo(CONFIRMED);
                });
    }

    @Test
    void theTestKitKeepsAnEventAsItWasPublished() {
        try (ActorTestKit kay = ActorTestKit.of(Visit.class).inOrder()) {
            kay.actors(Visit.class).of("1").book(new Guest(), Set.of(Locale.UK), null);
            kay.send(new KeyAddress<>(Visit.class, "1"),
                    new Visit.Checked(kay.published(Visit.Check.class).getFirst().guest));
            kay.run();

            assertThat(kay.published().getLast()).usingRecursiveComparison().isEqualTo(CONFIRMED);
        }
    }
}
