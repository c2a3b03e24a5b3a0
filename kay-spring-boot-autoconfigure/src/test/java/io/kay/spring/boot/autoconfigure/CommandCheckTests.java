package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.kay.fixtures.Promise;

/** In the tables, a word is an argument unless it begins with {@code env:}, {@code jvm:} or {@code file:}. */
@Promise(page = "docs/tables.md", value = "A slip in a command ends the start")
class CommandCheckTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --kay.read-only                               | argument --kay.read-only has no value
            --kay.read-only=                              | has no value
            --kay.readonly true                           | has no value
            jvm:kay.read-only=                            | system property kay.read-only has no value
            env:KAY_READ_ONLY=                            | variable KAY_READ_ONLY has no value
            --kay.read-onyl=true                          | does not set kay.read-only
            --kay.read.only=true file:kay.read-only=false | does not set kay.read-only
            --kay.read-only:true                          | does not set kay.read-only
            --kay.store.read-only=true                    | does not set kay.read-only
            --kay.read-only.enabled=true                  | does not set kay.read-only
            --kya.read-only=true                          | does not set kay.read-only
            -kay.read-only=true                           | does not set kay.read-only
            —kay.read-only=true                           | does not set kay.read-only
            -Dkay.read-only=true                          | does not set kay.read-only
            KAY_READ_ONLY=true                            | does not set kay.read-only
            env:KAY_REED_ONLY=true                        | does not set kay.read-only
            file:kay.read-onyl=true                       | does not set kay.read-only
            --kay.tables.schema report                    | has no value
            --kay.table.schema=report                     | does not set kay.tables.schema
            --kay.tables                                  | does not set kay.tables.schema
            --kay.tables.into=report                      | does not set kay.tables.schema
            jvm:kay.tables.shema=report                   | does not set kay.tables.schema
            --kay.tables.password=secret                  | but kay.tables.schema is not
            env:KAY_TABLES_URL=secret                     | but kay.tables.schema is not
            --kay.tables.schema=a --kay.tables.url=       | has no value
            --kay.tables.schema=a --kay.tables.ulr=secret | does not set kay.tables.url
            --kay.store.export-to /backup                 | has no value
            --kay.export-to=/backup                       | does not set kay.store.export-to
            --kay.store.import=/backup                    | does not set kay.store.import-from
            env:KAY_STORE_IMPORTFROM=                     | has no value
            --kay.snapshot.dry-run                        | has no value
            --kay.dry-run                                 | does not set kay.snapshot.dry-run
            """)
    void aSlipIsNamedWithoutItsValue(String line, String text) {
        assertThatThrownBy(() -> check(line)).hasMessageContaining(text).hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            --kay.readonly=true
            env:KAY_READONLY=true
            --kay.read-only=false file:kay.read-only=true
            file:kay.tables.url=a file:kay.tables.username=b env:KAY_TABLES_PASSWORD=c
            file:kay.tables.url=${KAY_TABLES_URL} env:KAY_TABLES_URL=a
            file:kay.store.export-to=${EXPORT_TO:} file:kay.read-onyl=false
            --kay.tables.schema=a --kay.tables.url=jdbc:b --kay.tables.password=
            --dry-run file:dry-run=false
            --pay.read-only=true env:READ_ONLY=true read-only kay/tables kay-export --export=a
            env:KAY_READ_ONLY_PORT=tcp env:KAY_TABLES_PORT=tcp --kay.failures.types.DryRun=undo
            """)
    void rightCommandsAndOtherSettingsPass(String line) {
        assertThatNoException().isThrownBy(() -> check(line));
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void anOptionThatMayBeTheApplicationsOwnOnlyGetsAWarning(CapturedOutput output) {
        check("--dry-run");

        assertThat(output).contains("--dry-run does not set kay.snapshot.dry-run");
    }

    @Test
    void noPropertyOfKayIsTakenForASlip() {
        assertThat(DeclaredProperty.all(getClass().getClassLoader())).isNotEmpty()
                .allSatisfy(property -> check("env:KAY_TABLES_SCHEMA=a --" + property.name() + "=true"));
    }

    static class Untouched {

        Untouched() {
            throw new AssertionError("A bean was made");
        }
    }

    @ParameterizedTest
    @CsvSource({"--kay.read-only, true", "--kay.read-only=ture, true", "--kay.read-only=true, false"})
    void aSlipEndsTheStartBeforeAnyBeanIsMade(String argument, boolean readsArguments) {
        assertThatThrownBy(() -> new SpringApplicationBuilder(Untouched.class).web(WebApplicationType.NONE)
                .addCommandLineProperties(readsArguments)
                .run(argument)).hasMessageContaining("kay.read-only");
    }

    @ParameterizedTest
    @CsvSource({"kay.snapshot.dry-run, false", "kay.store.export-to, false", "kay.store.import-from,"})
    void onlyACommandThatStartsTheApplicationMigratesItsDatabase(String command, String flyway) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new SimpleCommandLinePropertySource("--" + command + "=true"));

        new StartOnCopy().postProcessEnvironment(environment, new SpringApplication());

        assertThat(environment.getProperty("spring.flyway.enabled")).isEqualTo(flyway);
    }

    private static void check(String line) {
        List<String> words = List.of(line.split(" "));
        String[] arguments = words.stream().filter(word -> !word.matches("\\w+:.*")).toArray(String[]::new);
        StandardEnvironment environment = new StandardEnvironment();
        MutablePropertySources sources = environment.getPropertySources();
        sources.addLast(new SimpleCommandLinePropertySource(arguments));
        sources.addLast(new MapPropertySource("systemProperties", values(words, "jvm")));
        sources.addLast(new SystemEnvironmentPropertySource("systemEnvironment", values(words, "env")));
        sources.addLast(new MapPropertySource("application.yml", values(words, "file")));
        ConfigurationPropertySources.attach(environment);
        new CommandCheck(environment).check(arguments);
    }

    private static Map<String, Object> values(List<String> words, String place) {
        Map<String, Object> values = new HashMap<>();
        words.stream()
                .filter(word -> word.startsWith(place + ":"))
                .map(word -> word.split("[:=]", 3))
                .forEach(parts -> values.put(parts[1], parts[2]));
        return values;
    }
}
