package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.kay.Actors;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Spawn;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageTypes;
import io.kay.parking.ParkedMessage;
import io.kay.simulation.CrashingDomains.Domain;

/**
 * Opens parked messages, retries and timers to keys that were stored before a crash. The files of Ginkgo were written
 * without the overtaking call. In all files, the last commit of a domain has an unread message.
 */
@Slow
@Promise(page = "docs/upgrading.md",
        value = "The parked messages, retries and timers that a release has stored keep working")
class StoredRetriesTest {

    private static final AtomicBoolean BROKEN = new AtomicBoolean();
    private static final Duration SECOND = Duration.ofSeconds(1);
    /** These three live in domain 0. */
    private static final long WAITING = 0;
    private static final long OVERTAKEN = 1;
    private static final long ALSO_WAITING = 4;
    /** These three live in domain 1. */
    private static final long UNDER_WAY = 3;
    private static final long INSTALLED = 6;
    private static final long NOBODY = 2;

    @ActorType
    public static class Resident {
        @Key private long number;
        private String street = "Home";

        public void move(String to) {
            if (BROKEN.get() && to.equals("Old")) {
                throw new IllegalStateException("on purpose");
            }
            street = to;
        }

        public String street() { return street; }
    }

    @ActorType
    public static class Lamp {
        @Key private long number;
        private boolean on;

        @Spawn
        public void install() {}

        public void light() { on = true; }

        public boolean isOn() { return on; }
    }

    @AutoClose private final StoredDomains domains =
            new StoredDomains(builder -> builder.actorType(Resident.class).actorType(Lamp.class));

    StoredRetriesTest() throws IOException {}

    private Actors<Resident> residents() {
        return domains.get(0).engine().actors(Resident.class);
    }

    private Actors<Lamp> lamps() {
        return domains.get(1).engine().actors(Lamp.class);
    }

    private List<String> streets() {
        return LongStream.of(WAITING, OVERTAKEN, ALSO_WAITING, UNDER_WAY)
                .mapToObj(number -> residents().of(number).street())
                .toList();
    }

    private List<ParkedMessage> parked() {
        var listed = domains.get(0).engine().parked().list(10);
        domains.run();
        return listed.join();
    }

    private static long key(ParkedMessage parked) {
        return Long.parseLong(parked.key().orElseThrow());
    }

    /** The retry that was under way has lost its place among later calls, so it waits too. */
    @Test
    void onlyWhatNothingHasOvertakenIsRetried() throws IOException {
        domains.open("retries-8.zip");
        residents().of(ALSO_WAITING).move("New");
        domains.advance(Duration.ofMinutes(2));

        assertThat(streets()).containsExactly("Old", "New", "New", "Home");
        assertThat(parked()).noneMatch(ParkedMessage::isRetriedAutomatically)
                .extracting(StoredRetriesTest::key, parked -> parked.causeMessage().equals("on purpose"))
                .containsExactlyInAnyOrder(tuple(OVERTAKEN, true), tuple(ALSO_WAITING, true), tuple(UNDER_WAY, false));
    }

    @Test
    void theRetriesOfGinkgoGoOnUntilACallOvertakesThem() throws IOException {
        domains.open("retries-ginkgo.zip");
        residents().of(ALSO_WAITING).move("New");
        domains.advance(Duration.ofMinutes(2));

        assertThat(streets()).containsExactly("Old", "Old", "New", "Old");
        assertThat(parked()).singleElement().satisfies(parked -> {
            assertThat(key(parked)).isEqualTo(ALSO_WAITING);
            assertThat(parked.isRetriedAutomatically()).isFalse();
            assertThat(parked.causeMessage()).isEqualTo("on purpose");
            assertThat(parked.deeperMessages()).as("the texts that its evidence lacks").isEmpty();
        });
    }

    @Test
    void noMessageOfATimerToAMissingKeyIsParked() throws IOException {
        domains.open("timers-8.zip");
        assertThat(lamps().of(INSTALLED).isOn()).isFalse();
        domains.advance(Duration.ofHours(2));

        assertThat(lamps().of(INSTALLED).isOn()).isTrue();
        assertThat(parked()).isEmpty();
    }

    /** Ginkgo does not mark what a timer has sent, so that is kept like any other message to a missing key. */
    @Test
    void ofTheTimersOfGinkgoOnlyTheOneThatHadFiredIsParked() throws IOException {
        domains.open("timers-ginkgo.zip");
        assertThat(parked()).singleElement().satisfies(parked -> assertThat(key(parked)).isEqualTo(NOBODY));
        assertThat(lamps().of(INSTALLED).isOn()).isFalse();
        domains.advance(Duration.ofHours(2));

        assertThat(lamps().of(INSTALLED).isOn()).isTrue();
        assertThat(parked()).hasSize(1);
    }

    /** How the files with retries were made. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void writeRetries() throws IOException {
        BROKEN.set(true);
        assertThat(streets()).containsOnly("Home");
        residents().send(UNDER_WAY, resident -> resident.move("Old"));
        domains.run();
        domains.advance(SECOND.dividedBy(2));
        LongStream.of(WAITING, OVERTAKEN, ALSO_WAITING)
                .forEach(number -> residents().send(number, resident -> resident.move("Old")));
        var _ = domains.get(0)
                .engine()
                .sendAfter(SECOND.dividedBy(5), residents().key(OVERTAKEN),
                        residents().message(resident -> resident.move("New")));
        domains.run();

        domains.get(0).stallCommits();
        domains.get(1).stallCommits();
        commitWhenUnread(domains.get(0), "Overtaken");
        commitWhenUnread(domains.get(1), "Move");
        domains.write();
    }

    /** How the files with timers were made. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void writeTimers() throws IOException {
        lamps().of(INSTALLED).install();
        light(INSTALLED, Duration.ofHours(1));
        light(NOBODY, Duration.ofHours(1));
        light(NOBODY, SECOND);
        domains.run();

        domains.get(1).stallCommits();
        commitWhenUnread(domains.get(1), "Light");
        domains.write();
    }

    private void light(long lamp, Duration delay) {
        var _ = domains.get(1).engine().sendAfter(delay, lamps().key(lamp), lamps().message(Lamp::light));
    }

    private void commitWhenUnread(Domain domain, String message) {
        MessageTypes types = domain.partitions().registry().messages();
        List<String> unread = new ArrayList<>();
        while (!unread.contains(message)) {
            domains.step();
            domain.partitions().all().forEach(partition -> partition.turn().user().walk((block, offset) -> {
                if (Envelope.kind(block, offset) == Envelope.MESSAGE) {
                    unread.add(types.of(Envelope.tag(block, offset)).codec().type().getSimpleName());
                }
                return true;
            }));
        }
        domain.commitOnce();
    }
}
