/**
 * Keeps commits and snapshots in PostgreSQL, so that a machine needs no disk that survives.
 *
 * <p>All promises of commits hold as long as the database keeps what it has committed. The store needs commits.
 * The snapshot settings apply, except for the directory and the number to keep.
 *
 * <p>A change waits for its commit. A read leaves at once for half a second after the database has confirmed the claim, and
 * otherwise waits for a {@code select} that does. {@link io.kay.jdbc.JdbcStore#openWithoutLease} has each read wait.
 * All who wait share one statement. Reads and an idle system write nothing, but the first call to an empty
 * domain may store a snapshot, even if it is a read. A watched answer causes a statement only when it has changed.
 *
 * <h2>When a start claims</h2>
 *
 * <p>A start downloads the state, checks by a dry run that it can read it, and claims it. The claim fences the former
 * owner, whether that is dead, frozen or running. Its calls fail with {@code Another system has taken over domain}, and
 * its health stays down. Unless it has stopped normally, the start then waits 630 ms for its lease to end.
 *
 * <p>The builder's {@code build()} claims at once. For an {@code Engine} bean of your own, use
 * {@code buildUnclaimed()}. In Spring, kay claims when the context starts: after all beans are made, the constructors
 * of the actor types were tried, and the ports of the web servers were found free. A pod joins its cluster at the same
 * moment. So a failing bean, a taken port and a training run with {@code spring.context.exit=onRefresh} leave the owner
 * alone. Such starts still need the database, create missing tables and do an import. A failure after the claim, as in
 * an {@code ApplicationRunner}, leaves the former owner fenced.
 *
 * <p>A bean may use kay before the context starts:
 *
 * <ul>
 * <li>Sending, spawning, asking, timers, {@code count()}, {@code inspect}, running a query, panics and parked messages
 *     claim, and throw if that fails.
 * <li>Injecting any bean of kay, calling {@code actors}, building a query, reading meters and adding a listener do not
 *     claim. Counters then show the state at the download.
 * <li>{@code all}, {@code here}, {@code parse}, {@code domain()} and the methods of the bean {@code Cluster} do not
 *     claim, but make a pod join.
 * <li>{@code restored()} makes a pod join, and claims only if the store was empty. Without a claim it describes the
 *     download.
 * </ul>
 *
 * <h2>Connections</h2>
 *
 * <p>The store holds three connections to the primary, whose {@code application_name} begins with {@code kay:}. With
 * Spring's Hikari pool they come on top of the pool, and are made with its URL, credentials, driver properties,
 * {@code schema} and {@code connection-init-sql}. Any other {@code DataSource} lends them until the stop, and gets them
 * back as they were.
 *
 * <p>kay works behind PgBouncer, also in transaction mode, and needs no setting for it. It notices the pooler, and then
 * leaves neither settings nor prepared statements in a session. This is tested with PgBouncer 1.18. A commit is still
 * one round trip, but the server plans it each time, so connect directly where the latency of a single call matters.
 *
 * <p>Gateways forget connections without telling either side. So each wait has a limit, after which kay connects again
 * and repeats its work. The limits follow the {@linkplain io.kay.jdbc.JdbcStoreSettings#timeout() timeout}:
 *
 * <ul>
 * <li>A login, from the name lookup to the first queries, gets the timeout, and at least 5 s.
 * <li>Each of several hosts in the URL gets half the timeout, and at least 2 s. kay takes only a primary, and begins
 *     with the host that answered last.
 * <li>A statement without an answer gets the timeout, at least 5 s, and a second more for each 2 MB that it sends. An
 *     answer that trickles gets twice that, and twice as long again at each repetition.
 * <li>An idle connection is checked every 2 s, and before each claim or snapshot, by an empty statement that writes
 *     nothing. The check gets a tenth of the timeout, and at least 1 s. If it finds its connection forgotten, the other
 *     connections of the process get only that time for their next answer.
 * </ul>
 *
 * <p>If a connection is forgotten while kay creates its tables or imports, starts fail until PostgreSQL ends that
 * transaction. It does so after a minute, and for an import a second more for each 2 MB, up to an hour.
 *
 * <h2>Settings of the database</h2>
 *
 * <ul>
 * <li>kay uses its own isolation, {@code work_mem}, {@code backend_flush_after} and {@code search_path} in its transactions, and its own timeouts of
 *     statements, locks, transactions and idle sessions.
 * <li>Of {@code synchronous_commit}, it keeps {@code remote_write}, {@code on} and {@code remote_apply}, and raises the
 *     other values to {@code on}. A start refuses those that would lose commits. {@code fsync=off}, the default of
 *     Testcontainers, gets only a warning.
 * <li>It works with any {@code role}, encoding, format of dates and texts, {@code temp_file_limit},
 *     {@code track_activities} and mode of the driver.
 * <li>With {@code default_transaction_read_only}, it takes the server for a standby, and waits for a primary.
 * <li>A start is refused for row-level security, rules, {@code before} triggers, unlogged tables, and a publication
 *     that forbids updates. An {@code after} trigger works if its function sets its own {@code search_path}.
 * <li>The role needs {@code pg_stat_activity} and {@code pg_terminate_backend}. If these were revoked, the refusal has
 *     the grants.
 * </ul>
 *
 * <p>The tables are checked only at a start, so do not alter them under a running system.
 *
 * <p>If no schema is set, a start looks along the search path for this application's tables, and otherwise creates them
 * in the first schema. It is refused if the state may lie elsewhere: in two schemas, in tables that the role cannot
 * read, or in a schema that an administrator has taken off the path. A path that the application sets itself, as by
 * {@code currentSchema}, may lead to an empty start. A running system keeps its schema. Two applications with the same
 * name and the same actor types are not told apart.
 *
 * <h2>Snapshots and the cache</h2>
 *
 * <p>A snapshot is written to the local cache and cut into pieces of 1 MiB, which are named by their SHA-256. Only new
 * pieces are uploaded, but changes that are spread over all instances touch all pieces. One transaction then replaces
 * the snapshot, and many short ones delete the older pieces and commits.
 *
 * <p>The first claim of a process gives {@code kay_log} and {@code kay_piece} the settings of
 * {@code schema-1-vacuum.sql}, unless {@code kay_log} has a value for {@code vacuum_truncate}. If kay does not manage the
 * tables, or may not alter them, it warns and starts without.
 *
 * <p>The snapshots of a start and of a move keep the stored instances and their commits, and add only the rest.
 *
 * <p>The cache may be stale, damaged or missing at a start, as each file is checked before it is used. If it is
 * wiped while the system runs, commits go on, one snapshot may fail, and the next writes everything again. Do not
 * change its files under a running system, as they are mapped. Several processes may share one cache.
 *
 * <h2>Failures</h2>
 *
 * <ul>
 * <li>After an outage that was longer than the timeout, kay recovers with a snapshot.
 * <li>If the answer to a commit is lost, or its wait for the standby is cancelled, it is written again and takes effect
 *     once.
 * <li>If a process dies inside a statement, whoever waits a second for its locks ends its connection.
 * </ul>
 *
 * <p>The log, the {@code reason} of the health and the exceptions name the cause and the way out, as for a wrong
 * password, a full disk or a missing standby. They show no password and no row. An outage logs each cause once, a
 * reminder each minute, and its end. The level {@code debug} of the logger {@code io.kay.jdbc} adds stack traces.
 *
 * <p>Each write checks that the server has neither changed nor restarted, and that the tables were not restored. If one
 * of these has happened, commits wait until each owner has looked for its own:
 *
 * <ul>
 * <li>If all commits are there, the pods go on about a second after the last has connected.
 * <li>If one is missing, its owner stops, and in a cluster all pods do. The stored state is that of one earlier moment,
 *     so no message is missing between two domains.
 * <li>If a domain has no owner that answers within 10 s, as its pod has died or it is moving, the other domains start
 *     again from the database, as after a takeover. Their open questions fail with a
 *     {@link io.kay.DomainLostException}.
 * </ul>
 *
 * <p>A pod acknowledges commits on the former primary until one of its connections reaches the new one, and refuses the
 * former from then on. Rows that are deleted by hand, or a virtual machine that is reset with its memory, look like the
 * same server. Then only the pod that misses a commit holds its domains back at once. It notices the loss at its next
 * write, or within a second, and answers reads until then.
 *
 * <h2>Connections that fall silent</h2>
 *
 * <p>kay notices a network that falls silent, and connects again. Two kinds of {@code DataSource} need a parameter in
 * their URL for that:
 *
 * <ul>
 * <li>A Hikari pool behind a wrapper of yours, or given to {@code JdbcStore.open}, needs {@code loginTimeout=10}.
 *     Otherwise one login without an answer stops that pool for good.
 * <li>With several hosts, any source but Spring's Hikari pool or a {@code PGSimpleDataSource} needs
 *     {@code socketTimeout=3} to get past a silent host.
 * </ul>
 *
 * <h2>Changes of the SQL tables</h2>
 *
 * <p>This is what a run with {@code kay.tables.schema} does to tables that an earlier run has written.
 *
 * <table class="striped">
 * <caption>What a run changes</caption>
 * <tr><th>change</th> <th>a run</th> <th>refuses if</th></tr>
 * <tr><td>instances</td> <td>inserts, updates and deletes; your foreign keys cascade</td> <td>a constraint fails, or a
 *     trigger alters kay's values</td></tr>
 * <tr><td>a new field</td> <td>adds a column</td> <td>a column of yours has that name, and is not empty</td></tr>
 * <tr><td>a removed, renamed or hidden field</td> <td>drops its column, with grants and comment</td> <td>anything else
 *     depends on it</td></tr>
 * <tr><td>a field's type</td> <td>converts the column</td> <td>a view or policy uses it, or the table has triggers or
 *     foreign keys</td></tr>
 * <tr><td>a removed type</td> <td>drops its table, with grants and comments</td> <td>you have added anything else to
 *     it</td></tr>
 * </table>
 *
 * <p>If a table is published for logical replication, kay changes none of its columns. It prints the statement for you
 * to run there and on the subscribers.
 *
 * <p>Readers wait only while the structure changes, or if row security is forced on the run's role. A transaction that
 * began earlier finds a new column null, and a new table filled. {@code kay_tables} records which columns are kay's, so
 * keep its row.
 *
 * <h2>Columns of the SQL tables</h2>
 *
 * <p>The tables and their columns have the names of types and fields in snake case: {@code position.x} becomes
 * {@code position_x}. A name that is taken gets a number, as in {@code xmin_2}. Each table also has
 * {@code instance_id}. That is its primary key if the type has no key, or if PostgreSQL cannot index one of the keys.
 *
 * <table class="striped">
 * <caption>The column of each field</caption>
 * <tr><th>field</th> <th>column</th></tr>
 * <tr><td>{@code boolean}, numbers, {@code UUID}, {@code byte[]}</td> <td>the matching type; {@code numeric} for a
 * {@code BigDecimal}</td></tr>
 * <tr><td>{@code String}, {@code char}, enum, {@code Id}</td> <td>{@code text}; null for no id and for the {@code char}
 * zero</td></tr>
 * <tr><td>{@code Instant}, {@code Alarm}, {@code Duration}, {@code LocalDate}</td> <td>{@code timestamptz},
 * {@code interval} or {@code date}, cut to microseconds</td></tr>
 * <tr><td>{@code LocalDateTime}, {@code LocalTime}, {@code OffsetTime}, {@code Period}</td> <td>{@code timestamp},
 * {@code time}, {@code timetz} or {@code interval}</td></tr>
 * <tr><td>{@code ZonedDateTime}, {@code OffsetDateTime}, {@code Date}</td> <td>{@code timestamptz}, without the
 * zone</td></tr>
 * <tr><td>{@code Year}, {@code YearMonth}</td> <td>{@code integer}, or the {@code date} of the first day</td></tr>
 * <tr><td>{@code MonthDay}, {@code Locale} and the like</td> <td>{@code text}</td></tr>
 * <tr><td>a converted value</td> <td>that of its stored type</td></tr>
 * <tr><td>an absent value</td> <td>null, in the columns of all its parts</td></tr>
 * <tr><td>a list or set of those</td> <td>an array</td></tr>
 * <tr><td>a list of records or classes, a map, an array, a nested collection</td> <td>{@code jsonb}, with
 * {@code ******} for hidden components</td></tr>
 * </table>
 *
 * <p>PostgreSQL cannot store some values. The character zero and half of a surrogate pair become U+FFFD. A time beyond
 * its range becomes {@code infinity}, and such a duration or decimal becomes null. {@code kay_tables.altered_values}
 * counts them.
 *
 * <p>{@code kay_message} names each recipient by {@code actor_type}, {@code key} and {@code instance_id}, as far as
 * they are known. {@code failed} marks a message that is parked or has caused a panic; its instance is shown as it was
 * before. A broadcast has a row for each instance that it has not reached, but only one while it is on its way to
 * another domain.
 */
@NullMarked
package io.kay.jdbc;

import org.jspecify.annotations.NullMarked;
