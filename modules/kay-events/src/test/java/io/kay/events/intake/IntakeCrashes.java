package io.kay.events.intake;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import com.example.intake.Ledger;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.util.unit.DataSize;

import io.kay.ActorSystemStoppedException;
import io.kay.engine.Engine;
import io.kay.events.inbound.Inboxes;
import io.kay.events.inbound.StoredMessages;
import io.kay.events.runtime.EventsRuntime;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.test.ActorTestKit;

/**
 * The intake and its table under seeded crashes, while transactions commit out of order and a former owner repeats old
 * pulls. {@link IntakeCrashTests} loads it again with the faults at its end.
 */
public final class IntakeCrashes implements IntConsumer {

    private static final String NAME = "shop";
    private static final int ROUNDS = 2;
    private static final AtomicLong highest = new AtomicLong();

    public IntakeCrashes() {}

    @Override
    public void accept(int seeds) {
        AtomicReference<ActorTestKit> current = new AtomicReference<>();
        Supplier<Engine> system = () -> (Engine) current.get().system();
        var context = application();
        EventsRuntime runtime = new EventsRuntime(context);
        runtime.afterSingletonsInstantiated();
        runtime.onApplicationEvent(new ContextRefreshedEvent(context));
        StoredMessages messages = new StoredMessages(runtime.json(), system);
        messages.know(List.of(ActorTypeDefinitions.of(Ledger.class)));
        var database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        TableSource table =
                new TableSource(() -> database, messages, runtime, new Inboxes(system, DataSize.ofMegabytes(1), null));
        table.table().createIfMissing();
        List<Runnable> formerOwner = new ArrayList<>();
        Source source = (name, ids, tokens, read) -> {
            formerOwner.add(() -> table.pull(name, ids, tokens, read));
            return table.pull(name, ids, tokens, read);
        };

        ActorTestKit.of(Intake.class, Ledger.class)
                .dependency(Source.class, source)
                .dependency(StoredMessages.class, messages)
                .dependency(Duration.class, Duration.ZERO)
                .commits()
                .seeds(seeds, kay -> {
                    current.set(kay);
                    formerOwner.clear();
                    kay.faults().crash(0.05);
                    for (int round = 0; round < ROUNDS; round++) {
                        try (Connection slow = database.getConnection()) {
                            slow.setAutoCommit(false);
                            insert(new OutgoingTable(new SingleConnectionDataSource(slow, true)), messages,
                                    2 * round + 1);
                            insert(table.table(), messages, 2 * round);
                            settle(kay);
                            slow.commit();
                        }
                        formerOwner.get(formerOwner.size() / 2).run();
                    }
                    settle(kay);
                    kay.faults().crash(0);

                    assertThat(kay.ask(new Ledger.Open("a"), new Ledger.Read()).numbers()).as("each message once")
                            .isEqualTo(IntStream.range(0, 2 * ROUNDS).boxed().toList());
                    assertThat(table.table().hasReady(NAME)).isFalse();
                });
    }

    private static GenericApplicationContext application() {
        GenericApplicationContext context = new GenericApplicationContext();
        context.refresh();
        return context;
    }

    private static void insert(OutgoingTable table, StoredMessages messages, int number) {
        table.insert(NAME, messages.write(new Ledger.Open("a"), new Ledger.Add(number)));
    }

    /** Wakes the intake as a pod would, and lets it finish. */
    private static void settle(ActorTestKit kay) {
        while (true) {
            try {
                kay.send(new Intake.Open(NAME), new Intake.Wake());
                break;
            } catch (ActorSystemStoppedException _) {
                // A crash has come between.
            }
        }
        for (int i = 0; i < 4; i++) {
            kay.run();
            kay.advance(Duration.ofSeconds(1));
        }
        kay.run();
    }

    /** A fault: the intake takes it for granted that an interrupted pull has deleted its rows. */
    public static void forgetTokens(Intake intake, Duration delay) {
        intake.sentIds().clear();
        intake.sentTokens().clear();
        intake.busy(false);
        intake.woken(true);
        intake.pause().after(delay);
    }

    /** With {@link #aboveHighest}, a fault: only rows above the highest one that was sent are read. */
    public static void rememberHighest(OutgoingTable table, List<Long> ids, List<Long> tokens) {
        ids.forEach(id -> highest.accumulateAndGet(id, Math::max));
        table.delete(ids, tokens);
    }

    public static OutgoingTable.Batch aboveHighest(OutgoingTable table, String name, int most) {
        return new OutgoingTable.Batch(
                table.ready(name, most).rows().stream().filter(row -> row.id() > highest.get()).toList(),
                false);
    }
}
