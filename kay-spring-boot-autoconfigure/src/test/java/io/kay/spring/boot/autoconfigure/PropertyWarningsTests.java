package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mock.env.MockEnvironment;

import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;

class PropertyWarningsTests {

    private final MockEnvironment environment = new MockEnvironment();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            kay.ask.timeout: 5                       | kay.ask.timeout is 5 without a unit, which means milliseconds
            kay.ask.timeout: 1:30                    | Write kay.ask.timeout=90s for seconds, or kay.ask.timeout=90ms
            kay.ask.timeout: ${WAIT:7}               | Write kay.ask.timeout=7s
            kay.inbox.limit: 2048                    | which means bytes. Write kay.inbox.limit=2048MB
            kay.snapshot.directory: ${STATE_DIR}/a   | kay.snapshot.directory has the placeholder ${STATE_DIR}
            kay.packages: [a, "${MORE}"]             | kay.packages has the placeholder ${MORE}
            kay.snapshot.directory: ~/state          | Write kay.snapshot.directory=${user.home}/state (and move
            kay.snapshot.directory: $HOME/state      | Write kay.snapshot.directory=${HOME}/state
            kay.snapshot.directory: /a/$(POD)        | Write kay.snapshot.directory=/a/${POD}
            kay.snapshot.directory: "%APPDATA%/kay"  | Write kay.snapshot.directory=${APPDATA}/kay
            kay.snapshot.directory: '"/state"'       | Write kay.snapshot.directory=/state (
            kay.snapshot.directory: "/state # disk"  | Write kay.snapshot.directory=/state (
            kay.name: "shop "                        | kay.name is [shop ], which is taken literally
            kay.snapshot.directory: ~                | kay.snapshot.directory is empty
            kay.workers.count: 2                     | did you mean kay.workers?
            management.endpoint.kay.show-value: true | did you mean management.endpoint.kay.show-values?
            kay.journal.sync: always                 | kay.journal.sync has no effect without kay.journal.enabled
            kay.commits.sync: interval               | kay.commits.sync has no effect without kay.commits.enabled
            kay.commits: {enabled: on, interval: 1s} | kay.commits.interval has no effect without kay.commits.sync
            kay.cluster: {voters: [a], port: 1}      | kay.cluster.port, kay.cluster.voters have no effect without
            kay.browser.path: /pages                 | Write kay.browser.enabled=true
            kay.cluster.enabled: 1                   | kay.cluster.enabled is [1], which leaves it off
            kay.reads.lease: false                   | kay.reads.lease has no effect without PostgreSQL
            kay.snapshot.keep: 5                     | kay.snapshot.keep has no effect as no snapshot is taken
            management.endpoint.kay.roles: ADMIN     | without management.endpoint.kay.show-values=when-authorized
            kay.journal: {enabled: true, interval: 1s}                  | without kay.journal.sync=interval
            kay: {commits.enabled: true, journal.sync: always}          | kay.journal.sync has no effect with commits
            kay: {commits.enabled: true, snapshot: {directory: a, verify: background}} | verify has no effect
            kay.cluster: {enabled: true, failover: true}                | kay.cluster.failover has no effect
            kay.cluster: {enabled: true, insecure: true, ssl-bundle: a} | kay.cluster.insecure has no effect
            kay: {cluster.enabled: true, domain: 3}                     | kay.domain has no effect in a cluster
            kay.browser: {enabled: true, pages-per-address: 3}          | Set kay.browser.pages-per-principal
            """)
    @FromTier(Tier.CI)
    void aSettingThatDoesNotDoWhatItSeemsToGetsOneWarning(String yaml, String warning) throws IOException {
        assertThat(warnings(yaml)).singleElement().asString().contains(warning);
    }

    @ParameterizedTest
    @ValueSource(strings = {"kay.slow-handler: 0", "kay.ask.timeout: PT5S", "kay.inbox.limit: 2MB", "kay.workers: 2",
            "kay.snapshot: {directory: '${STATE_DIR:/my state/PROGRA~1}', interval: 1m}", "kay.panic.types.Car: type",
            "kay.journal: {enabled: false, sync: always}", "kay.journal: {enabled: true, sync: interval, interval: 1s}",
            "kay: {snapshot.directory: a, cluster: {enabled: true, failover: true}}",
            "management.endpoint.kay: {show-values: WHEN_AUTHORIZED, roles: [A], access: none, enabled: true}",
            "management.endpoint.kay.cache.time-to-live: 1s"})
    void aSoundSettingGetsNone(String yaml) throws IOException {
        assertThat(warnings(yaml)).isEmpty();
    }

    @Test
    void anEmptyDirectoryCountsAsNotSet() throws IOException {
        assertThat(warnings("kay.snapshot.directory: ${STATE_DIR:}")).hasSize(1);
        assertThat(properties().snapshot().directory()).isNull();
    }

    @Test
    void everyDurationNeedsAUnit() throws IOException {
        List<String> durations = DeclaredProperty.all(getClass().getClassLoader())
                .stream()
                .filter(property -> property.is(Duration.class))
                .map(DeclaredProperty::name)
                .toList();
        durations.forEach(name -> environment.setProperty(name, "60"));
        String warnings = String.join("\n", warnings(""));

        assertThat(durations).contains("kay.snapshot.interval", "kay.cluster.patience", "kay.browser.ping")
                .allSatisfy(name -> assertThat(warnings).contains("Write " + name + "=60s"));
    }

    @ParameterizedTest
    @CsvSource({"KAY_SNAPSHOT_DIR,KAY_SNAPSHOT_DIRECTORY", "KAY_WORKER,KAY_WORKERS", "KAY_MEMORY,KAY_MEMORY_LIMIT",
            "KAY_JOUNRAL_ENABLED,KAY_JOURNAL_ENABLED", "KAY_CLUSTER,KAY_CLUSTER_ENABLED",
            "KAY_MEMORYLIMT,KAY_MEMORY_LIMIT"})
    void aMisspeltVariableIsNamedWithTheOneThatWasMeant(String variable, String meant) throws IOException {
        variables(Map.of(variable, "1"));

        assertThat(warnings("")).containsExactly(variable + " is not a property of kay and has no effect; did you mean "
                + meant + "? (environment variable)");
    }

    @Test
    void variablesThatHaveAnEffectOrBelongToOthersGetNone() throws IOException {
        variables(Map.of("KAY_TURN_MESSAGES", "7", "KAY_INBOX_MAXWAIT", "1s", "KAY_PACKAGES_0", "a",
                "KAY_SNAPSHOT_DIR", "/state", "KAY_HOME", "/opt", "KAY_CLUSTER_SERVICE_HOST", "127.0.0.1",
                "KAY_CLUSTER_PORT_7400_TCP_PROTO", "tcp", "KAY_WORKER_PORT", "tcp://127.0.0.1:80"));

        assertThat(warnings("kay.snapshot.directory: ${KAY_SNAPSHOT_DIR}")).isEmpty();
        assertThat(properties().turnMessages()).isEqualTo(7);
        assertThat(properties().inbox().maxWait()).hasSeconds(1);
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void theApplicationStartsWithTheValueAndLogsTheWarning(CapturedOutput output) {
        new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(KayAutoConfiguration.class))
                .withPropertyValues("kay.ask.timeout=5")
                .run(context -> assertThat(context.getBean(KayProperties.class).ask().timeout()).hasMillis(5));

        assertThat(output).containsOnlyOnce("Write kay.ask.timeout=5s");
    }

    private void variables(Map<String, Object> variables) {
        environment.getPropertySources().addFirst(new SystemEnvironmentPropertySource("systemEnvironment", variables));
    }

    private List<String> warnings(String yaml) throws IOException {
        new YamlPropertySourceLoader().load("yaml", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
                .forEach(environment.getPropertySources()::addLast);
        return PropertyWarnings.find(environment, properties());
    }

    private KayProperties properties() {
        return Binder.get(environment).bindOrCreate("kay", KayProperties.class);
    }
}
