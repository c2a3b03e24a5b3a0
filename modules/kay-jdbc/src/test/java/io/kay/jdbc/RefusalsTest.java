package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.sql.DataSource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

import io.kay.Id;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;
import io.kay.remote.ClaimedDomain;

/** Each refusal names the way out and changes no row. */
@Slow
class RefusalsTest extends StoreFixture {

    private DataSource newRole() {
        sql("create role " + schema + " login password 'test'");
        PGSimpleDataSource source = Postgres.source(Postgres.port());
        source.setUser(schema);
        return source;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"',
            textBlock = """
                    update kay_store set version = 2                         | has version 2 of kay's tables, but this kay needs version 1. Run the newer
                    delete from kay_store                                    | has version 0
                    drop table kay_piece                                     | lacks the tables [kay_piece]
                    update kay_store set application = 'bank'                | application [bank], but this is [shop]. Give each
                    update kay_store set domains = 8                         | Set kay.cluster.enabled=true and kay.cluster.domains=8
                    update kay_piece set body = substr(body, 2)              | in kay_piece is damaged. Restore
                    delete from kay_piece                                    | in kay_piece is missing
                    update kay_log set body = substr(body, 2) where seq = 2  | Row 2 of domain 0 in kay_log is damaged
                    delete from kay_log where seq = 2                        | Row 2 of domain 0 in kay_log is missing
                    delete from kay_log                                      | in kay_log is missing
                    update kay_snapshot set files = substr(files, 2)         | in kay_snapshot is damaged
                    delete from kay_snapshot                                 | continues a snapshot that is missing
                    update kay_file set body = ''                            | in kay_file is damaged
                    """)
    void tablesThatAreForeignOrDamagedAreRefused(String change, String refusal) {
        try (JdbcStore store = store()) {
            Engine system = start(store);
            Id<Tally> id = fill(system, 1).getFirst();
            add(system, id, 1);
            add(system, id, 1);
        }
        sql(change);

        assertRefused(() -> start(store()), refusal);
    }

    @Test
    void theScriptAndTheGrantsThatRefusalsNameAreEnough() throws IOException {
        DataSource role = newRole();
        assertRefused(() -> store(role, settings()), "may not create kay's tables", "grant usage, create");
        assertRefused(() -> store(database, settings().initializeSchema(false)), "has no tables", Schema.SCRIPT);
        assertThat(count("pg_namespace where nspname = '" + schema + "'")).isZero();
        sql("create schema " + schema);
        sql(Files.readString(Path.of("src/main/resources", Schema.SCRIPT)));
        sql("grant select, insert, update on kay_log to " + schema);

        for (String right : List.of("grant usage on schema", "grant delete on \"" + schema + "\".kay_log")) {
            assertRefused(() -> store(role, settings()), right);
            sql(catchThrowable(() -> store(role, settings())).getMessage().replaceFirst(".*Run: ", ""));
        }

        Engine system = start(store(role, settings().initializeSchema(false)));
        fill(system, 3);
        assertThat(system.snapshot().join().instances()).isEqualTo(3);
    }

    @Test
    void asynchronousCommitsAreRefused() {
        database.setOptions("-c synchronous_commit=off");

        assertRefused(this::store, "synchronous_commit=off", "alter role test set synchronous_commit = on");
    }

    @Test
    void anAbsentDatabaseIsRefused() throws IOException {
        DatabaseProxy network = closing(new DatabaseProxy());
        network.cut();

        assertRefused(() -> store(network.source(), settings().timeout(AT_ONCE)), "Check the database");
    }

    @Test
    void theFirstClaimFixesTheApplicationAndItsNumberOfDomains() {
        JdbcStore otherNumber = store(database, settings().domains(4));
        JdbcStore otherName = store(database, JdbcStoreSettings.of("bank").schema(schema).cache(temp).domains(8));
        store(database, settings().domains(8)).claim(0, 1);

        assertRefused(() -> store(database, settings().domains(4)), "is 4. Set kay.cluster.domains=8");
        assertRefused(() -> otherNumber.claim(1, 1), "is 4. Set kay.cluster.domains=8");
        assertRefused(() -> otherName.claim(1, 1), "kay.store.application=shop");
    }

    @Test
    void aClaimWithAnOlderGrantIsRefused() {
        JdbcStore store = store(database, settings().domains(1));
        store.claim(0, 7);
        ClaimedDomain again = store.claim(0, 7);

        assertRefused(() -> store.claim(0, 6), "with grant 6", "owner with grant 7");
        again.confirm();
    }

    @Test
    void aBuildThatCannotRunTheDomainLeavesItToItsOwner() {
        Engine owner = start(store());
        Id<Tally> id = fill(owner, 1).getFirst();
        owner.snapshot().join();

        assertRefused(() -> new ActorSystemBuilder().commits(true).store(store()).build(), "Tally");
        assertRefused(() -> tallies().domain(3).commits(true).store(store()).build(), "Set kay.domain=0");
        assertThatThrownBy(() -> tallies().store(store()).build()).hasMessageContaining("kay.commits.enabled=true");
        assertThat(tallies().commits(true).store(store()).dryRun()).doesNotContain("There is no snapshot");

        assertThat(add(owner, id, 1)).isEqualTo(2);
    }

    @Test
    void podsThatStartTogetherCreateTheTablesOnce() {
        Stream.generate(() -> CompletableFuture.supplyAsync(this::store, Thread::startVirtualThread))
                .limit(4)
                .toList()
                .forEach(CompletableFuture::join);

        assertThat(contents()).containsOnlyKeys(Schema.TABLES);
        assertThat(count("kay_store")).isOne();
    }
}
