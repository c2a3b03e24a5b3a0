package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.kay.Actor;
import io.kay.KeyAddress;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Spawn;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.migration.Migration;

/** What is stored gets a value for a new field from the code of the release, or the start is refused. */
@Slow
@Promise(page = "docs/changing-actors.md",
        value = "A new field gets its value from the code of the release, or the start is refused")
class NewFieldsTest {

    @TempDir private Path directory;
    private Releases releases;

    enum Role { ADMIN, READER }

    record Spot(int x, int y) {}

    @BeforeEach
    void begin() {
        releases = new Releases(directory, true);
    }

    @ActorType(name = "User")
    static class First {
        @Key private String login;

        public void greet() {}
    }

    private void storeAnn() {
        releases.open(releases.of(First.class), kay -> kay.actors(First.class).of("ann").greet());
    }

    @ActorType(name = "User")
    static class Spawned {
        @Key private String login;
        private Role role;
        private String token;
        private Instant since;
        private Integer age;
        private BigDecimal credit;
        private Spot spot;
        private KeyAddress<Spawned> boss;

        @Spawn
        public void join(KeyAddress<Spawned> boss) {
            role = Role.READER;
            token = "secret";
            since = Instant.MAX;
            age = 18;
            credit = BigDecimal.TEN;
            spot = new Spot(1, 2);
            this.boss = boss;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachFieldThatOnlyABirthAssignsIsRefusedWithTheLinesToWrite(boolean commits) {
        releases = new Releases(directory, commits);
        storeAnn();

        assertThat(releases.refusal(Spawned.class)).contains("User.token:", "User.since:", "User.age:",
                "User.credit:", "User.spot:", "User.boss:", "@Nullable Role role", "@Backfill(\"...\") Role role",
                "Role role = ...;", "@Migration(1) void fillRole() { role = ...; ")
                .doesNotContain("@Backfill(\"...\") KeyAddress");
    }

    @Test
    void aTypeWithoutInstancesNeedsNoValue() {
        releases.open(releases.of(First.class), _ -> {});

        releases.open(releases.of(Spawned.class), kay -> assertThat(kay.actors(Spawned.class).count()).isZero());
    }

    @ActorType(name = "User")
    abstract static class WithAccessors implements Actor<WithAccessors> {
        @Key
        abstract String login();

        abstract Role role();

        abstract void role(Role value);
    }

    @Test
    void anAccessorIsRefusedToo() {
        storeAnn();

        assertThat(releases.refusal(WithAccessors.class)).contains("@Backfill(\"...\") Role role")
                .doesNotContain("initializer", "@Migration");
    }

    @ActorType(name = "User")
    static class Stated {
        @Key private String login;
        private Role role = Role.ADMIN;
        private String token = "";
        private Spot spot = new Spot(0, 0);
        private @Nullable Instant since;
        @Backfill("0") private Integer age;
        private long points;
        private List<String> tags;

        @Spawn
        public void join() { age = 18; }

        public String show() { return role + " [" + token + "] " + spot + " " + since + " " + age + points + tags; }
    }

    @Test
    void anInitializerOrAnAnnotationIsTheWayOutEvenIfItSaysZero() {
        storeAnn();

        releases.run(Stated.class, ann -> assertThat(ann.show()).isEqualTo("ADMIN [] Spot[x=0, y=0] null 00[]"));
    }

    abstract static class WithRole {
        @Key protected String login;
        protected Role role;

        @Spawn
        public void join() { role = Role.READER; }

        public Role role() { return role; }
    }

    @ActorType(name = "User")
    static class Migrated extends WithRole {
        @Migration(1)
        void promote() { role = Role.ADMIN; }
    }

    @ActorType(name = "User")
    static class MigratedByAHelper extends WithRole {
        @Migration(1)
        void demote() { assign(Role.READER); }

        private void assign(Role given) { role = given; }
    }

    @ActorType(name = "User")
    static class PartlyMigrated extends WithRole {
        @Migration(1)
        void demote() {
            if (login.equals("bob")) {
                role = Role.READER;
            }
        }
    }

    @ActorType(name = "User")
    static class MigratedLater extends WithRole {
        @Migration(value = 1, online = true)
        void demote() { role = Role.READER; }
    }

    @Test
    void aMigrationMustAssignItInEachInstanceBeforeAnyHandlerRuns() {
        storeAnn();

        assertThat(releases.refusal(PartlyMigrated.class)).contains("User.role:");
        assertThat(releases.refusal(MigratedLater.class)).contains("User.role:", "not online");
        assertThat(releases.of(MigratedByAHelper.class).dryRun()).anyMatch(line -> line.contains("role=READER"));
        releases.run(Migrated.class, ann -> assertThat(ann.role()).isEqualTo(Role.ADMIN));
    }

    record Grant(int door) {}

    record RoleGrant(int door, Role role, int uses) {}

    record BackfilledGrant(int door, @Backfill("READER") Role role, int uses) {}

    abstract static class Grants<G> {
        @Key protected String login;
        protected @Nullable G field;
        protected List<G> elements;
        protected Map<String, List<G>> packed;

        public void put(int place, G grant) {
            switch (place) {
                case 0 -> field = grant;
                case 1 -> elements.add(grant);
                case 2 -> packed.put("a", List.of(grant));
                default -> packed.put("a", List.of());
            }
        }

        public String show() { return field + " " + elements + " " + packed; }
    }

    @ActorType(name = "User")
    static class OldGrants extends Grants<Grant> {}

    @ActorType(name = "User")
    static class RoleGrants extends Grants<RoleGrant> {}

    @ActorType(name = "User")
    static class BackfilledGrants extends Grants<BackfilledGrant> {}

    private void storeGrant(int place) {
        releases.open(releases.of(OldGrants.class),
                kay -> kay.actors(OldGrants.class).of("ann").put(place, new Grant(7)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aNewComponentIsRefusedWhereARecordIsStored(int place) {
        storeGrant(place);

        assertThat(releases.refusal(RoleGrants.class)).containsOnlyOnce("@Nullable Role role")
                .contains("User." + List.of("field", "elements", "packed").get(place) + ".role:");
        releases.run(BackfilledGrants.class, ann -> assertThat(ann.show()).contains("[door=7, role=READER, uses=0]"));
    }

    @Test
    void butNotWhileNoneIs() {
        storeGrant(3);

        releases.run(RoleGrants.class, ann -> assertThat(ann.show()).isEqualTo("null [] {a=[]}"));
    }

    @ActorType(name = "User")
    static class Promoting {
        @Key private String login;

        @Formerly("NewFieldsTest.First.Greet")
        public void greet(Role role) {}
    }

    @ActorType(name = "User")
    static class Greeting {
        @Key private String login;
        private String seen = "";

        @Formerly("NewFieldsTest.First.Greet")
        public void greet(@Backfill("READER") Role role, int times) { seen = role + " " + times; }

        public String seen() { return seen; }
    }

    @Test
    void aNewParameterIsRefusedWhileACallWaits() {
        storeAnn();
        assertThat(releases.of(Promoting.class).dryRun()).contains("User: 1 instances unchanged");
        releases.open(releases.of(First.class), kay -> kay.system()
                .timer("greeting")
                .sendAfter(Duration.ofHours(1), kay.actors(First.class).all(),
                        kay.actors(First.class).message(First::greet)));

        assertThat(releases.refusal(Promoting.class)).contains("@Backfill(\"...\") Role role",
                "kay.snapshot.discard-messages");
        releases.open(releases.of(Greeting.class), kay -> {
            kay.advance(Duration.ofHours(2));
            assertThat(kay.actors(Greeting.class).existing("ann").seen()).isEqualTo("READER 0");
        });
    }

    record Visit(String place, @Nullable Spot spot, Optional<String> note, ZonedDateTime time, BigDecimal fee,
            List<Integer> rooms) {}

    @ActorType(name = "User")
    static class Collected {
        private static final Visit VISIT = new Visit("hall", new Spot(0, 1), Optional.empty(),
                ZonedDateTime.of(2027, 1, 2, 3, 4, 5, 6, ZoneOffset.ofHours(2)), new BigDecimal("1.50"), List.of(3));

        @Key private String login;
        private List<String> roles = new ArrayList<>(List.of("USER", ""));
        private Set<Role> rights = new HashSet<>(Set.of(Role.ADMIN));
        private List<Long> numbers = List.of(5L, 0L);
        @MaxLength(3) private List<Integer> bounded = List.of(1, 2);
        private List<@Nullable String> gaps = Arrays.asList(null, "a");
        private List<Visit> visits = List.of(VISIT);
        private List<List<Double>> rows = List.of(List.of(0.5), List.of());
        private Map<String, Integer> limits = new HashMap<>(Map.of("week", 7, "day", 1, "", 0));
        private Map<Integer, Spot> spots = Map.of(10, new Spot(1, 2), -3, new Spot(3, 4), 9, new Spot(5, 6));
        private Map<Role, String> titles = Map.of(Role.READER, "reader", Role.ADMIN, "admin");
        private Map<YearMonth, Visit> months = Map.of(YearMonth.of(2027, 2), VISIT);
        private Optional<List<String>> optional = Optional.of(List.of("x"));
        private byte[] salt = {1, -2};

        public String show() {
            return List.of(roles, rights, numbers, bounded, gaps, visits, rows, new TreeMap<>(limits),
                    new TreeMap<>(spots), new TreeMap<>(titles), months, Arrays.toString(salt)) + " " + optional
                    + List.of(limits.containsKey("day"), spots.containsKey(-3), spots.containsKey(10),
                            titles.containsKey(Role.ADMIN), rights.contains(Role.ADMIN));
        }

        public void revoke() { roles.clear(); }
    }

    @Test
    void aNewCollectionHasTheElementsOfItsInitializer() {
        storeAnn();

        releases.run(Collected.class, ann -> assertThat(ann.show()).isEqualTo(new Collected().show()));
    }

    @Test
    void soGoingBackCountsOneThatWasEmptiedAsALoss() {
        releases.open(releases.of(Collected.class), kay -> kay.actors(Collected.class).of("ann").revoke());

        assertThat(releases.refusal(First.class)).contains("User.roles (1 value)");
    }

    @ActorType(name = "User")
    static class Numbered {
        @Key private String login;
        private List<Integer> roles;

        public void grant(int role) { roles.add(role); }
    }

    @ActorType(name = "User")
    static class Named {
        @Key private String login;
        private List<String> roles = List.of("USER");

        @Migration(1)
        void name(List<Integer> roles) { roles.forEach(role -> this.roles.add("R" + role)); }

        public List<String> roles() { return List.copyOf(roles); }
    }

    @Test
    void aCollectionThatAMigrationFillsFromItsFormerTypeIsNotNew() {
        releases.open(releases.of(Numbered.class), kay -> kay.actors(Numbered.class).of("ann").grant(4));

        releases.run(Named.class, ann -> assertThat(ann.roles()).containsExactly("R4"));
    }
}
