package io.kay.town;

import static io.kay.town.StuckShop.has;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatObject;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Scanner;
import java.util.function.Function;
import java.util.function.Predicate;

import com.example.stuck.Customer;
import com.example.stuck.Ledger;
import com.example.stuck.Shelf;
import com.example.stuck.Till;
import com.example.stuck.Wallet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.JsonNode;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Panic;
import io.kay.ResumeAction;
import io.kay.bookings.Bookings;
import io.kay.bookings.Hold;

/** Each cause for which an instance is stuck, as the endpoint tells it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DiagnosisCases {

    /** Has the instances. */
    Town home;
    /** Is asked about them. */
    Town asked;
    private int keys;

    private record Born<A>(Id<A> id, String key, KeyAddress<A> address, String byId, String byKey) {}

    private ActorSystem system() {
        return home.system();
    }

    private <A> Born<A> born(Class<A> type, Function<String, KeyedSpawning<A>> birth) {
        while (true) {
            String key = "k" + keys++;
            Id<A> id = system().findOrSpawn(birth.apply(key)).join();
            if (Id.domain(id.bits()) == system().domain()) {
                String name = type.getSimpleName();
                return new Born<>(id, key, system().actors(type).key(key), name + "/instances/" + id,
                        name + "/keys/" + key);
            }
        }
    }

    private JsonNode diagnosis(String path, Predicate<JsonNode> until) {
        return StuckShop.diagnosis(asked, path, until);
    }

    private static Predicate<JsonNode> is(String verdict) {
        return diagnosis -> diagnosis.get("verdict").asString().equals(verdict);
    }

    private static String summary(JsonNode diagnosis) {
        return diagnosis.get("summary").asString().replaceAll("\\d+ (s|min)\\b", "T");
    }

    private static List<String> all(JsonNode diagnosis, String part, String field) {
        return diagnosis.at("/parts/" + part + "/entries").valueStream().map(one -> one.at(field).asString()).toList();
    }

    private Panic panic() {
        return await().forever().until(system()::panics, panics -> !panics.isEmpty()).getFirst();
    }

    @AfterEach
    void resolve() {
        await().forever().ignoreException(IllegalArgumentException.class).until(() -> {
            List<Panic> panics = system().panics();
            panics.forEach(panic -> system().resume(panic.number(), ResumeAction.KILL_INSTANCE).join());
            return panics.isEmpty();
        });
    }

    @Test
    void aKeyThatFitsNoPathIsGivenInBase64() throws IOException {
        for (String key : List.of("a/b", "..", "100%;ü?", "back\\slash")) {
            Id<Customer> id = system().findOrSpawn(new Customer.Join(key)).join();
            String path = "Customer/encoded-keys/"
                    + Base64.getUrlEncoder().withoutPadding().encodeToString(key.getBytes(StandardCharsets.UTF_8));

            assertThat(StuckShop.diagnosis(asked, path).get("id").asString()).isEqualTo(id.toString());
            try (Scanner events = new Scanner(
                    URI.create(asked.url("/actuator/kay/types/" + path + "/events")).toURL().openStream(),
                    StandardCharsets.UTF_8)) {
                assertThat(events.findWithinHorizon("data:.*", 0)).contains(id.toString());
            }
        }
        assertThatThrownBy(() -> StuckShop.diagnosis(asked, "Customer/encoded-keys/no.base64"))
                .isInstanceOf(FileNotFoundException.class);
    }

    @Test
    void messagesBehindAPanicAreListedWithTheirAgesWhetherSentByIdOrByKey() {
        Born<Customer> ada = born(Customer.class, Customer.Join::new);
        Born<Customer> bob = born(Customer.class, Customer.Join::new);
        system().send(ada.id, new Customer.Charge("card expired"));
        Panic panic = panic();
        system().send(ada.id, new Customer.Visit("first"));
        diagnosis(ada.byId, found -> found.at("/parts/waiting/entries/0/ageMillis").asLong(0) > 1100);
        for (int i = 0; i < 24; i++) {
            system().send(ada.address, new Customer.Visit("later " + i));
        }

        for (String path : List.of(ada.byId, ada.byKey)) {
            JsonNode found = diagnosis(path, has(25, "waiting"));
            assertThat(summary(found)).isEqualTo(
                    "It is stuck because its handler threw IllegalStateException on Charge T ago; 25 messages wait.");
            assertThatObject(found).matches(is("STUCK"));
            assertThat(found.get("id").asString()).isEqualTo(ada.id.toString());
            assertThat(found.get("key").asString()).isEqualTo(ada.key);
            assertThat(found.get("causes")).singleElement().satisfies(cause -> {
                assertThat(cause.get("kind").asString()).isEqualTo("PANIC");
                assertThat(cause.get("panic").asLong()).isEqualTo(panic.number());
                assertThat(cause.get("domain").asInt()).isEqualTo(system().domain());
                assertThat(Instant.parse(cause.get("since").asString())).isEqualTo(panic.time());
                assertThat(cause.get("messageClass").asString()).isEqualTo(Customer.Charge.class.getName());
                assertThat(cause.get("exceptionMessage").asString()).isEqualTo("card expired");
            });
            assertThat(all(found, "waiting", "/message/shop")).hasSize(20).startsWith("first", "later 0", "later 1");
            assertThat(all(found, "waiting", "/byKey")).startsWith("false", "true");
            assertThat(found.at("/parts/waiting/entries/1/ageMillis").asLong())
                    .isLessThan(found.at("/parts/waiting/entries/0/ageMillis").asLong());
        }
        JsonNode other = diagnosis(bob.byKey, is("OK"));
        assertThat(summary(other)).isEqualTo("It is not stuck, and no message waits for it.");
        assertThat(other.get("parts").propertyNames())
                .containsExactly("waiting", "parked", "answers", "alarms", "timers", "deadLetters");
        assertThatThrownBy(() -> StuckShop.diagnosis(asked, "Wallet/instances/" + bob.id))
                .isInstanceOf(FileNotFoundException.class);
    }

    @Test
    void anInstanceThatKeepsTheOrderIsHeld() {
        Born<Ledger> ledger = born(Ledger.class, Ledger.Open::new);
        system().send(ledger.address, new Ledger.Divide(0));
        system().send(ledger.address, new Ledger.Divide(1));

        JsonNode found = diagnosis(ledger.byKey, has(1, "waiting").and(is("STUCK"))
                .and(one -> one.at("/causes/0/kind").asString().equals("HELD")));

        assertThat(summary(found))
                .isEqualTo("It is stuck because its handler threw ArithmeticException on Divide T ago,"
                        + " and keepOrder holds it; 1 message waits.");
    }

    @Test
    void aPausedTypeStopsOtherInstancesAndBirthsAndItsLongInboxIsSearchedOnlyInPart() {
        Born<Shelf> culprit = born(Shelf.class, Shelf.Open::new);
        Born<Shelf> victim = born(Shelf.class, Shelf.Open::new);
        Born<Shelf> unborn = born(Shelf.class, Shelf.Open::new);
        system().send(unborn.id, new Shelf.Close());
        diagnosis(unborn.byId, is("ABSENT"));
        system().send(culprit.id, new Shelf.Divide(0));
        panic();
        system().send(culprit.id, new Shelf.Divide(1));
        system().send(victim.id, new Shelf.Divide(2));
        system().send(victim.address, new Shelf.Divide(3));
        system().send(system().all(Shelf.class), new Shelf.Divide(4));
        system().send(new Shelf.Open(unborn.key), new Shelf.Divide(5));
        String because = " is stuck because Shelf " + culprit.id
                + " threw ArithmeticException on Divide T ago, which pauses the type Shelf; ";

        JsonNode found = diagnosis(victim.byId, has(3, "waiting"));
        assertThat(summary(found)).isEqualTo("It" + because + "3 messages wait.");
        assertThat(all(found, "waiting", "/message/by")).containsExactlyInAnyOrder("2", "3", "4");
        assertThat(all(found, "waiting", "/kind")).containsExactlyInAnyOrder("MESSAGE", "MESSAGE", "BROADCAST");

        JsonNode birth = diagnosis(unborn.byKey, has(2, "waiting"));
        assertThat(summary(birth)).isEqualTo("Its birth" + because + "2 messages wait.");
        assertThat(birth.get("causes").findValuesAsString("kind")).containsExactly("TYPE_PAUSED", "BIRTH");

        system().sendAll(Collections.nCopies(100_000, culprit.id), id -> id, _ -> new Shelf.Divide(1));
        JsonNode partial = diagnosis(victim.byId, one -> one.at("/parts/waiting").has("unknown"));
        assertThat(summary(partial)).endsWith("; at least 3 messages wait.");
        system().resume(panic().number(), ResumeAction.SKIP_MESSAGE).join();
        diagnosis(unborn.byKey, is("OK"));
    }

    @Test
    void aPausedSystemStopsAll() {
        Born<Wallet> wallet = born(Wallet.class, Wallet.Open::new);
        Id<Till> till = system().spawn(new Till.Install());
        panic();

        JsonNode found = diagnosis(wallet.byKey, is("STUCK"));

        assertThat(summary(found)).isEqualTo("It is stuck because Till " + till
                + " threw UnsupportedOperationException on Install T ago, which pauses all of domain "
                + system().domain() + ".");
        assertThat(found.get("parts").findValues("unknown")).isEmpty();
        assertThat(found.get("parts").propertyNames()).contains("holds", "tasks");
        assertThat(summary(diagnosis("Till/instances/" + till, is("STUCK"))))
                .startsWith("It is stuck because its handler threw UnsupportedOperationException on Install");
    }

    @Test
    void aSlowHandlerIsNamedAndWhatItKeepsFromBeingReadIsUnknown() {
        Born<Customer> ada = born(Customer.class, Customer.Join::new);
        var _ = system().ask(ada.id, new Customer.Dawdle(true));
        var _ = system().ask(ada.id, new Customer.Review());
        try {
            for (String path : List.of(ada.byId, ada.byKey)) {
                JsonNode found = diagnosis(path, is("STUCK"));
                assertThat(summary(found)).startsWith("It is stuck because a handler in its partition has been running"
                        + " for T (").contains("Customer.dawdle");
                assertThat(found.at("/parts/waiting").has("total")).isFalse();
                assertThat(found.get("parts").findValues("unknown")).hasSizeGreaterThanOrEqualTo(5);
            }
        } finally {
            Customer.GO_ON.release();
        }
        panic();
        assertThat(all(diagnosis(ada.byKey, has(1, "waiting")), "waiting", "/kind")).containsExactly("QUESTION");
    }

    @Test
    void owedAnswersAlarmsAndTimersAreListed() {
        Born<Customer> ada = born(Customer.class, Customer.Join::new);
        Born<Customer> bob = born(Customer.class, Customer.Join::new);
        var _ = system().ask(ada.id, new Customer.Review());
        var _ = system().ask(ada.id, new Customer.Checkout("r1"));
        var _ = system().ask(ada.id, new Customer.Checkout("r1"));
        var _ = system().ask(ada.id, new Customer.Checkout("r2"));
        system().sendEvery(Duration.ofHours(2), ada.id, new Customer.Visit("often"));
        system().sendAfter(Duration.ofHours(1), ada.id, new Customer.Leave());
        system().sendAfter(Duration.ofHours(1), bob.id, new Customer.Leave());

        JsonNode found = diagnosis(ada.byKey,
                has(2, "timers").and(has(0, "waiting")).and(one -> summary(one).contains("owe 3")));

        assertThat(summary(found)).isEqualTo("It is not stuck, and no message waits for it; it may owe 3 answers.");
        assertThat(found.at("/parts/answers/entries")
                .valueStream()
                .map(one -> one.get("question").asString() + " " + one.get("requests") + " " + one.get("handles")))
                .containsExactlyInAnyOrder(Customer.Review.class.getName() + " 0 1",
                        Customer.Checkout.class.getName() + " 2 0");
        assertThat(all(found, "alarms", "/name")).containsExactly("reminder");
        assertThat(all(found, "timers", "/messageClass"))
                .containsExactly(Customer.Leave.class.getName(), Customer.Visit.class.getName());
        assertThat(found.at("/parts/timers/entries/1/periodMillis").asLong()).isEqualTo(7_200_000);
    }

    @Test
    void parkedMessagesHoldsAndTasksAreThoseOfTheInstance() {
        Born<Wallet> wallet = born(Wallet.class, Wallet.Open::new);
        Born<Wallet> other = born(Wallet.class, Wallet.Open::new);
        system().send(other.address, new Wallet.Credit("other"));
        system().send(other.id, new Wallet.PayOut("other"));
        system().send(wallet.id, new Wallet.PayOut("invoice 7"));
        Bookings.of(system())
                .hold("order 1", List.of(Hold.of(wallet.id).withItem(3).withAmount(250).withOwner("ada l")),
                        Duration.ofHours(1))
                .join();

        JsonNode found = diagnosis(wallet.byKey, is("DELAYED").and(has(0, "waiting")));
        assertThat(summary(found)).isEqualTo("It is not paused, but its task transfer has failed, and is repeated.");
        assertThat(all(found, "tasks", "/reference")).containsExactly("invoice 7");
        assertThat(all(found, "tasks", "/failure")).singleElement().asString().contains("closed for invoice 7");
        assertThat(found.at("/parts/holds/entries").toString())
                .contains("\"item\":3,\"amount\":250,\"request\":\"order 1\",\"owner\":\"ada l\"");
        assertThatObject(found).matches(has(1, "holds")).matches(has(0, "parked"));

        system().send(wallet.id, new Wallet.Credit("by id"));
        diagnosis(wallet.byKey, has(1, "parked"));
        for (int i = 0; i < 21; i++) {
            system().send(wallet.address, new Wallet.Credit("by key"));
        }
        JsonNode parked = diagnosis(wallet.byId, has(22, "parked").and(has(0, "waiting")));
        assertThat(summary(parked))
                .isEqualTo("It is not paused, but 22 messages are parked: Credit failed with RefusedException T ago.");
        assertThat(all(parked, "parked", "/message/note")).hasSize(20).startsWith("by id", "by key");
    }

    @Test
    void aDeadInstanceHasItsDeadLetters() {
        Born<Customer> ada = born(Customer.class, Customer.Join::new);
        system().send(ada.id, new Customer.Leave());
        system().send(ada.id, new Customer.Visit("by id"));
        system().send(ada.address, new Customer.Visit("by key"));

        JsonNode byId = diagnosis(ada.byId, has(1, "deadLetters"));
        JsonNode byKey = diagnosis(ada.byKey, has(1, "deadLetters"));

        assertThat(summary(byKey)).isEqualTo("There is no such Customer.");
        assertThatObject(byId).matches(is("ABSENT"));
        assertThat(all(byId, "deadLetters", "/message/shop")).containsExactly("by id");
        assertThat(all(byKey, "deadLetters", "/message/shop")).containsExactly("by key");
    }
}
