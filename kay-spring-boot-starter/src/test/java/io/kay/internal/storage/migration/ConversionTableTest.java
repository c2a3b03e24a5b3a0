package io.kay.internal.storage.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.InspectionException;
import io.kay.RefusedException;
import io.kay.SnapshotException;
import io.kay.UnknownMessageException;
import io.kay.engine.Engine;
import io.kay.events.stored.EventJson;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.RefusalCodecs;
import io.kay.internal.dispatch.plain.KeptValues;
import io.kay.internal.link.InconvertibleException;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.InstanceBytes;
import io.kay.internal.row.RowImage;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.form.ValueTypes;
import io.kay.internal.storage.migration.ConversionTable.Change;
import io.kay.message.Block;
import io.kay.query.Query;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.Simulation;
import io.kay.transaction.Transactions;

/**
 * Applies each change of {@code conversions.txt} in each place where kay converts a value. A start would be refused as
 * a whole, so the test calls the converters of rows and messages itself, with one change at a time.
 */
@Slow
@Promise(page = "docs/changing-actors.md#change-the-type-of-a-field",
        value = "A change of a type has one outcome in all places, or a stated reason")
class ConversionTableTest {

    private static final Simulation SIMULATION = Simulation.inOrder();
    private static final EventJson JSON = new EventJson();

    private static ConversionTable table;
    /** The first runs the earlier version and has the only instance. The second runs the later one. */
    private static CrashingDomains domains;
    private static InstanceBytes stored;

    enum Place {
        ROWS(SnapshotException.class), MESSAGES(SnapshotException.class), EVENTS(IllegalArgumentException.class),
        PODS(InconvertibleException.class), QUERIES(InspectionException.class), ANSWERS(RefusedException.class),
        ARGUMENTS(IllegalArgumentException.class);

        private final Class<? extends RuntimeException> refusal;

        Place(Class<? extends RuntimeException> refusal) {
            this.refusal = refusal;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @BeforeAll
    static void startBothVersions(@TempDir Path classes) throws Exception {
        table = new ConversionTable(classes);
        Iterator<Class<?>> builds = List.of(table.shelfBefore, table.shelfAfter, table.shelfAfter).iterator();
        domains = new CrashingDomains(SIMULATION, 2, builder -> builder.actorType(builds.next())
                .partitions(1)
                .chunkBytes(64 << 10)
                .transactionRequestIds()
                .failurePolicy(FailurePolicy.UNDO));
        domains.all().getLast().crash();
        domains.all().getLast().resumeWithOwnBuild(1);
        InstanceStore store = domains.all()
                .getFirst()
                .partitions()
                .all()
                .stream()
                .filter(partition -> partition.type().type() == table.shelfBefore)
                .findFirst()
                .orElseThrow()
                .store();
        for (int key = 0; key < 20 && store.count() == 0; key++) {
            try {
                table.shelfBefore.getMethod("fillBefore").invoke(engine(0).actors(table.shelfBefore).of(key));
            } catch (InvocationTargetException e) { // the key belongs to the other domain
                assertThat(e).hasCauseInstanceOf(UnknownMessageException.class);
            }
        }
        assertThat(store.count()).isOne();
        stored = InstanceConversion.instance(store, 0);
    }

    @AfterAll
    static void stop() throws IOException {
        domains.close();
    }

    @ParameterizedTest
    @EnumSource
    void eachChangeHasTheOutcomeOfTheTable(Place place) throws Exception {
        List<String> differences = new ArrayList<>();
        for (Change change : table.changes) {
            String expected = show(table.expected(change, place.word()));
            try {
                String actual = show(convert(place, table.value(change), table.after(change)));
                if (!actual.equals(expected)) {
                    differences.add(change + " gives " + actual + ", not " + expected);
                }
            } catch (RuntimeException e) {
                Throwable thrown = e instanceof CompletionException ? e.getCause() : e;
                if (!place.refusal.isInstance(thrown) || !expected.equals(ConversionTable.REFUSED)) {
                    differences.add(change + " throws " + thrown);
                }
            }
        }
        assertThat(String.join("\n", differences)).isEmpty();
    }

    @Test
    void eachDifferenceIsOneAndNamesAPlace() {
        assertThat(table.changes).allSatisfy(change -> {
            assertThat(change.outcomes().keySet()).isSubsetOf(Stream.of(Place.values()).map(Place::word).toList());
            assertThat(change.outcomes().values()).doesNotContain(change.outcome());
        });
    }

    /** Classes have no {@code equals}, and the order of a set or map does not matter. */
    private static String show(Object outcome) {
        return outcome instanceof Record ? KeptValues.ofContent(List.of(outcome)) : outcome.toString();
    }

    private static Object convert(Place place, Object value, Class<? extends Record> after) {
        MessageCodec<Object> writer = RefusalCodecs.of(value.getClass());
        MessageCodec<Object> reader = RefusalCodecs.of(after);
        byte[] bytes = new byte[writer.bound(value)];
        bytes = Arrays.copyOf(bytes, writer.write(value, EncodedMessage.open(bytes), 0));
        TakenFields.Part fields = fields(table.shelfBefore, value.getClass());
        return switch (place) {
            case ROWS -> asRow(fields, after);
            case MESSAGES -> reader.read(
                    new Block(new SchemaMigration(writer.schema(), reader.declaredSchema(), Backfills.of(after))
                            .convert(MemorySegment.ofArray(bytes), 1000)
                            .bytes()),
                    0);
            case EVENTS -> {
                JSON.register(after);
                yield JSON.read(after.getName(), JSON.write(value));
            }
            case PODS -> reader.read(
                    EncodedMessage.open(VersionRules.ofCall(Signature.of(writer), Signature.of(reader)).convert(bytes)),
                    0);
            case QUERIES -> await(Query.from(engine(1).actors(table.shelfAfter)).list(after)).getFirst();
            case ANSWERS -> asKeptAnswer(value.getClass(), value, after);
            case ARGUMENTS -> Objects.requireNonNull(FormerValues.of("it", ValueTypes.of(after), fields.read(stored)));
        };
    }

    private static Object asRow(TakenFields.Part from, Class<?> after) {
        StateLayout to = fields(table.shelfAfter, after).layout();
        LayoutMigration migration = new LayoutMigration("Shelf", from.layout(), to, Backfills.of(table.shelfAfter));
        if (!migration.refusal().isEmpty()) {
            throw new SnapshotException(migration.refusal());
        }
        RowImage row = migration.convert(1, from.image(stored));
        return Objects.requireNonNull(FormerValues.of("it", ValueTypes.of(after),
                new InstanceBytes(to, row.row(), row.contents().stream().map(MemorySegment::ofArray).toList()).read()));
    }

    private static <T> Object asKeptAnswer(Class<T> before, Object value, Class<?> after) {
        Transactions.Request request = engine(0).transactions().request("change", after.getName());
        var _ = request.get(before, () -> before.cast(value));
        return request.get(after, () -> {
            throw new AssertionError("A repetition has run");
        });
    }

    private static TakenFields.Part fields(Class<?> actor, Class<?> record) {
        return TakenFields.Part.of(layout(actor),
                Stream.of(record.getRecordComponents()).map(RecordComponent::getName).toList());
    }

    private static StateLayout layout(Class<?> actor) {
        return ActorTypeDefinitions.of(actor).layout();
    }

    private static Engine engine(int domain) {
        return domains.all().get(domain).engine();
    }

    private static <T> T await(CompletableFuture<T> result) {
        while (!result.isDone()) {
            assertThat(SIMULATION.step() || SIMULATION.moveToTimer(Long.MAX_VALUE)).isTrue();
        }
        return result.join();
    }
}
