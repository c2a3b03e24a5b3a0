package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.postgresql.ds.PGSimpleDataSource;
import org.testcontainers.junit.jupiter.Testcontainers;

import io.kay.Id;
import io.kay.KayException;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;

/** Gives a test its schema, and closes what it opens. Each store stands for a pod with an empty disk. */
@Testcontainers(disabledWithoutDocker = true)
abstract class StoreFixture {

    static final Duration LONG = Duration.ofMinutes(1);
    /** A store with this timeout gives up at the first failure. */
    static final Duration AT_ONCE = Duration.ofNanos(1);

    final String schema = Postgres.newName();
    final PGSimpleDataSource database = Postgres.source(Postgres.port());
    @TempDir Path temp;
    private final List<AutoCloseable> opened = new ArrayList<>();
    private Connection admin;

    @BeforeEach
    void connect() throws SQLException {
        admin = closing(database.getConnection());
        sql("set search_path = " + schema);
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable one : opened.reversed()) {
            one.close();
        }
    }

    synchronized <T extends AutoCloseable> T closing(T one) {
        opened.add(one);
        return one;
    }

    JdbcStoreSettings settings() {
        return JdbcStoreSettings.of("shop").schema(schema).cache(temp.resolve(Postgres.newName())).timeout(LONG);
    }

    JdbcStore store() {
        return store(database, settings());
    }

    JdbcStore store(DataSource source, JdbcStoreSettings settings) {
        return closing(JdbcStore.open(source, settings));
    }

    JdbcStore storeWithoutLease() {
        return storeWithoutLease(database, settings());
    }

    JdbcStore storeWithoutLease(DataSource source, JdbcStoreSettings settings) {
        return closing(JdbcStore.openWithoutLease(source, settings));
    }

    static ActorSystemBuilder tallies() {
        return new ActorSystemBuilder().actorType(Tally.class)
                .workers(1)
                .chunkBytes(16 << 10)
                .askTimeout(LONG)
                .inboxWait(LONG);
    }

    Engine start(JdbcStore store) {
        return closing(tallies().commits(true).store(store).start());
    }

    /** Instances with the sums 1 to {@code count}. */
    static List<Id<Tally>> fill(Engine system, int count) {
        List<Id<Tally>> ids = new ArrayList<>();
        system.together(() -> IntStream.rangeClosed(1, count).forEach(i -> ids.add(system.spawn(new Tally.Begin(i)))));
        assertThat(read(system, ids.getLast())).isEqualTo(count);
        return ids;
    }

    static long add(Engine system, Id<Tally> id, long amount) {
        return system.ask(id, new Tally.Add(amount)).join();
    }

    static long read(Engine system, Id<Tally> id) {
        return system.ask(id, new Tally.Read()).join();
    }

    static long total(Engine system) {
        return system.collect(system.all(Tally.class), new Tally.Read(), Collectors.summingLong(sum -> sum)).join();
    }

    static Throwable failure(Engine system) {
        return system.snapshots().orElseThrow().commits().orElseThrow().problem();
    }

    /** The first column of each row. */
    List<String> sql(String text) {
        try (Statement statement = admin.createStatement()) {
            List<String> rows = new ArrayList<>();
            if (statement.execute(text)) {
                for (ResultSet result = statement.getResultSet(); result.next();) {
                    rows.add(result.getString(1));
                }
            }
            return rows;
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    long count(String from) {
        return Long.parseLong(sql("select count(*) from " + from).getFirst());
    }

    /** The version of each row in the schema. */
    Map<String, List<String>> contents() {
        return sql("select tablename from pg_tables where schemaname = '" + schema + "'").stream()
                .collect(Collectors.toMap(table -> table,
                        table -> sql("select ctid || ' ' || xmin from " + table + " order by 1")));
    }

    void assertRefused(Runnable attempt, String... texts) {
        var before = contents();
        assertThatThrownBy(attempt::run).isInstanceOf(KayException.class).hasMessageContainingAll(texts);
        assertThat(contents()).isEqualTo(before);
    }

    static List<Path> files(Path tree) throws IOException {
        try (Stream<Path> all = Files.walk(tree)) {
            return all.filter(file -> Files.isRegularFile(file) && !file.endsWith("lock")).toList();
        }
    }

    /** Waits for the mark of a loss, and deletes it as an operator does. */
    void acceptLoss(DataSource server) {
        await().until(() -> {
            try (Connection operator = server.getConnection(); Statement statement = operator.createStatement()) {
                return statement.executeUpdate("delete from " + schema + ".kay_entry where token = 2") == 1;
            }
        });
    }
}
