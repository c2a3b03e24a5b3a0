package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.SpringBootTestContextBootstrapper;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Which settings are refused, which get advice, and which pass. {@link RefusedSettingsTests} has whole starts. */
@ExtendWith(OutputCaptureExtension.class)
@Slow
@Promise(page = "docs/reference/spring.md#wrong-settings",
        value = "A setting that is unknown or cannot take effect is refused, and a sound one passes")
class SettingsCheckTests {

    private static final List<DeclaredProperty> DECLARED =
            DeclaredProperty.all(SettingsCheckTests.class.getClassLoader());

    private final MockEnvironment environment = new MockEnvironment();
    private boolean inTest;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kay.storge: file:data                     | kay.storage
            kay.storge: ${KAY_STORGE}                 | kay.storage
            kay.snapshot.directroy: /x                | kay.snapshot.directory
            kay.directory: /x                         | kay.cluster.directory
            kay.workers.count: 2                      | kay.workers
            kay.cluster: true                         | kay.cluster.enabled
            kay.pakages: [a, b]                       | kay.packages
            kay.failures.types.Car.polcy: undo        | kay.failures.types.Car.policy
            spring.kay.storage: jdbc                  | kay.storage
            server.kay.storage: jdbc                  | kay.storage
            spring.jpa.kay.snapshot.directory: /x     | kay.snapshot.directory
            io.kay.cluster.enabled: true              | kay.cluster.enabled
            kay-storage: jdbc                         | kay.storage
            KAY_STORAGE: jdbc                         | kay.storage
            management.endpoint.kay.write-role: A     | management.endpoint.kay.write-roles
            management.endpoints.kay.write-roles: [A] | management.endpoint.kay.write-roles
            management.endpoint.kaybrowsers.acess: x  | management.endpoint.kaybrowsers.access
            management.endpoint.kaybrowser.access: x  | management.endpoint.kaybrowsers.access
            """)
    void anUnknownPropertyIsRefusedWithItsPlaceAndTheNearestName(String yaml, String nearest) {
        assertThat(refusal(yaml)).contains("Byte array resource", " - 1:", "is not a property of kay")
                .endsWith("The nearest known name is " + nearest + ".");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kay.storage: data                            | is "data". Use file: and a directory
            kay.storage: [jdbc]                          | is a list, but takes one value
            kay: storage=file:data                       | is one text, so nothing below it is read
            kay: storage:jdbc                            | is one text, so nothing below it is read
            kay.storage: ${STORAGE:}                     | is "". Use file: and a directory
            kay.storage: file:${STATE_DIR}               | has the placeholder ${STATE_DIR}
            kay.storage: file:~/state                    | Write kay.storage=file:${user.home}/state
            kay.storage: file:"state"                    | Write kay.storage=file:state
            kay.snapshot.directory: ${STATE_DIR}/a       | has the placeholder ${STATE_DIR}
            kay.snapshot.directory: $HOME/state          | Write kay.snapshot.directory=${HOME}/state
            kay.snapshot.directory: /a/$(POD)            | Write kay.snapshot.directory=/a/${POD}
            kay.snapshot.directory: "%APPDATA%/kay"      | Write kay.snapshot.directory=${APPDATA}/kay
            kay.snapshot.directory: "/state # disk"      | Write kay.snapshot.directory=/state.
            kay.snapshot.directory: ${STATE_DIR:}        | is empty, so nothing is stored
            kay.cluster: {enabled: true, directory: ~/a} | Write kay.cluster.directory=${user.home}/a
            kay.cluster: {enabled: true, directory: ""}  | is empty. Name a directory
            kay: {storage: jdbc, store.jdbc.schema: "${S}"}     | has the placeholder ${S}
            kay: {storage: jdbc, store.export-to: ~/backup}     | Write kay.store.export-to=${user.home}/backup
            kay.store.jdbc.schema: shop                  | has no effect while nothing is stored
            kay: {snapshot.directory: a, store.jdbc.schema: b}  | while the state is in kay.snapshot.directory
            kay.snapshot: {interval: 1m, keep: 5}        | have no effect while nothing is stored
            spring.datasource.url: jdbc:postgresql:shop  | kay.storage is not set, so nothing is stored
            kay.commits.sync: interval                   | has no effect without kay.commits.enabled
            kay.cluster: {voters: [a], port: 1}          | have no effect without kay.cluster.enabled
            kay.cluster: {enabled: "${ON:}", port: 1}    | has no effect without kay.cluster.enabled
            kay.cluster.enabled: ture                    | is [ture]. Write kay.cluster.enabled=true, or false
            kay.cluster: {enabled: true, failover: true} | has no effect without state to resume
            management.endpoint.kay.roles: ADMIN         | without management.endpoint.kay.show-values=when-authorized
            management.endpoint.kay: {roles: A, show-values: always} | show-values=when-authorized
            """)
    void aSettingThatWouldNotProtectAsItSeemsToIsRefused(String yaml, String reason) {
        assertThat(refusal(yaml)).contains(reason);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kay.ask.timeout: 5                       | is 5 without a unit, which means milliseconds
            kay.ask.timeout: 1:30                    | Write kay.ask.timeout=90s for seconds, or kay.ask.timeout=90ms
            kay.inbox.limit: 2048                    | which means bytes. Write kay.inbox.limit=2048MB
            kay.packages: [a, "${MORE}"]             | has the placeholder ${MORE}
            kay.name: "shop "                        | is [shop ], which is taken literally
            kay.browser.path: /pages                 | Write kay.browser.enabled=true
            kay.events.limit: 5                      | has no effect without the dependency io.kay:kay-events
            management.endpoint.kayui.access: none   | without the dependency io.kay:kay-spring-boot-inspector
            kay: {storage: file:a, reads.lease: false}                  | has no effect without PostgreSQL
            kay: {storage: jdbc, snapshot.keep: 5}                      | which keeps one
            kay: {storage: jdbc, commits.interval: 1s}                  | without kay.commits.sync=interval
            kay.journal: {enabled: false, sync: always}                 | kay writes no journal. Remove kay.journal
            kay: {storage: jdbc, snapshot.verify: background}           | which verify the snapshot at the start
            kay.cluster: {enabled: true, insecure: true, ssl-bundle: a} | all connections use TLS
            kay: {cluster.enabled: true, domain: 3}                     | has no effect in a cluster
            kay.browser: {enabled: true, pages-per-address: 3}          | Set kay.browser.pages-per-principal
            """)
    void aHarmlessSlipGetsAdvice(String yaml, String advice, CapturedOutput log) throws IOException {
        check(yaml);

        assertThat(log).containsOnlyOnce(advice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kay: {slow-handler: 0, ask.timeout: PT5S, turnMessages: 7, inbox.max_wait: 1s}",
            "kay.snapshot: {directory: '${STATE_DIR:/my state/PROGRA~1}', interval: 1m}",
            "kay: {packages: [a], panic.types.Car: type, failures.types.Car: {policy: undo, keepOrder: true}}",
            "kay: {base-dir: /a, storage: 'file:${kay.base-dir}/state'}", "kay: {cluster: , test.seed: 4}",
            "{kays.own: 1, kayak: 2, key.storage: 3, management.endpoint.kayak.paddles: 4}",
            "{logging.level.io.kay.internal.storage: debug, management.metrics.enable.kay.storage: false, app.kay.name: a}",
            "{kay.storage: memory, app.kay.storage: own}", "kay: true", "kay:", "kay.journal:",
            "kay.cluster: {enabled: 'no', port: 1, directory: '${RAFT_DIR}'}", "kay.store.application: shop",
            "kay: {snapshot.directory: a, cluster: {enabled: 'yes', failover: true}}",
            "kay: {storage: memory, store.jdbc.schema: '${S}', snapshot: {directory: '', keep: 3}}",
            "kay: {storage: memory, commits.timeout: 1s}",
            "{kay.storage: memory, spring.datasource.url: 'jdbc:postgresql:shop'}",
            "kay: {storage: 'file:a', store.jdbc.schema: shop}", "kay.tables.password: '\"$SECRET'",
            "management.endpoint.kay: {show-values: WHEN_AUTHORIZED, roles: [A], access: none, enabled: true}",
            "management.endpoint.kay: {show-values: never, roles: [A], cache.time-to-live: 1s}"})
    void aSoundSettingPassesInSilence(String yaml, CapturedOutput log) throws IOException {
        check(yaml);

        assertThat(log).doesNotContain("SettingsCheck");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kay.journal.enabled: true", "kay.journal: true", "kay.journal.enabled: ture",
            "kay: {storage: jdbc, journal.sync: always}", "kay.journal: {interval: 1s, fileSize: 1MB}"})
    void aJournalIsRefusedWithTheThreeChoices(String yaml) {
        assertThat(refusal(yaml))
                .contains("kay writes no journal. Remove kay.journal", " - 1:", "kay.commits.enabled=true",
                        "kay.commits.sync=interval", "snapshots alone")
                .doesNotContain("is not a property");
    }

    @ParameterizedTest
    @ValueSource(strings = {"KAY_JOURNAL_ENABLED", "KAY_JOURNAL_FILE_SIZE", "KAY_JOURNAL_FILESIZE"})
    void aVariableOfTheJournalIsRefused(String variable) {
        variables(Map.of(variable, "1"));

        assertThat(refusal("")).contains("kay writes no journal", variable).doesNotContain("is not a property");
    }

    @Test
    void noRefusalShowsTheValueOfAnUnknownProperty() {
        assertThat(refusal("kay.pasword: secret")).contains("kay.pasword").doesNotContain("secret");
    }

    @Test
    void aDirectoryThatHasStateUnderItsLiteralNameStillOpens(@TempDir Path folder, CapturedOutput log)
            throws IOException {
        Path literal = folder.resolve("$STATE");
        environment.setProperty("kay.snapshot.directory", literal.toString());
        assertThat(refusal("")).contains("taken literally");

        new ActorSystemBuilder().snapshots(SnapshotSettings.in(literal)).commits(true).start().close();
        check("");

        assertThat(log).contains("move the state that is stored under the literal name");
    }

    @Test
    void everyDurationNeedsAUnit(CapturedOutput log) {
        List<String> durations =
                DECLARED.stream().filter(property -> property.is(Duration.class)).map(DeclaredProperty::name).toList();
        durations.forEach(name -> environment.setProperty(name, "60"));

        SettingsCheck.ofNames(new GivenSettings(environment, DECLARED, false)).requireNoMistake();

        assertThat(durations).contains("kay.snapshot.interval", "kay.cluster.patience", "kay.browser.ping")
                .allSatisfy(name -> assertThat(log).contains("Write " + name + "=60s"));
    }

    @ParameterizedTest
    @CsvSource({"KAY_SNAPSHOT_DIR,KAY_SNAPSHOT_DIRECTORY", "KAY_WORKER,KAY_WORKERS", "KAY_MEMORY,KAY_MEMORY_LIMIT",
            "KAY_COMIMTS_ENABLED,KAY_COMMITS_ENABLED", "KAY_CLUSTER,KAY_CLUSTER_ENABLED", "KAY_SOTRAGE,KAY_STORAGE",
            "KAY_MEMORYLIMT,KAY_MEMORY_LIMIT", "KAY_STORAGE_DIR,KAY_STORAGE", "SPRING_KAY_STORAGE,KAY_STORAGE",
            "MANAGEMENT_ENDPOINT_KAY_WRITEROLE,MANAGEMENT_ENDPOINT_KAY_WRITE_ROLES"})
    void aVariableNearAKnownNameIsRefused(String variable, String nearest) {
        variables(Map.of(variable, "1"));

        assertThat(refusal("")).endsWith(variable
                + " (environment variable) is not a property of kay. The nearest known name is " + nearest + ".");
    }

    @Test
    void variablesThatHaveAnEffectPass(CapturedOutput log) throws IOException {
        variables(Map.of("KAY_TURN_MESSAGES", "7", "KAY_INBOX_MAXWAIT", "1s", "KAY_PACKAGES_0", "a",
                "KAY_SNAPSHOT_DIR", "/state", "KAY_FAILURES_TYPES_CAR_KEEP_ORDER", "true"));

        check("kay.snapshot.directory: ${KAY_SNAPSHOT_DIR}");

        assertThat(log).doesNotContain("SettingsCheck");
        Binder binder = Binder.get(environment);
        KayProperties bound = binder.bindOrCreate("kay", KayProperties.class);
        assertThat(bound.turnMessages()).isEqualTo(7);
        assertThat(bound.inbox().maxWait()).hasSeconds(1);
        assertThat(binder.bindOrCreate("kay.failures", KayFailureProperties.class).types())
                .containsEntry("car", new KayFailureProperties.OfType(null, true));
    }

    @Test
    void variablesOfKubernetesAndOfOtherProgramsPass(CapturedOutput log) throws IOException {
        variables(Map.of("KAY_HOME", "/opt", "KAY_VERSION", "1", "KAY_PORT", "tcp://127.0.0.1:80", "KAY_SERVICE_HOST",
                "127.0.0.1", "KAY_CLUSTER_SERVICE_HOST", "127.0.0.1", "KAY_CLUSTER_PORT", "tcp://127.0.0.1:7400",
                "KAY_CLUSTER_PORT_7400_TCP_PROTO", "tcp", "KAY_STORAGE_PORT", "tcp://127.0.0.1:80",
                "KAY_STORAGE_SERVICE_PORT_HTTP", "80", "KAY_1", "first"));
        new ServiceLinks().postProcessEnvironment(environment, new SpringApplication());
        check("");
        assertThat(log).doesNotContain("SettingsCheck");

        variables(Map.of("KAY_COMMIT", "54462f15", "KAY_STORE_PASSWORD", "secret"));
        check("");
        assertThat(log).contains("KAY_STORE_PASSWORD (environment variable) is not a property of kay");
    }

    @Test
    void aTestNeedsNoStorageAndMayHaveTheSystemPropertiesOfItsBuild() throws IOException {
        environment.getPropertySources()
                .addFirst(new MapPropertySource("systemProperties", Map.of("kay.version", "1")));
        environment.setProperty("spring.datasource.url", "jdbc:h2:mem:");
        assertThatThrownBy(() -> check("")).hasMessageContainingAll("kay.version", "kay.storage is not set");

        inTest = true;
        check("");
    }

    @Test
    void aSpringBootTestMayEmptyTheDirectory() throws IOException {
        assertThatThrownBy(() -> check("kay.snapshot: {directory: '', interval: 1m}")).hasMessageContaining("is empty");

        environment.setProperty(SpringBootTestContextBootstrapper.class.getName(), "true");
        check("");
    }

    private void variables(Map<String, Object> variables) {
        environment.getPropertySources().addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));
    }

    /** The only mistake that is found. */
    private String refusal(String yaml) {
        List<String> lines = catchThrowableOfType(FailureAnalyzedException.class, () -> check(yaml)).getMessage()
                .lines()
                .filter(line -> line.startsWith("    - "))
                .toList();
        assertThat(lines).hasSize(1);
        return lines.getFirst();
    }

    private void check(String yaml) throws IOException {
        new YamlPropertySourceLoader().load("yaml", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
                .forEach(environment.getPropertySources()::addLast);
        new StorageDefaults().postProcessEnvironment(environment, new SpringApplication());
        SettingsCheck check = SettingsCheck.ofAll(new GivenSettings(environment, DECLARED, inTest), false, false);
        check.requireNoMistake();
        check.requireMemoryIsMeant();
    }
}
