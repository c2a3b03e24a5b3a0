package com.example.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.management.ManagementFactory;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import javax.management.ObjectName;
import javax.management.remote.JMXPrincipal;
import javax.security.auth.Subject;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.kay.Id;
import io.kay.Message;
import io.kay.city.RunningCity;
import io.kay.city.RunningCluster;
import io.kay.fixtures.Slow;
import io.kay.parking.ParkedMessages;
import io.kay.spring.boot.actuate.endpoint.KayEndpointWebExtension;

/** Panics and parked messages by cause, over HTTP. */
@Timeout(600)
@ExtendWith(OutputCaptureExtension.class)
@Slow
class RepairTests {

    private static final String KAY = "/actuator/kay/";
    private static final String TILLS = "kay.packages=com.example.repair";
    private static final String WRITABLE = "management.endpoint.kay.access=unrestricted";

    private final List<AuditEvent> audited = new CopyOnWriteArrayList<>();

    private record User(String name) implements SecurityContext {

        @Override
        public Principal getPrincipal() {
            return () -> name;
        }

        @Override
        public boolean isUserInRole(String role) {
            return false;
        }
    }

    @BeforeEach
    void breakAll() {
        Till.MENDED.clear();
        Till.REFUSING.set(false);
    }

    private void audit(RunningCity city) {
        city.context().addApplicationListener(event -> {
            if (event instanceof AuditApplicationEvent audit) {
                audited.add(audit.getAuditEvent());
            }
        });
    }

    private static Id<Till> send(RunningCity city, String name, Message<Till> message) {
        Id<Till> till = city.system().findOrSpawn(new Till.Open(name)).join();
        city.system().send(till, message);
        return till;
    }

    /** Sixty of one cause, and six that differ from it by the place, the message or the exception. */
    private static List<Id<Till>> fail(RunningCity city) {
        IntStream.range(0, 3).forEach(n -> send(city, "place" + n, new Till.Sell(-1)));
        IntStream.range(0, 2).forEach(n -> send(city, "message" + n, new Till.Refund(5)));
        send(city, "exception", new Till.Sell(0));
        return IntStream.range(0, 60).mapToObj(n -> send(city, "till" + n, new Till.Sell(5))).toList();
    }

    private static void mend(int tills) {
        IntStream.range(0, tills).forEach(n -> Till.MENDED.add("till" + n));
        Till.MENDED.addAll(List.of("message0", "message1", "late"));
    }

    /** Returns the first group. */
    private static JsonNode awaitGroups(RunningCity city, Integer... counts) {
        return await().forever()
                .until(() -> city.json(KAY + "repair").get("groups"),
                        groups -> groups.valueStream()
                                .map(one -> one.get("count").asInt())
                                .toList()
                                .equals(List.of(counts)))
                .path(0);
    }

    private static String path(JsonNode group) {
        return "repair/" + group.get("id").asString() + "/" + group.get("seen").asString();
    }

    private static HttpResponse<String> post(RunningCity city, String path, String action) throws Exception {
        return city.post(KAY + path, "{\"action\": \"" + action + "\"}");
    }

    private static String repair(RunningCity city, JsonNode group, String action) throws Exception {
        HttpResponse<String> response = post(city, path(group), action);
        JsonNode outcome = JsonMapper.shared().readTree(response.body());
        return response.statusCode() + " " + String.join(", ",
                List.of("done", "failedAgain", "pending", "gone", "remaining")
                        .stream()
                        .map(name -> name + " " + outcome.path(name).asString("?"))
                        .toList());
    }

    private static List<String> changes(CapturedOutput log) {
        return log.getAll()
                .lines()
                .filter(line -> line.contains("Change by"))
                .map(line -> line.substring(line.indexOf("Change by")))
                .toList();
    }

    @Test
    void sixtyPanicsAreRetriedByOneActionThatLeavesOtherCausesAndLaterFailures(CapturedOutput log) throws Exception {
        try (RunningCity city = new RunningCity(TILLS, WRITABLE, "kay.failures.policy=panic",
                "kay.panic.scope=instance", "spring.jmx.enabled=true",
                "management.endpoints.jmx.exposure.include=kay", "management.endpoint.kay.show-values=always")) {
            audit(city);
            List<Id<Till>> tills = fail(city);
            JsonNode group = awaitGroups(city, 60, 3, 2, 1);
            assertThat(group.get("place").asString()).startsWith("com.example.repair.Till.book(Till.java:");
            assertThat(group.get("members")).hasSize(10);
            assertThat(group.at("/members/0/key").asString()).startsWith("till");
            assertThat(city.json(KAY + group.at("/members/0/evidence").asString()).toString()).contains("No price");

            send(city, "late", new Till.Sell(5));
            awaitGroups(city, 61, 3, 2, 1);
            assertThat(post(city, "repair/" + group.get("id").asString(), "retry-message").statusCode()).isEqualTo(400);
            assertThat(post(city, path(group) + "!", "retry-message").statusCode()).isEqualTo(400);
            assertThat(post(city, path(group), "drop").statusCode()).isEqualTo(400);
            mend(56);
            assertThat(repair(city, group, "retry-message"))
                    .isEqualTo("200 done 60, failedAgain 4, pending false, gone 0, remaining 5");
            assertThat(city.system().ask(tills.getFirst(), new Till.Total()).join()).isEqualTo(5);
            assertThat(repair(city, group, "kill-instance")).as("the same request again")
                    .isEqualTo("200 done 0, failedAgain 0, pending false, gone 60, remaining 5");

            assertThat(repair(city, awaitGroups(city, 5, 3, 2, 1), "roll-back-and-drop"))
                    .isEqualTo("200 done 5, failedAgain 0, pending false, gone 0, remaining 0");
            assertThat(city.system().ask(tills.getLast(), new Till.Total()).join()).isZero();
            assertThat(city.system().panics()).hasSize(6).allMatch(panic -> panic.number() <= 66);
            assertThat(changes(log)).hasSize(3)
                    .first()
                    .isEqualTo("Change by an anonymous user over HTTP:"
                            + " {action=retry-message, path=repair/" + group.get("id").asString()
                            + ", done=60, failedAgain=4, outcome=applied}");
            assertThat(audited).map(AuditEvent::getType).containsExactly("KAY_REPAIR", "KAY_REPAIR", "KAY_REPAIR");

            singleChangesAreLoggedWithTheirUsersAndWithoutValues(city, log);
        }
    }

    private void singleChangesAreLoggedWithTheirUsersAndWithoutValues(RunningCity city, CapturedOutput log)
            throws Exception {
        long panic = city.system().panics().getFirst().number();
        var web = city.context().getBean(KayEndpointWebExtension.class);
        User hostile = new User("ada\nERROR \"x\"\u202e" + "y".repeat(1 << 20));
        web.change(hostile, new String[] {"panics", "" + panic}, "skip-message", null, null, null);
        city.system()
                .timer("secret")
                .sendAfter(Duration.ofDays(1), city.system().all(Till.class),
                        new Till.Sell(1));
        web.change(new User("bob"), new String[] {"timers", "secret"}, "cancel", null, null, null);
        Subject.callAs(new Subject(true, Set.of(new JMXPrincipal("eve")), Set.of(), Set.of()),
                () -> ManagementFactory.getPlatformMBeanServer()
                        .invoke(new ObjectName("org.springframework.boot:type=Endpoint,name=Kay"),
                                "rollBackAndDropPanics", new Object[] {"Till", null},
                                new String[] {String.class.getName(), String.class.getName()}));

        assertThat(changes(log).subList(3, changes(log).size())).satisfiesExactly(
                line -> assertThat(line).startsWith("Change by \"ada\\nERROR 'x'\\u202eyyy")
                        .endsWith("{action=skip-message, path=panics/" + panic + ", outcome=applied}")
                        .hasSizeLessThan(300),
                line -> assertThat(line).contains("\"bob\"", "timers/").doesNotContain("secret"),
                line -> assertThat(line).contains("\"eve\" over JMX", "type=Till, resolved=5"));
        assertThat(audited.getLast().getPrincipal()).isEqualTo("bob");
        assertThat(audited.getLast().getData().toString()).contains("cancel").doesNotContain("secret");
    }

    /** A refused message is not retried by kay, so the sixty change only by the test. */
    @Test
    void sixtyParkedMessagesAreRetriedByOneActionThatLeavesOtherCausesAndLaterFailures() throws Exception {
        Till.REFUSING.set(true);
        try (RunningCity city = new RunningCity(TILLS, WRITABLE)) {
            audit(city);
            List<Id<Till>> tills = fail(city);
            JsonNode group = awaitGroups(city, 60, 3, 2, 1);
            await().forever().until(() -> city.get(KAY + "repair").body().contains("repair.Till.book(Till.java:"));
            assertThat(group.toString()).contains("******").doesNotContain("till0", "price");

            // One leaves and one comes, so that the count alone would let the later one in.
            assertThat(post(city, group.at("/members/0/evidence").asString(), "drop").statusCode()).isEqualTo(200);
            Id<Till> late = send(city, "late", new Till.Sell(5));
            awaitGroups(city, 60, 3, 2, 1);
            mend(56);
            assertThat(repair(city, group, "retry"))
                    .isEqualTo("200 done 59, failedAgain 4, pending false, gone 1, remaining 5");
            assertThat(city.system().ask(tills.get(55), new Till.Total()).join()).isEqualTo(5);
            assertThat(city.system().ask(late, new Till.Total()).join()).isZero();

            assertThat(repair(city, awaitGroups(city, 5, 3, 2, 1), "drop"))
                    .isEqualTo("200 done 5, failedAgain 0, pending false, gone 0, remaining 0");
            awaitGroups(city, 3, 2, 1);
            assertThat(audited).hasSize(3).first().extracting(event -> event.getData().get("messages")).isEqualTo(1L);
        }
    }

    @Test
    void panicsKeepTheirCausesThroughARestartAndAReadOnlyEndpointOnlyListsThem(@TempDir Path directory)
            throws Exception {
        String[] settings = {TILLS, "kay.panic.scope=instance", "kay.snapshot.directory=" + directory,
                "management.endpoint.kay.access=read-only", "kay.commits.enabled=true", "kay.failures.policy=panic"};
        JsonNode group;
        try (RunningCity city = new RunningCity(settings)) {
            fail(city);
            group = awaitGroups(city, 60, 3, 2, 1);
            assertThat(post(city, path(group), "kill-instance").statusCode()).isEqualTo(405);
        }
        settings[3] = WRITABLE;
        try (RunningCity city = new RunningCity(settings)) {
            assertThat(path(awaitGroups(city, 60, 3, 2, 1))).isEqualTo(path(group));
            mend(60);
            assertThat(repair(city, group, "retry-message"))
                    .isEqualTo("200 done 60, failedAgain 0, pending false, gone 0, remaining 0");
        }
    }

    @Test
    void aHundredThousandParkedMessagesAreOneShortAnswerAndOneAction() throws Exception {
        Till.REFUSING.set(true);
        try (RunningCity city = new RunningCity(TILLS, WRITABLE)) {
            Id<Till> till = send(city, "till0", new Till.Sell(1));
            IntStream.range(1, 100_000).forEach(_ -> city.system().send(till, new Till.Sell(1)));
            await().forever().until(() -> city.context().getBean(ParkedMessages.class).count().join() == 100_000);

            JsonNode group = awaitGroups(city, 100_000);
            assertThat(group.toString()).hasSizeLessThan(4000);
            assertThat(repair(city, group, "retry"))
                    .isEqualTo("200 done 100000, failedAgain 100000, pending false, gone 0, remaining 100000");
            mend(1);
            assertThat(repair(city, group, "retry")).startsWith("200 done 100000, failedAgain 0");
            assertThat(city.system().ask(till, new Till.Total()).join()).isEqualTo(100_000);
        }
    }

    @Test
    void oneMachineRepairsAllDomainsNamesThoseThatDoNotAndLogsItOnce(@TempDir Path directory, CapturedOutput log)
            throws Exception {
        try (RunningCluster cluster = new RunningCluster(directory, TILLS, "kay.failures.policy=panic",
                "kay.panic.scope=instance",
                "kay.cluster.detection=1m", "access.city-1=read-only",
                "management.endpoint.kay.access=${access.${kay.cluster.machine}:unrestricted}")) {
            RunningCity first = cluster.cities().getFirst();
            cluster.cities().forEach(this::audit);
            await().forever().until(() -> first.json(KAY + "cluster/repair").get("domains").size() == 3);
            int closed = cluster.cities().get(1).system().domain();
            long there = fail(first).stream().filter(till -> Id.domain(till.bits()) == closed).count();
            JsonNode group = awaitGroups(first, 60, 3, 2, 1);
            assertThat(group.get("seen").asString().split("_", -1)).hasSize(3);

            mend(60);
            HttpResponse<String> answer = post(first, path(group), "retry-message");
            assertThat(answer.statusCode()).isEqualTo(503);
            JsonNode outcome = JsonMapper.shared().readTree(answer.body());
            assertThat(outcome.get("done").asLong()).isEqualTo(60 - there);
            assertThat(outcome.get("unanswered")).singleElement().asString().contains("city-1", "allows no changes");
            assertThat(awaitGroups(first, (int) there, 3, 2, 1).get("id")).isEqualTo(group.get("id"));

            RunningCity last = cluster.cities().getLast();
            String path = "cluster/domains/" + last.system().domain() + "/panics";
            assertThat(post(first, path, "skip-message").statusCode()).isEqualTo(200);
            assertThat(changes(log)).satisfiesExactly(
                    line -> assertThat(line).contains("done=" + (60 - there), "outcome=incomplete"),
                    line -> assertThat(line).contains(path, "resolved="));
            assertThat(audited).map(AuditEvent::getType).containsExactly("KAY_REPAIR");
        }
    }
}
