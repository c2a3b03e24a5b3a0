package io.kay.tutorial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.fixtures.Effort;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Seeds;
import io.kay.fixtures.Slow;
import io.kay.spring.boot.release.Release;

/**
 * Each {@link SetUp} takes a bid, with only the dependencies that its page names. The other tests cannot show that, as
 * their class paths have all optional libraries. One run of Maven builds all the projects.
 *
 * <p>Those with a storage of their own are also killed, and read the bid again. So is a quarter of the others, which the
 * seed picks. {@code -Dtest.effort=4} kills all.
 */
@Slow
@EnabledOnOs(OS.LINUX)
@Promise(page = "docs/set-ups.md", value = "Each set-up needs only the dependencies that its guide names")
class SetUpsIT {

    private static final Path SOURCES = Path.of("src/test/resources/set-ups");

    private static Reader reader;

    @BeforeAll
    static void build(@TempDir Path home, @TempDir Path database) throws Exception {
        reader = new Reader(home, database);
        StringBuilder modules = new StringBuilder();
        for (SetUp setUp : SetUp.values()) {
            write(setUp);
            modules.append("<module>").append(setUp).append("</module>");
        }
        reader.save("pom.xml", "<project><modelVersion>4.0.0</modelVersion><groupId>com.example</groupId>"
                + "<artifactId>all</artifactId><version>1</version><packaging>pom</packaging><modules>" + modules
                + "</modules></project>");
        reader.type("""
                $ docker run -d -p 127.0.0.1:5432:5432 -e POSTGRES_PASSWORD=secret postgres:17
                $ mvn -q package
                …
                $ projects=$PWD
                $ start() { : > log; java "$@" -jar target/*.jar >> log 2>&1 & }
                $ logged() { until grep -qF "$1" log; do kill -0 $! && sleep 0.1 || return; done; }
                """);
    }

    private static void write(SetUp setUp) throws Exception {
        String quickStart = Reader.section("README.md", "Quick start");
        reader.type("$ mkdir %1$s && cd %1$s".formatted(setUp));
        reader.follow(quickStart, Step.Save.class::isInstance);
        reader.save("pom.xml", pom(setUp, Reader.block(quickStart, "xml")));
        reader.save("config/application.properties", "kay.ask.timeout=1m\n" + setUp.properties);
        if (setUp.web == SetUp.Web.NONE) {
            reader.save("src/main/java/auctions/AuctionApplication.java",
                    Files.readString(
                            SOURCES.resolve(setUp == SetUp.NO_SPRING ? "WithoutSpring.java" : "WithoutWeb.java")));
        }
        Path use = SOURCES.resolve(setUp + ".java");
        if (Files.exists(use)) {
            reader.save("src/main/java/auctions/Use.java", Files.readString(use));
        }
        reader.type("$ cd ..");
    }

    private static String pom(SetUp setUp, String ofReadme) throws IOException {
        String page = Files.readString(Path.of("../docs", setUp.page));
        setUp.dependencies.forEach(name -> assertThat(page).as(setUp.page).contains(name));
        String version = ofReadme.replaceAll("(?s).*kay-processor</artifactId>\\s*(\\S+).*", "$1");
        String dependencies = Stream.concat(setUp.starters().stream(), setUp.dependencies.stream())
                .map(name -> "<dependency><artifactId>" + name + "</artifactId>"
                        + (name.startsWith("kay-") ? "<groupId>io.kay</groupId>" + version
                                : name.equals("spring-tx") ? "<groupId>org.springframework</groupId>"
                                        : "<groupId>org.springframework." + name.split("-", -1)[1] + "</groupId>")
                        + "</dependency>")
                .collect(Collectors.joining());
        String plugin = "spring-boot-maven-plugin</artifactId>";
        return ofReadme.replace(">auctions<", ">" + setUp + "<")
                .replaceAll("(?s)(?<=<dependencies>).*(?=</dependencies>)", dependencies)
                .replace("</parent>", "<relativePath/></parent>")
                .replace(plugin, plugin + (setUp != SetUp.AOT ? ""
                        : "<executions><execution><goals><goal>process-aot</goal></goals></execution></executions>"));
    }

    @AfterEach
    void kill() throws Exception {
        reader.type("$ kill -9 $(jobs -p); wait; rm -f log");
    }

    @AfterAll
    static void end() {
        reader.close();
    }

    @ParameterizedTest
    @EnumSource
    void aBidSurvivesAKill(SetUp setUp) throws Exception {
        reader.type("$ cd $projects/" + setUp);
        if (isKilled(setUp)) {
            startAndBid(setUp, 500, "500");

            reader.type("$ kill -9 $! && wait");

            startAndBid(setUp, 400, "…The highest bid is 500…");
            reader.type("$ logged '" + setUp.sign + "'");
        } else {
            startAndBid(setUp, 400, "400");
            reader.type("$ logged '" + setUp.signWithoutKill() + "'");
        }
        if (setUp != SetUp.NO_SPRING) {
            reader.type("$ logged '(release " + Release.NAME + ", commit " + Release.COMMIT + ")'");
        }
        if (setUp.page.equals("inspector.md")) {
            reader.follow("<http://localhost:8080/actuator/kayui>");
            reader.type("$ curl localhost:8080/actuator/kay\n…\"instances\":1,…");
        }
        reader.type("$ ! grep -E 'NoClassDefFound|ClassNotFound| ERROR ' log");
    }

    private static boolean isKilled(SetUp setUp) {
        return setUp.hasItsOwnStorage()
                || Seeds.everyNth(Effort.stride(4, 4), SetUp.values().length).anyMatch(n -> n == setUp.ordinal() + 1);
    }

    private static void startAndBid(SetUp setUp, int cents, String answer) throws Exception {
        reader.type("$ start -Dbid=" + cents + " -Dspring.aot.enabled=" + (setUp == SetUp.AOT));
        reader.type((setUp.web == SetUp.Web.NONE ? "$ logged answer: && sed -n 's/^answer: //p' log\n"
                : "$ logged 'Started Auction' && curl --json '{\"cents\": " + cents
                        + "}' localhost:8080/auctions/lamp/bids\n")
                + answer);
    }

    @Test
    void afterAotProcessingAnotherStoreRefusesTheStartAndTouchesNoFolder() throws Exception {
        reader.type("""
                $ cd $projects/AOT
                $ start -Dbid=1 -Dspring.aot.enabled=true -Dkay.store.type=jdbc -Dkay.snapshot.directory=other
                $ ! logged answer:
                $ grep ^kay.store.type log
                kay.store.type is [jdbc], but it was [directory] when Spring chose the beans, so it cannot take effect.
                $ test ! -e other
                """);
    }
}
