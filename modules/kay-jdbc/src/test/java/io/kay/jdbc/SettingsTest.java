package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.sql.DataSource;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

import io.kay.Id;
import io.kay.engine.Engine;
import io.kay.fixtures.Slow;

/** kay works with each setting of PostgreSQL and of its driver, or refuses the start. */
@Slow
class SettingsTest extends RoleFixture {

    /** Name, an awkward value, and what kay's transactions have instead, if anything. */
    static final List<Setting> TRIED = """
            application_name                    | other              | kay:probe
            bytea_output                        | escape             | hex
            client_min_messages                 | error              | warning
            default_transaction_isolation       | serializable       | read committed
            enable_indexscan                    | off                | on
            enable_seqscan                      | on                 | off
            exit_on_error                       | on                 | off
            idle_in_transaction_session_timeout | 9s                 | 1min
            idle_session_timeout                | 9s                 | 0
            jit                                 | on                 | off
            lock_timeout                        | 1h                 | 1s
            plan_cache_mode                     | force_custom_plan  | force_generic_plan
            row_security                        | on                 | off
            search_path                         | pg_temp            | pg_catalog, pg_temp
            statement_timeout                   | 9s                 | 0
            synchronous_commit                  | local              | on
            transaction_timeout                 | 9s                 | 0
            work_mem                            | 64kB               | 1GB
            DateStyle                           | German
            IntervalStyle                       | sql_standard
            TimeZone                            | Pacific/Kiritimati
            array_nulls                         | off
            backslash_quote                     | off
            client_connection_check_interval    | 10ms
            client_encoding                     | LATIN1
            constraint_exclusion                | on
            default_toast_compression           | pglz
            default_transaction_deferrable      | on
            enable_bitmapscan                   | off
            enable_hashjoin                     | off
            enable_indexonlyscan                | off
            enable_mergejoin                    | off
            enable_nestloop                     | off
            enable_sort                         | off
            escape_string_warning               | on
            extra_float_digits                  | -15
            from_collapse_limit                 | 1
            join_collapse_limit                 | 1
            quote_all_identifiers               | on
            restrict_nonsystem_relation_kind    | view
            session_replication_role            | replica
            standard_conforming_strings         | off
            stats_fetch_consistency             | snapshot
            temp_file_limit                     | 0
            timezone_abbreviations              | India
            track_activities                    | off
            track_counts                        | off
            transform_null_equals               | on
            """.lines().map(Setting::parse).toList();

    /** The settings of a session that need no try, under their reasons. */
    private static final String JUDGED = """
            # Refused, or set by each transaction; other tests here show it.
            default_transaction_read_only transaction_read_only transaction_isolation transaction_deferrable
            # They apply when kay creates its tables, which are checked then.
            default_table_access_method default_tablespace event_triggers
            # They choose among plans with the same result.
            cpu_index_tuple_cost cpu_operator_cost cpu_tuple_cost cursor_tuple_fraction debug_parallel_query
            default_statistics_target effective_cache_size enable_async_append enable_gathermerge
            enable_group_by_reordering enable_hashagg enable_incremental_sort enable_material enable_memoize
            enable_parallel_append enable_parallel_hash enable_partition_pruning enable_partitionwise_aggregate
            enable_partitionwise_join enable_presorted_aggregate enable_tidscan geqo geqo_effort geqo_generations
            geqo_pool_size geqo_seed geqo_selection_bias geqo_threshold jit_above_cost jit_expressions
            jit_inline_above_cost jit_optimize_above_cost jit_tuple_deforming max_parallel_workers
            max_parallel_workers_per_gather min_parallel_index_scan_size min_parallel_table_scan_size
            parallel_leader_participation parallel_setup_cost parallel_tuple_cost random_page_cost
            force_parallel_mode recursive_worktable_factor seq_page_cost synchronize_seqscans
            # They change only the speed.
            backend_flush_after commit_delay commit_siblings deadlock_timeout debug_discard_caches
            effective_io_concurrency hash_mem_multiplier ignore_system_indexes io_combine_limit post_auth_delay
            wal_compression wal_consistency_checking wal_init_zero wal_recycle wal_skip_threshold
            # The server's log and statistics. kay tells errors by their codes, in any language.
            backtrace_functions compute_query_id debug_pretty_print debug_print_parse debug_print_plan
            debug_print_rewritten jit_debugging_support jit_dump_bitcode jit_profiling_support lc_messages
            log_connections log_disconnections log_duration log_error_verbosity log_executor_stats log_lock_waits
            log_min_duration_sample log_min_duration_statement log_min_error_statement log_min_messages
            log_parameter_max_length log_parameter_max_length_on_error log_parser_stats log_planner_stats
            log_replication_commands log_statement log_statement_sample_rate log_statement_stats log_temp_files
            log_transaction_sample_rate trace_notify trace_sort track_functions track_io_timing track_wal_io_timing
            update_process_title
            # At worst they end a connection or forbid the login, and kay connects again or says so.
            dynamic_library_path local_preload_libraries session_preload_libraries tcp_keepalives_count
            tcp_keepalives_idle tcp_keepalives_interval tcp_user_timeout
            # They let damaged pages pass. kay's rows have checksums and numbers of their own.
            ignore_checksum_failure zero_damaged_pages
            # kay does nothing that they govern.
            allow_in_place_tablespaces allow_system_table_mods check_function_bodies createrole_self_grant
            debug_logical_replication_streaming default_text_search_config gin_fuzzy_search_limit
            gin_pending_list_limit icu_validation_level lc_monetary lc_numeric lc_time lo_compat_privileges
            logical_decoding_work_mem maintenance_io_concurrency maintenance_work_mem
            max_parallel_maintenance_workers max_stack_depth password_encryption scram_iterations temp_buffers
            temp_tablespaces vacuum_buffer_usage_limit vacuum_cost_delay vacuum_cost_limit vacuum_cost_page_dirty
            vacuum_cost_page_hit vacuum_cost_page_miss vacuum_failsafe_age vacuum_freeze_min_age
            vacuum_freeze_table_age vacuum_multixact_failsafe_age vacuum_multixact_freeze_min_age
            vacuum_multixact_freeze_table_age wal_sender_timeout xmlbinary xmloption
            composite_type_mismatch extension_destdir output_plugin_libraries
            """;

    record Setting(String name, String value, String forKay) {

        static Setting parse(String line) {
            String[] cells = line.split(" *\\| ", -1);
            return new Setting(cells[0], cells[1], cells.length > 2 ? cells[2] : "");
        }

        /** Does nothing on a version that lacks it. */
        void giveTo(RoleFixture test) {
            if (test.count("pg_settings where name = '" + name + "'") > 0) {
                test.administer("alter role @ set " + name + " = '" + value + "'");
            }
        }
    }

    /** Takes options as in a URL. A second {@code setUrl} would ignore them. */
    private void configure(String options) throws SQLException {
        for (String option : options.split("&", -1)) {
            ofRole.setProperty(option.split("=", 2)[0], option.split("=", 2)[1]);
        }
    }

    private Session probe(JdbcStore store) {
        return closing(store.session("probe"));
    }

    /** The same in a statement alone and in a transaction. */
    private static String inKay(Session session, String name) {
        return session.call("No setting", sql -> {
            String query = "select coalesce(current_setting(?, true), '0')";
            String alone = sql.text(query, name);
            assertThat(sql.<String>transaction(_ -> sql.text(query, name))).isEqualTo(alone);
            return alone;
        });
    }

    @Test
    void eachSettingOfASessionIsTriedOrJudged() {
        List<String> known = new ArrayList<>(TRIED.stream().map(Setting::name).toList());
        known.addAll(List.of(JUDGED.replaceAll("#.*", "").strip().split("\\s+")));

        assertThat(known).doesNotHaveDuplicates();
        assertThat(sql("select name from pg_settings where context not in ('internal', 'postmaster', 'sighup')"))
                .contains("search_path")
                .filteredOn(name -> !known.contains(name) && !name.contains("."))
                .isEmpty();
    }

    @Test
    void kayWorksWithAllAwkwardValuesAtOnce() {
        TRIED.forEach(setting -> setting.giveTo(this));

        assertWorks(ofRole);

        assertOwnValues(probe(store(ofRole, settings())));
    }

    static void assertOwnValues(Session session) {
        assertThat(inKay(session, "transaction_isolation")).isEqualTo("read committed");
        assertThat(TRIED).filteredOn(setting -> !setting.forKay.isEmpty())
                .allSatisfy(setting -> assertThat(inKay(session, setting.name)).isEqualTo(setting.forKay));
    }

    @ParameterizedTest
    @FieldSource("TRIED")
    void kayWorksWithEachAwkwardValue(Setting setting) {
        setting.giveTo(this);

        assertWorks(ofRole);
    }

    @ParameterizedTest
    @ValueSource(strings = {"autosave=always&cleanupSavepoints=true&defaultRowFetchSize=1&prepareThreshold=1",
            "preferQueryMode=simple", "prepareThreshold=-1",
            "preferQueryMode=extendedForPrepared&prepareThreshold=0&binaryTransfer=false&stringtype=unspecified",
            "preferQueryMode=extendedCacheEverything&preparedStatementCacheQueries=0&currentSchema=nowhere"})
    void kayWorksWithTheDriversOptions(String options) throws SQLException {
        configure(options);

        assertWorks(ofRole);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            readOnly=true                                   | Remove readOnly from the URL
            options=-c default_transaction_read_only=on     | is a standby or read-only
            """)
    void connectionsThatCannotWriteAreRefused(String option, String refusal) throws SQLException {
        configure(option);

        assertRefused(() -> store(ofRole, settings().timeout(AT_ONCE)), refusal);
    }

    @ParameterizedTest
    @CsvSource({"off, on", "local, on", "remote_write, remote_write", "on, on", "remote_apply, remote_apply"})
    void commitsStaySynchronousIfTheRoleIsAlteredLater(String value, String forKay) {
        JdbcStore store = store(ofRole, settings());

        administer("alter role @ set synchronous_commit = " + value);

        assertThat(inKay(probe(store), "synchronous_commit")).isEqualTo(forKay);
    }

    @Test
    void aReloadChangesNothingInKaysTransactions() {
        Session session = probe(store(ofRole, settings()));
        assertThat(inKay(session, "synchronous_commit")).isEqualTo("on");
        try {
            sql("alter system set synchronous_commit = off");
            sql("alter system set default_transaction_isolation = serializable");
            sql("alter system set xmlbinary = hex");
            sql("select pg_reload_conf()");
            // One read for each try, as the reload could fall between the two that inKay compares.
            await().until(() -> session.call("No setting", sql -> sql.text("show xmlbinary")), "hex"::equals);

            assertThat(inKay(session, "synchronous_commit")).isEqualTo("on");
            assertThat(inKay(session, "transaction_isolation")).isEqualTo("read committed");
        } finally {
            sql("alter system reset xmlbinary");
            sql("alter system reset synchronous_commit");
            sql("alter system reset default_transaction_isolation");
            sql("select pg_reload_conf()");
            await().until(() -> sql("show synchronous_commit").contains("on"));
        }
    }

    @Test
    void functionsAndOperatorsOnTheSearchPathDoNotStandInForPostgresOwn() {
        administer("""
                create function @.never(text, text) returns boolean language sql as 'select false';
                create operator @.= (function = @.never, leftarg = text, rightarg = text);
                create function @.octet_length(bytea) returns integer language sql as 'select 0';
                create function @.current_setting(text) returns text language sql as 'select ''on''';
                create function @.decode(varchar, text) returns bytea language sql as 'select null::bytea';
                alter role @ set search_path = @, pg_catalog""");

        assertWorks(ofRole);
    }

    @Test
    void aNameThatTheDatabaseCannotEncodeIsRefused() {
        administer("create database @ owner @ template template0 encoding 'LATIN1' locale 'C'");
        ofRole.setDatabaseName(schema);

        assertThatThrownBy(() -> store(ofRole, JdbcStoreSettings.of("\u5e97").schema(schema)))
                .hasMessageContainingAll("encoding LATIN1", "Set kay.store.application");
        assertThatThrownBy(() -> store(ofRole, settings().initializeSchema(false))).hasMessageContaining("no tables");
        assertWorks(ofRole);
    }

    @Test
    void lentConnectionsComeBackAsTheyWere() throws SQLException {
        configure("autosave=conservative&socketTimeout=77&prepareThreshold=3");
        Queue<Connection> idle = new ConcurrentLinkedQueue<>();
        for (int i = 0; i < 3; i++) {
            Connection connection = closing(ofRole.getConnection());
            run(connection, "set statement_timeout = '7s'; set idle_session_timeout = '1h'");
            connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            connection.setAutoCommit(false);
            idle.add(connection);
        }
        List<Object> before = state(idle.element());

        try (JdbcStore store = store(lending(idle), settings()); Engine system = start(store)) {
            Id<Tally> id = fill(system, 1).getFirst();
            assertThat(add(system, id, 1)).isEqualTo(2);
            assertThat(idle).isEmpty();
        }

        await().until(() -> idle.size() == 3);
        for (Connection connection : idle) {
            assertThat(state(connection)).filteredOn(fact -> !before.contains(fact)).isEmpty();
        }
    }

    private static List<Object> state(Connection connection) throws SQLException {
        PGConnection driver = connection.unwrap(PGConnection.class);
        List<Object> state = new ArrayList<>(List.of(connection.getAutoCommit(), connection.getNetworkTimeout(),
                driver.getAutosave(), driver.getPrepareThreshold()));
        state.addAll(run(connection, "select concat_ws(' ', name, setting, source) from pg_settings"
                + " where name not in ('transaction_isolation', 'transaction_read_only')")); // of the last transaction
        connection.rollback();
        return state;
    }

    /** A pool that resets nothing. */
    private static DataSource lending(Queue<Connection> idle) {
        ClassLoader loader = SettingsTest.class.getClassLoader();
        return (DataSource) Proxy.newProxyInstance(loader, new Class<?>[] {DataSource.class}, (_, _, _) -> {
            Connection lent = idle.remove();
            return Proxy.newProxyInstance(loader, new Class<?>[] {Connection.class}, (_, method, arguments) -> {
                try {
                    return method.getName().equals("close") ? idle.add(lent) : method.invoke(lent, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            });
        });
    }
}
