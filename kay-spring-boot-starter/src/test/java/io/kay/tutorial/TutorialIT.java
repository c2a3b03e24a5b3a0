package io.kay.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Follows the tutorial and other guides from an empty folder. */
@Slow
@EnabledOnOs(OS.LINUX)
@Promise(page = "docs/tutorial.md", value = "The tutorial works as printed")
class TutorialIT {

    private final String tutorial = Files.readString(Path.of("../docs/tutorial.md"));
    private final String quickStart = Reader.section("README.md", "Quick start");
    private Reader reader;

    TutorialIT() throws IOException {}

    @BeforeEach
    void begin(@TempDir Path home, @TempDir Path database) throws IOException {
        reader = new Reader(home, database);
        assertThat(List.of(tutorial, quickStart)).allSatisfy(page -> assertThat(Step.allOf(page))
                .hasAtLeastOneElementOfType(Step.Save.class)
                .hasAtLeastOneElementOfType(Step.Run.class));
    }

    @AfterEach
    void end() {
        reader.close();
    }

    @Test
    void theTutorialLeadsToThreePods() throws Exception {
        reader.follow(tutorial);
    }

    @Test
    @Promise(page = "README.md#with-gradle", value = "Gradle builds the service of the README")
    void theServiceOfTheReadmeIsBuiltByGradleToo() throws Exception {
        reader.follow(quickStart, step -> step instanceof Step.Save save && !save.file().equals("pom.xml"));
        reader.save("build.gradle", Reader.block(Reader.section("README.md", "With Gradle"), "groovy"));
        // Maven Central has Spring Boot's plugin too, so the test needs no further repository.
        reader.save("settings.gradle", "pluginManagement { repositories { mavenCentral() } }");

        reader.follow(quickStart.replace("mvn -q package", "gradle -q bootJar")
                .replace("target/auctions-1.jar", "build/libs/*.jar"), Step.Run.class::isInstance);
    }

    @Test
    void theCrashTestOfTheGuideAndATestOfTheWholeApplicationNeedNoSetUp() throws Exception {
        reader.follow(tutorial.replace(">kay-spring-boot-inspector<", ">kay-events<").split("## A wallet", -1)[0],
                Step.Save.class::isInstance);
        // That section is another application, whose bean needs a language model.
        String guide =
                Files.readString(Path.of("../docs/tasks.md")).replaceFirst("(?s)## Report parts.*?(?=\n## )", "");
        for (String rest : guide.split("```java\npackage com.example;", -1)) {
            Matcher type = Pattern.compile("(?s)\\A\n.*?public (?:class|record) (\\w+).*?(?=```)").matcher(rest);
            if (type.find()) {
                reader.save(
                        "src/%s/java/shop/%s.java".formatted(type.group(1).endsWith("Test") ? "test" : "main",
                                type.group(1)),
                        "package shop;" + type.group());
            }
        }
        reader.save("src/test/java/shop/WholeTest.java",
                Files.readString(Path.of("src/test/resources/set-ups/WholeTest.java")));

        reader.type("""
                $ mvn test
                …
                [INFO] Tests run: 2, Failures: 0, Errors: 0, Skipped: 0
                …
                $ test ! -e data
                """);
    }

    @Test
    void theShopRunsAsOneProcessOnPostgresqlAndKeepsAnImportThroughAKill() throws Exception {
        String oneProcess =
                tutorial.replace(">kay-cluster<", ">kay-import<").replaceAll("  cluster:.*\n(    .*\n)+", "");
        reader.follow(oneProcess, step -> switch (step) {
            case Step.Run run -> run.command().matches("(?s)(mkdir|start\\(\\)|docker run).*");
            case Step.Visit _ -> false;
            default -> true;
        });
        reader.save("config/application.yml",
                Reader.block(Reader.section("docs/import.md", "Import over HTTP"), "yaml"));
        reader.save("wallets.csv", "customer\nann\nbob\ncy");

        reader.type(
                """
                        $ mvn -q package -Dmaven.test.skip
                        $ ! jar -tf target/shop-1.jar | grep kay-cluster
                        $ start 8080
                        {"status":"UP"}
                        $ curl -X POST -T wallets.csv -H 'Content-Type: text/csv' 'localhost:8080/actuator/kay/types/Wallet/import?birth=Open'
                        …"born":3,…
                        $ curl -H 'Idempotency-Key: a' --json '{"cents": 500}' localhost:8080/wallets/bob/deposits
                        500
                        $ kill -9 $! && wait
                        $ start 8080
                        {"status":"UP"}
                        $ curl localhost:8080/money
                        500 cents in 3 wallets
                        $ grep -c 'claimed in PostgreSQL in epoch 2, with its state' 8080.log
                        1
                        """);
    }
}
