package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Answer;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.domain.DomainListener;
import io.kay.fixtures.Slow;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.route.OtherDomains;
import io.kay.plain.AnswersLater;
import io.kay.simulation.CrashingDomains.Domain;
import io.kay.subscription.PageWatcher;
import io.kay.subscription.SubscriptionListener;
import io.kay.transaction.Missing;
import io.kay.transaction.Taken;
import io.kay.transaction.Transactions;
import io.kay.transaction.Unique;
import io.kay.value.GeneratedKey;

/**
 * Stored files name some classes of the engine. This opens two killed domains that have each of them in use, so it
 * fails if one moves without keeping its stored name. {@link StoredRetriesTest} does that for {@code Overtaken}.
 */
@Slow
class StoredNamesTest {

    private static final String FILE = "names-8.zip";
    private static final Id<?> PAGE = new Id<>(Id.bits(OtherDomains.FIRST_GUEST, 1, 0, 1));
    /** Its entry lies in domain 0. */
    private static final String WANTED = "Tower";

    /** These three live in domain 0. */
    private static final long HALL = 0;
    private static final long RIVAL = 1;
    private static final long ABSENT = 4;
    /** These three live in domain 1. */
    private static final long RENAMED = 2;
    private static final long PORTER = 3;
    private static final long FAILED = 6;

    @ActorType
    public static class Room implements SubscriptionListener, PageWatcher {
        private World world;
        @Key private long number;
        @Unique private @Nullable String title;
        private List<String> heard;
        private List<Long> audiences;
        private List<Answer<String>> knocks;

        public void rename(@RequestId String request, String to) { title = to; }

        public String title() { return title == null ? "" : title; }

        public String visit(@RequestId String request, long other) { return world.existing(Room.class, other).title(); }

        public void listen(Id<Room> self, List<Long> traits) {
            audiences.addAll(traits);
            world.watchPage(PAGE);
            var _ = world.sendAfter(Duration.ofHours(1), self, new SubscriptionListener.Ended(7));
        }

        public void ended(SubscriptionListener.Ended ended) { heard.add("subscription " + ended.subscription()); }

        public void gone(DomainListener.DomainGone gone) { heard.add("page " + gone.holds(PAGE)); }

        public List<String> heard() { return heard; }

        public List<Long> audiences() { return audiences; }

        @AnswersLater
        public String knock(@RequestId String request) {
            return world.answerLater(answer -> world.send(Room.class, PORTER, porter -> porter.keep(answer)));
        }

        public void keep(Answer<String> knock) { knocks.add(knock); }

        public void admit() {
            knocks.forEach(knock -> world.answer(knock, "come in"));
            knocks.clear();
        }

        public void fail(String why) {
            throw new IllegalStateException(why);
        }
    }

    @ActorType
    public static class Ticket {
        @Key @GeneratedKey private long number;

        @Spawn
        public void open() {}
    }

    @AutoClose private final StoredDomains domains = new StoredDomains(
            builder -> builder.actorType(Room.class).actorType(Ticket.class).transactionRequestIds());

    StoredNamesTest() throws IOException {}

    private ActorSystem system() {
        return domains.get(0).engine();
    }

    private Actors<Room> rooms() {
        return system().actors(Room.class);
    }

    private static @Nullable Record reason(ThrowingCallable call) {
        return catchThrowableOfType(RefusedException.class, call).reason();
    }

    /** The addresses of all instances with a trait. They contain its number, which a snapshot lists by name. */
    private List<Long> audiences() {
        return Stream.of(DomainListener.class, SubscriptionListener.class)
                .map(trait -> system().all(trait).bits())
                .toList();
    }

    private long ticket() {
        return system().actors(Ticket.class).create(Long.class, "ticket", Ticket::open);
    }

    private String order(String outcome) {
        return Transactions.of(system()).request("order", "one").get(String.class, () -> outcome);
    }

    @Test
    void keptRefusalsHaveTheirReasons() throws IOException {
        domains.open(FILE);
        rooms().of(HALL).rename("again", "Lobby");
        rooms().of(ABSENT).rename("new", "Attic");

        assertThat(reason(() -> rooms().of(RIVAL).rename("taken", "Hall"))).isEqualTo(new Taken("title"));
        assertThat(reason(() -> rooms().of(HALL).visit("missing", ABSENT))).isInstanceOf(Missing.class);
    }

    @Test
    void traitsKeepTheirAddressesAndTheirNoticesArrive() throws IOException {
        domains.open(FILE);
        assertThat(rooms().of(HALL).audiences()).isEqualTo(audiences());

        int page = OtherDomains.FIRST_GUEST;
        system().send(system().all(DomainListener.class), new DomainListener.DomainGone(page, page, 0, 1));
        domains.run();

        assertThat(rooms().of(HALL).heard()).containsExactly("subscription 7", "page true");
        assertThat(rooms().of(RIVAL).heard()).isEmpty();
    }

    @Test
    void aLateAnswerReachesItsRequest() throws IOException {
        domains.open(FILE);

        assertThat(rooms().of(HALL).knock("knock")).isEqualTo("come in");
    }

    @Test
    void aMessageOnItsWayToTheParkedOnesArrives() throws IOException {
        domains.open(FILE);
        var parked = domains.get(1).engine().parked().list(10);
        domains.run();

        assertThat(parked.join()).singleElement()
                .satisfies(message -> assertThat(message.causeMessage()).isEqualTo("on purpose"));
    }

    @Test
    void timersEndTheRequestsOfKeysAndTransactions() throws IOException {
        domains.open(FILE);
        assertThat(ticket()).isOne();
        assertThat(order("second")).isEqualTo("first");

        domains.advance(Duration.ofHours(25));

        assertThat(ticket()).isGreaterThan(1);
        assertThat(order("second")).isEqualTo("second");
    }

    @Test
    void uniqueValuesAreTakenAndAChangeThatWaitedForItsClaimGoesOn() throws IOException {
        domains.open(FILE);

        assertThat(reason(() -> rooms().of(RIVAL).rename("new", "Hall"))).isEqualTo(new Taken("title"));
        assertThat(rooms().of(RENAMED).title()).isEqualTo(WANTED);
        assertThat(reason(() -> rooms().of(RIVAL).rename("wanted", WANTED))).isEqualTo(new Taken("title"));
        rooms().of(RIVAL).rename("free", "Cellar");
    }

    /** A start does not look at the name of a class unless it finds such a message, and no file has all of them. */
    @Test
    void theMessagesOfTheEngineKeepTheirStoredNames() {
        assertThat(domains.get(0).partitions().registry().messages().all()).map(type -> type.codec().name())
                .filteredOn(name -> !name.startsWith(StoredNamesTest.class.getName()))
                .containsExactlyInAnyOrder("io.kay.domain.DomainListener$DomainGone",
                        "io.kay.subscription.SubscriptionListener$Ended", "io.kay.message.LateAnswer",
                        "io.kay.parking.run.ParkedBirth", "io.kay.parking.run.Overtaken",
                        "io.kay.turn.transaction.Claim$Open", "io.kay.turn.transaction.Claim$Update",
                        "io.kay.turn.transaction.Claim$Owners", "io.kay.turn.transaction.Receipt$Open",
                        "io.kay.turn.transaction.Receipt$Read", "io.kay.turn.transaction.Receipt$Keep",
                        "io.kay.turn.transaction.Receipt$Forget", "io.kay.turn.transaction.KeyEntry$Open",
                        "io.kay.turn.transaction.KeyEntry$Reserve", "io.kay.turn.transaction.KeyEntry$Keep",
                        "io.kay.turn.transaction.KeyEntry$Read", "io.kay.turn.transaction.KeyEntry$Forget");
    }

    /** How the file was made, before the internals moved below {@code io.kay.internal}. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void write() throws IOException {
        rooms().send(HALL, room -> room.rename("first", "Hall"));
        domains.advance(Duration.ofSeconds(1));
        assertThatThrownBy(() -> rooms().of(RIVAL).rename("taken", "Hall")).isInstanceOf(RefusedException.class);
        assertThatThrownBy(() -> rooms().of(HALL).visit("missing", ABSENT)).isInstanceOf(RefusedException.class);
        assertThat(ticket()).isOne();
        assertThat(order("first")).isEqualTo("first");
        var hall = rooms().find(HALL);
        var _ = rooms().ask(HALL, room -> room.knock("knock"));
        domains.run();
        rooms().of(HALL).listen(hall.join().orElseThrow(), audiences());
        rooms().of(RENAMED).rename("first", "Cellar");
        rooms().of(FAILED).rename("first", "Shed");

        domains.get(0).crash();
        Domain other = domains.get(1);
        Actors<Room> there = other.engine().actors(Room.class);
        there.of(PORTER).admit();
        CompletableFuture<Void> renamed = there.run(RENAMED, room -> room.rename("second", WANTED));
        var _ = other.engine()
                .sendAfter(Duration.ofMillis(1), there.key(FAILED), there.message(room -> room.fail("on purpose")));
        domains.run();
        assertThat(renamed).isNotDone();

        other.stallCommits();
        MessageTypes types = other.partitions().registry().messages();
        List<String> unread = new ArrayList<>();
        while (!unread.contains("ParkedBirth")) {
            domains.step();
            other.partitions().all().forEach(partition -> partition.turn().user().walk((block, offset) -> {
                if (Envelope.kind(block, offset) == Envelope.SPAWN) {
                    unread.add(types.of(Envelope.tag(block, offset)).codec().type().getSimpleName());
                }
                return true;
            }));
        }
        other.commitOnce();
        domains.get(0).resume(0);
        domains.write();
    }
}
