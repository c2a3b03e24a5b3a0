package com.example.intake;

import static com.example.intake.Ledgers.awaitNumbers;
import static com.example.intake.Ledgers.read;
import static com.example.intake.Ledgers.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

import io.kay.events.runtime.Operated.Repair;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

@Slow
@Promise(page = "docs/into-kay.md", value = "Messages from transactions take effect once")
class PostgresSenderTests extends SenderContract {

    private static final PostgreSQLContainer DATABASE = new PostgreSQLContainer("postgres:17");
    private static final AtomicInteger USERS = new AtomicInteger();

    private final JdbcTemplate admin = new JdbcTemplate(
            new DriverManagerDataSource(DATABASE.getJdbcUrl(), DATABASE.getUsername(), DATABASE.getPassword()));
    private final String user = "shop" + USERS.incrementAndGet();

    @BeforeAll
    static void startDatabase() {
        assumeTrue(DockerClientFactory.instance().isDockerAvailable(), "Needs Docker");
        DATABASE.setPortBindings(List.of("127.0.0.1::5432"));
        DATABASE.start();
    }

    @AfterAll
    static void stopDatabase() {
        DATABASE.stop();
    }

    @Override
    void connect() {
        admin.execute("create user %1$s password 'secret'; create schema %1$s; grant all on schema %1$s to %1$s"
                .formatted(user));
        pool.setJdbcUrl(DATABASE.getJdbcUrl());
        pool.setUsername(user);
        pool.setPassword("secret");
    }

    @Test
    void aUserWithoutRightsIsToldSoAndARowThatCannotBeDeletedIsNotSentAgain() throws IOException {
        admin.execute("revoke create on schema %1$s from %1$s".formatted(user));
        application().run(context -> assertThat(context).getFailure()
                .rootCause()
                .hasMessageContainingAll("kay_outgoing", "permission denied"));

        String guide = Files.readString(Path.of("../../docs/reference/events.md"));
        int start = guide.indexOf("create table kay_outgoing");
        admin.execute(
                "set search_path = %1$s; %2$s; grant select, insert, update on kay_outgoing to %1$s".formatted(user,
                        guide.substring(start, guide.indexOf("```", start))));
        application().run(context -> {
            add(context, "a", upTo(2));
            await().until(() -> backlog(context).failing() == 1);
            assertThat(backlog(context).failures().getFirst().reason()).contains("permission denied");
            assertThat(repair(context, "table", Repair.RETRY)).isTrue();
        });
        application().run(context -> {
            add(context, "a", List.of(3));
            admin.execute("grant delete on %1$s.kay_outgoing to %1$s".formatted(user));
            awaitNumbers(context, "a", upTo(3));
            awaitEmptyTable();
            assertThat(read(context, "a").numbers()).isEqualTo(upTo(3));
            assertThat(backlog(context).failures()).isEmpty();
        });
    }

    @Test
    void insertsAndDeletesWaitForTheDiskAndReachTheTableFromAnotherSchema() {
        admin.execute("alter user " + user + " set synchronous_commit = off");
        application().run(context -> {
            jdbc.execute(
                    """
                            create table seen (what text);
                            create function note() returns trigger language plpgsql as $$ begin
                                insert into %s.seen values (tg_op || ' ' || current_setting('synchronous_commit')); return null; end $$;
                            create constraint trigger note after insert or delete on kay_outgoing initially deferred
                                for each row execute function note()"""
                            .formatted(user));
            transaction.executeWithoutResult(_ -> {
                jdbc.execute("set local search_path = public");
                sender(context).send(new Ledger.Open("a"), new Ledger.Add(1));
            });
            awaitEmptyTable();
            assertThat(jdbc.queryForList("select what from seen", String.class)).containsExactly("INSERT on",
                    "DELETE on");
        });
    }
}
