package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.hidden.Hidden;
import io.kay.internal.storage.copy.DirectorySource;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.jdbc.tables.Tables;

/** A role without special rights writes the tables. They begin with ann=5 and bob=7, and then Ann gets one more. */
@Slow
@SuppressWarnings("UnusedVariable") // the tables read the fields
@Promise(page = "docs/tables.md", value = "The tables keep what their owners have set")
class OwnedTablesTest extends StoreFixture {

    private static final String ROWS = "select string_agg(holder || '=' || cents, ' ' order by holder) from purse";

    private final PGSimpleDataSource loader = Postgres.source(Postgres.port());
    private Engine system;

    @ActorType
    public static class Purse {

        @Key private String holder;
        private int cents;
        private String phone = "";

        public void add(int amount) {
            cents += amount;
        }
    }

    @ActorType(name = "Purse")
    public static class NextPurse {

        @Key private String holder;
        private long cents;
        @Hidden private String phone = "";
        private int points;

        public void add(int amount) {
            cents += amount;
        }
    }

    @ActorType
    public static class Voucher {

        @Key private String code;

        public void issue() {}
    }

    @BeforeEach
    void writeOnce() {
        sql("create role # login password 'test'; create schema # authorization #");
        loader.setUser(schema);
        loader.setCurrentSchema(schema);
        system = closing(builder().commits(true).snapshots(SnapshotSettings.in(temp.resolve("data"))).start());
        add("ann", 5);
        add("bob", 7);
        write();
        add("ann", 1);
    }

    /** The sign # stands for the name of the schema, which is also that of the loader. */
    @Override
    List<String> sql(String text) {
        return super.sql(text.replace("#", schema));
    }

    private static ActorSystemBuilder builder() {
        return tallies().actorType(Purse.class);
    }

    private void add(String holder, int cents) {
        system.actors(Purse.class).of(holder).add(cents);
    }

    private StateCopy copy() {
        return StateCopy.of(new DirectorySource(temp.resolve("data")), temp);
    }

    private void write() {
        try (StateCopy copy = copy()) {
            Tables.write(copy, OwnedTablesTest::builder, loader, schema, "shop");
        }
    }

    @Test
    void noTimeoutOfTheRoleEndsARun() {
        sql("create function #.slow() returns trigger language plpgsql"
                + " as 'begin perform pg_sleep(1.5); return null; end'");
        sql("create trigger slow after update on #.purse for each row execute function #.slow()");
        sql("alter role # set transaction_timeout = '1s'; alter role # set statement_timeout = '1s'");

        write();

        assertThat(sql(ROWS)).containsExactly("ann=6 bob=7");
    }

    private void writeNextVersion() {
        system.close();
        try (StateCopy copy = copy()) {
            Tables.write(copy, () -> tallies().actorType(NextPurse.class), loader, schema, "shop");
        }
    }

    private static String first(Statement reader, String query) throws SQLException {
        ResultSet row = reader.executeQuery(query);
        row.next();
        return row.getString(1);
    }

    @Test
    void forcedPoliciesGrantsCommentsIndexesAndViewsOutliveChangedFields() {
        sql("""
                create role #_reader; grant usage on schema # to #_reader;
                grant select (holder, cents) on purse to #_reader;
                alter table purse enable row level security, force row level security, add note text;
                alter table kay_tables enable row level security, force row level security;
                create policy own on purse for select to #_reader using (holder = 'ann');
                comment on table purse is 'Money'; comment on column purse.cents is 'Euro';
                create index rich on purse (cents); create view holders as select holder from purse;
                update purse set note = holder""");
        write();
        add("ann", 1);
        writeNextVersion();

        assertThat(sql("select to_jsonb(p) - 'instance_id' from purse p natural join holders where holder = 'ann'"))
                .containsExactly("{\"note\": \"ann\", \"cents\": 7, \"holder\": \"ann\", \"points\": 0}");
        assertThat(sql("""
                select concat_ws(' ', obj_description(oid), col_description(oid, 3), relforcerowsecurity,
                    to_regclass('rich')) from pg_class where oid = 'purse'::regclass"""))
                .containsExactly("Money Euro t rich");
        sql("set role #_reader");
        assertThat(sql(ROWS)).containsExactly("ann=7");
    }

    @Test
    void aTableOfAnotherOwnerIsRefilledUnlessItsPoliciesHideRows() {
        sql("alter table purse owner to test; grant select, insert, update, delete on purse to #");
        write();
        assertThat(sql(ROWS)).containsExactly("ann=6 bob=7");

        sql("alter table purse enable row level security");
        assertRefused(this::write, "purse", "BYPASSRLS");
    }

    @Test
    void triggersAndForeignKeysSeeOnlyRealChanges() {
        sql("""
                set role #; insert into purse values ('0', 'dead', 1, ''); create unique index on purse (cents);
                create table remark (holder text references purse on delete cascade);
                insert into remark select holder from purse;
                create table seen (what text);
                create function tell() returns trigger language plpgsql as
                    $$ begin insert into seen values (tg_op || coalesce(new.holder, old.holder)); return null; end $$;
                create trigger tell after insert or update or delete on purse for each row execute function tell()""");
        add("eve", 1);
        write();

        assertThat(sql("table seen")).containsExactlyInAnyOrder("DELETEdead", "UPDATEann", "INSERTeve");
        assertThat(sql("table remark")).containsExactlyInAnyOrder("ann", "bob");

        sql("create trigger swallow before update on purse for each row execute function tell()");
        add("eve", 1);
        assertRefused(this::write, "would differ", "trigger swallow");
    }

    @Test
    void whatCannotBeKeptIsNamedAndNothingChanges() {
        for (String line : """
                create index mine on purse (phone) | mine | drop index mine
                create materialized view mine as select phone from purse | mine | drop materialized view mine
                create view mine as select cents from purse | mine | drop view mine
                create policy mine on purse using (phone = '') | mine | drop policy mine on purse
                create table mine (holder text references purse) | mine_holder_fkey | drop table mine
                alter table purse add points int default 1 | overwrite | alter table purse drop points
                alter table purse rename phone to mine | mine | alter table purse rename mine to phone
                alter table tally alter sum type real | real | alter table tally alter sum type bigint
                """.lines().toList()) {
            String[] parts = line.split(" \\| ", -1);
            sql(parts[0]);
            assertRefused(this::writeNextVersion, parts[1]);
            sql(parts[2]);
        }
        sql("alter table purse add constraint odd check (cents % 2 = 1)");
        assertThatThrownBy(this::write).hasMessageContaining("odd").hasMessageNotContaining(", ann,").hasNoCause();
    }

    @Test
    void theTableOfATypeThatIsGoneIsDroppedOnlyIfNothingIsLost() {
        try (StateCopy copy = copy()) {
            Tables.write(copy, () -> builder().actorType(Voucher.class), loader, schema, "shop");
        }
        sql("alter table voucher add note text; create index mine on voucher (note)");
        assertRefused(this::write, "voucher", "mine", "note");

        sql("alter table voucher drop note; alter table purse rename to december");
        write();
        assertThat(contents()).containsOnlyKeys("december", "purse", "tally", "kay_message", "kay_tables");
    }

    @Test
    void aReportKeepsItsRowsWhileAColumnChangesItsType() throws SQLException {
        Statement reading = closing(loader.getConnection()).createStatement();
        Statement begun = closing(loader.getConnection()).createStatement();
        reading.execute("begin isolation level repeatable read; table tally");
        begun.execute("begin isolation level repeatable read; select 1");

        CompletableFuture<?> run = CompletableFuture.runAsync(this::writeNextVersion);
        await().until(() -> count("pg_locks where not granted and relation = 'tally'::regclass") > 0);
        assertThat(first(reading, ROWS)).isEqualTo("ann=5 bob=7");
        assertThatThrownBy(this::write).hasMessageContaining("Another run");
        reading.execute("commit");
        run.join();

        assertThat(first(begun, ROWS)).isEqualTo("ann=5 bob=7");
        assertThat(sql(ROWS + " where pg_typeof(cents) = 'bigint'::regtype")).containsExactly("ann=6 bob=7");
    }

    @Test
    void aSubscriberFollowsAlsoThroughChangedFields() throws SQLException {
        sql("create publication # for tables in schema #; alter table kay_tables replica identity default");
        sql("create database #");
        sql("select pg_create_logical_replication_slot('#', 'pgoutput')");
        PGSimpleDataSource other = Postgres.source(Postgres.port());
        other.setDatabaseName(schema);
        Statement warehouse = closing(other.getConnection()).createStatement();
        warehouse.execute("create schema " + schema + "; set search_path = " + schema);
        for (String table : sql("""
                select format('create table %I (%s); alter table %1$I replica identity full', table_name,
                    string_agg(column_name || ' ' || data_type, ','))
                from information_schema.columns where table_schema = '#' group by table_name""")) {
            warehouse.execute(table);
        }
        warehouse.execute("alter table purse add primary key (holder), replica identity default");
        warehouse.execute(sql("""
                select format('create subscription # connection %L publication # with (create_slot = false)',
                    'host=127.0.0.1 dbname=test user=test password=test port=' || current_setting('port'))""")
                .getFirst());
        closing(() -> warehouse.execute("drop subscription " + schema));
        await().atMost(LONG)
                .until(() -> first(warehouse, "select every(srsubstate in ('s', 'r')) from pg_subscription_rel")
                        .equals("t"));

        write();
        await().until(() -> first(warehouse, ROWS).equals("ann=6 bob=7"));

        add("eve", 1);
        String alter = assertThatThrownBy(this::writeNextVersion).hasMessageContaining("publication " + schema)
                .actual()
                .getMessage()
                .replaceFirst(".*subscriber: ", "");
        sql(alter);
        warehouse.execute(alter);
        writeNextVersion();
        await().until(() -> "ann=6 bob=7 eve=1".equals(first(warehouse, ROWS + " where points = 0")));
        String runs = "select array_agg(read_at) from kay_tables";
        assertThat(sql(runs)).containsExactly(first(warehouse, runs));
    }

    @Test
    void tablesOfElmAreAdoptedOnceTheirUnknownColumnsAreExplained() {
        sql("alter table kay_tables drop stored_at, drop application, drop layout; alter table purse add note text");
        assertRefused(this::write, "note", "Not from kay");

        sql("comment on column purse.note is 'Not from kay'");
        write();
        assertThat(sql(ROWS + " where note is null")).containsExactly("ann=6 bob=7");
        try (StateCopy copy = copy()) {
            assertRefused(() -> Tables.write(copy, OwnedTablesTest::builder, loader, schema, "bank"), "exists");
        }
    }

    @Test
    void theAgeIsThatOfTheLastCommitOrSnapshot() {
        assertAge(system, new DirectorySource(temp.resolve("data")));
        assertAge(closing(builder().commits(true).store(store()).start()), new DatabaseSource(database, settings()));
    }

    private void assertAge(Engine owner, StateCopy.Source source) {
        Instant snapshot = owner.snapshot().join().time();
        assertThat(storedAt(source)).isBetween(snapshot.minusSeconds(1), Instant.now());
        owner.actors(Purse.class).of("ann").add(1);
        Instant first = storedAt(source);
        Instant before = Instant.now();
        owner.actors(Purse.class).of("ann").add(1);
        Duration precision = Duration.ofSeconds(1);

        assertThat(storedAt(source)).isAfter(first).isBetween(before.minus(precision), Instant.now().plus(precision));
        owner.close();
        assertThat(storedAt(source)).isEqualTo(storedAt(source));
    }

    private Instant storedAt(StateCopy.Source source) {
        try (StateCopy copy = StateCopy.of(source, temp)) {
            Tables.write(copy, OwnedTablesTest::builder, loader, schema, "shop");
        }
        return Instant.parse(sql("select to_json(stored_at) from kay_tables").getFirst().replace("\"", ""));
    }
}
