package io.kay.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.InboxFullException;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.index.Explanation;
import io.kay.internal.reply.Throttled;
import io.kay.query.Query;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.Simulation;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;
import io.kay.transaction.Taken;
import io.kay.transaction.Unique;

@Slow
@Promise(page = "docs/unique-values.md", value = "The entries of a former unique rule are purged")
class UniqueTest {

    @ActorType(name = "Member")
    public static class Free {

        @Key private long number;
        private @Nullable String mail;

        public void change(String value) {
            mail = value.isEmpty() ? null : value;
        }
    }

    @ActorType(name = "Member")
    public static class Exact {

        @Key private long number;
        @Unique private @Nullable String mail;

        public void change(String value) {
            mail = value;
        }
    }

    @ActorType(name = "Member")
    @Formerly("io.kay.internal.transaction.UniqueTest.Exact")
    public static class Loose {

        @Key private long number;
        @Unique(ignoreCase = true) private @Nullable String mail;

        public void change(String value) {
            mail = value;
        }
    }

    private static void everywhere(ActorTestKitBuilder.Scenario scenario) {
        ActorTestKit.of(Purse.class, Person.class).seeds(3, scenario);
        ActorTestKit.of(Purse.class, Person.class).machines(3).seeds(3, scenario);
    }

    private static Person join(ActorTestKit kay, String mail, String nick) {
        return kay.actors(Person.class).of(kay.actors(Person.class).create(born -> born.join(mail, nick)));
    }

    private static void assertTaken(String field, Runnable call) {
        assertThatThrownBy(call::run).isInstanceOfSatisfying(RefusedException.class,
                refused -> assertThat(refused.reason()).isEqualTo(new Taken(field)));
    }

    @Test
    void aRefusedSignUpLeavesNothingBehind() {
        everywhere(kay -> {
            join(kay, "Ann@example.com", "ann");

            assertTaken("mail", () -> join(kay, " ａnn@EXAMPLE.com ", "other"));
            assertTaken("nick", () -> join(kay, "bob@example.com", "ann"));
            assertThatThrownBy(() -> join(kay, "a\u200Bnn@example.com", ""))
                    .hasMessageContaining("mail has the invisible or unknown character U+200B");
            assertThatThrownBy(() -> join(kay, "a".repeat(257), "")).hasMessageContaining("use at most 256");
            join(kay, "bob@example.com", "Ann");
            kay.run();

            assertThat(Query.from(kay.actors(Person.class)).count().join()).isEqualTo(2);
            assertThat(kay.actors(Purse.class).of("welcomes").cents()).isEqualTo(2);
        });
    }

    @Test
    void namesOfAnyScriptAreTakenAndInvisibleCharactersMakeNoTwin() {
        ActorTestKit.of(Purse.class, Person.class).seeds(1, kay -> {
            for (String name : List.of("نامه\u200Cای", "ශ්\u200Dරී", "അവന്\u200D", "ជា\u200Bតិ", "שלום!\u200F",
                    "ᠨᠡᠷ\u180Eᠡ", "葛\uDB40\uDD00城", "I ☕\uFE0F", "👩\u200D🔬", "1\uFE0F\u20E3", "Tea™\uFE0F")) {
                String bare = name.replaceAll("[\\p{Cf}\\x{FE0F}\\x{E0100}]", "");
                Person owner = join(kay, name, name);

                assertThat(owner.mail()).isEqualTo(name);
                assertTaken("mail", () -> join(kay, bare, ""));
                assertTaken("nick", () -> join(kay, "", name + "\u200D"));
                assertThat(Query.from(kay.actors(Person.class)).where(Person__Fields.MAIL.is(bare)).count().join())
                        .isOne();
                owner.change(bare, "");
                assertTaken("mail", () -> join(kay, name, ""));
                owner.leave();
            }
            kay.run();
            assertThat(kay.actors(Claim.class).count()).isZero();
            for (String region : List.of("gbsct\177", "gbwls\177")) {
                String tags = region.chars().mapToObj(c -> Character.toString(0xE0000 + c)).reduce("", String::concat);
                join(kay, "🏴" + tags, "");
                assertThatThrownBy(() -> join(kay, "علی" + tags, "")).hasMessageContaining("U+E0067");
            }
            assertThatThrownBy(() -> join(kay, "علی\u202E", "")).hasMessageContaining("U+202E");
            assertThatThrownBy(() -> join(kay, "\u200C", "")).hasMessageContaining("U+200C");
        });
    }

    @Test
    void twoInstancesSwapTheirValuesAndADeathFreesThem() {
        everywhere(kay -> {
            Person ann = join(kay, "a", "");
            Person bob = join(kay, "b", "");

            kay.transactions().run(() -> {
                ann.change("", "");
                bob.change("a", "");
                ann.change("b", "");
            });
            bob.leave();

            assertTaken("mail", () -> join(kay, "b", ""));
            assertThat(kay.transactions().get(() -> join(kay, "a", "").mail())).isEqualTo("a");
        });
    }

    @Test
    void aLookupReadsOneRowAndMakesNoDeadLetter() {
        everywhere(kay -> {
            IntStream.range(0, 10).forEach(number -> join(kay, "P" + number, ""));
            Query<Person> all = Query.from(kay.actors(Person.class));

            assertThat(all.where(Person__Fields.MAIL.is("p3")).explain().join()).isEqualTo(new Explanation(true, 1, 1));
            assertThat(all.where(Person__Fields.MAIL.is("nobody")).count().join()).isZero();
            assertThat(all.where(Person__Fields.MAIL.is("p3").not()).count().join()).isEqualTo(9);
            assertThat(all.where(Person__Fields.NICK.isNull()).count().join()).isEqualTo(10);
            assertThat(kay.deadLetters()).isEmpty();
        });
    }

    @Test
    void neitherRivalsNorLookupsKeepAnIdleOwnerAlive() {
        everywhere(kay -> {
            join(kay, "a", "");
            kay.advance(Duration.ofHours(20));
            assertTaken("mail", () -> join(kay, "a", ""));
            assertThat(Query.from(kay.actors(Person.class)).where(Person__Fields.MAIL.is("a")).count().join()).isOne();

            kay.advance(Duration.ofHours(20));

            assertThat(Query.from(kay.actors(Claim.class)).count().join()).isZero();
            assertThat(join(kay, "a", "").mail()).isEqualTo("a");
        });
    }

    @Test
    void whatIsSentAfterABirthFindsItsInstance() {
        everywhere(kay -> {
            Actors<Person> people = kay.actors(Person.class);
            List<Id<Person>> ids = IntStream.range(0, 10)
                    .mapToObj(number -> people.spawn(people.birth(born -> born.join("p" + number, ""))))
                    .toList();

            ids.forEach(id -> people.send(id, Person::greet));
            people.send(people.all(), Person::greet);

            assertThat(ids).allMatch(id -> people.of(id).greet() == 3);
        });
    }

    private static ActorSystemBuilder version(Path folder, Class<?> type) {
        return new ActorSystemBuilder().actorType(type)
                .actorType(Person.class)
                .workers(1)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(folder))
                .commits(true);
    }

    @Test
    void aRuleCanBeAddedChangedRemovedAndAddedAgain(@TempDir Path folder) {
        try (ActorSystem system = version(folder, Free.class).start()) {
            system.together(() -> IntStream.range(0, 1000)
                    .forEach(number -> system.actors(Free.class)
                            .send(number, member -> member.change("m" + Math.max(1, number)))));
            Query.from(system.actors(Free.class)).count().join(); // closing would store some messages unread
        }
        assertThat(String.join("\n", version(folder, Exact.class).dryRun()))
                .contains("Member.mail becomes unique: 1000 values", "of which 1 repeat", "have the same value");
        try (ActorSystem system = version(folder, Exact.class).start()) {
            Actors<Exact> members = system.actors(Exact.class);
            assertTaken("mail", () -> members.of(-1).change("m999"));
            members.of(0).change("M2");
            assertTaken("mail", () -> members.of(-1).change("m1")); // the other of the two still has it
        }
        assertThat(version(folder, Exact.class).dryRun()).noneMatch(line -> line.contains("becomes unique"));
        try (ActorSystem system = version(folder, Loose.class).start()) {
            assertTaken("mail", () -> system.actors(Loose.class).of(-1).change("M999"));
        }
        try (ActorSystem system = version(folder, Free.class).start()) {
            system.actors(Free.class).of(999).change("new");
        }
        try (ActorSystem system = version(folder, Loose.class).start()) {
            assertTaken("mail", () -> system.actors(Loose.class).of(-1).change("NEW"));
            system.actors(Loose.class).of(-1).change("m999");
        }
    }

    @Test
    void theEntriesOfAFormerRuleArePurgedOnceAllDomainsHaveLeftIt() throws IOException {
        Simulation simulation = Simulation.seeded(1);
        AtomicReference<Class<?>> version = new AtomicReference<>(Exact.class);
        try (CrashingDomains domains = new CrashingDomains(simulation, 2,
                builder -> builder.actorType(version.get()).actorType(FirstUseTest.Guest.class))) {
            ActorSystem first = domains.all().getFirst().engine();
            IntStream.range(0, 20).forEach(number -> first.actors(Exact.class).of(number).change("m" + number));
            IntStream.range(0, 5)
                    .forEach(number -> first.actors(FirstUseTest.Guest.class).of(number).register("g" + number));
            version.set(Free.class);

            for (int domain = 0; domain < 2; domain++) {
                domains.all().get(domain).crash();
                domains.all().get(domain).resume(domain);
                long end = simulation.time() + Duration.ofSeconds(5).toNanos();
                while (simulation.step() || simulation.moveToTimer(end)) {
                    assertThat(domains.all().get(domain).engine().panics()).isEmpty();
                }
                assertThat(
                        domains.all().stream().mapToLong(each -> each.engine().actors(Claim.class).countHere()).sum())
                        .isEqualTo(domain == 0 ? 25 : 5);
            }
        }
    }

    @Test
    void theLastRuleCanBeRemovedAndAddedAgain(@TempDir Path folder) {
        Function<Class<?>, ActorSystem> start = type -> new ActorSystemBuilder().actorType(type)
                .workers(1)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(folder))
                .commits(true)
                .start();
        try (ActorSystem system = start.apply(Exact.class)) {
            system.actors(Exact.class).of(1).change("a");
            system.actors(Exact.class).of(2).change("b");
        }
        try (ActorSystem system = start.apply(Free.class)) {
            system.actors(Free.class).of(2).change("");
        }
        try (ActorSystem system = start.apply(Exact.class)) {
            assertTaken("mail", () -> system.actors(Exact.class).of(3).change("a"));
            assertThat(Query.from(system.actors(Claim.class)).count().join()).isOne();
        }
    }

    /** Without a seed, a partition uses up its immediate retries before a link has its first step. */
    @Test
    void theFirstValueOfAClusterWaitsForNoTimer() {
        try (ActorTestKit kay = ActorTestKit.of(Exact.class).machines(2).inOrder()) {
            kay.actors(Exact.class).of(0).change("a");

            assertTaken("mail", () -> kay.actors(Exact.class).of(1).change("a"));
        }
    }

    @Test
    void aNewRuleWaitsForAllDomains() throws IOException {
        Simulation simulation = Simulation.seeded(1);
        AtomicReference<Class<?>> version = new AtomicReference<>(Exact.class);
        try (CrashingDomains domains =
                new CrashingDomains(simulation, 2, builder -> builder.actorType(version.get()))) {
            Actors<Exact> before = domains.all().getFirst().engine().actors(Exact.class);
            IntStream.range(0, 20).forEach(number -> before.of(number).change("m" + number));
            int near = IntStream.range(0, 20)
                    .filter(number -> Id.domain(before.find(number).join().orElseThrow().bits()) == 0)
                    .findFirst()
                    .orElseThrow();
            version.set(Loose.class);
            domains.all().getFirst().crash();
            domains.all().getFirst().resume(0);
            Actors<Loose> members = domains.all().getFirst().engine().actors(Loose.class);

            CompletableFuture<Void> early = members.run(near, member -> member.change("other"));
            while (!early.isDone()) {
                var _ = simulation.step() || simulation.moveToTimer(Long.MAX_VALUE);
            }
            assertThat(early.exceptionNow()).isInstanceOf(InboxFullException.class)
                    .hasMessageContaining("claim their stored values of Member.mail")
                    .hasCauseInstanceOf(Throttled.Unavailable.class);

            domains.all().getLast().crash();
            domains.all().getLast().resume(1);
            while (simulation.step()) {
                assertThat(domains.all().getLast().engine().panics()).isEmpty();
            }
            IntStream.range(0, 20)
                    .filter(number -> number != near)
                    .forEach(number -> assertTaken("mail", () -> members.of(near).change("M" + number)));
        }
    }
}
