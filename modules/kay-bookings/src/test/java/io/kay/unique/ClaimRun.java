package io.kay.unique;

import static io.kay.unique.User.NAME;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.Instance;
import io.kay.PanicScope;
import io.kay.ResumeAction;
import io.kay.dispatch.ActorTypeDefinitions;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.simulation.CrashingDomains;
import io.kay.simulation.CrashingDomains.Domain;
import io.kay.simulation.Simulation;
import io.kay.unique.User.Deed;

/** One simulated life of users who want the same few names, in domains with commits that crash and move. One thread. */
@SuppressWarnings("deprecation")
final class ClaimRun implements AutoCloseable {

    static final String TWO_OWNERS = "a name with two living owners";
    static final String STUCK = "a name that nobody has can be claimed";
    static final String LEFT = "a claim that its living owner has given up";

    /** What the runs must come across, or they would show little. */
    enum Seen {
        BIRTH,
        REFUSED_BIRTH,
        CLAIMED,
        FREED,
        TAKEN,
        REFUSED,
        GIVEN_UP,
        DEATH,
        EXPIRY,
        KILL,
        CRASH,
        MOVE
    }

    private static final List<String> NAMES = List.of("ada", "bob", "eve");
    private static final int EVENTS = 120;
    private static final int MAX_STEPS = 100_000;

    private final Set<Seen> seen = EnumSet.noneOf(Seen.class);
    private final List<Id<User>> users = new ArrayList<>();
    private final SplittableRandom random;
    private final Simulation simulation;
    private final CrashingDomains domains;
    private final FailurePolicy policy;
    /** Nothing crashes, moves or pauses, so no claim has to wait for its weekly check. */
    private final boolean calm;
    private boolean changed;

    private ClaimRun(long seed) throws IOException {
        random = new SplittableRandom(seed);
        simulation = Simulation.seeded(seed);
        policy = random.nextBoolean() ? FailurePolicy.PANIC : FailurePolicy.UNDO;
        calm = random.nextInt(3) == 0;
        domains = new CrashingDomains(simulation, 2 + random.nextInt(2), this::application);
        simulation.faults().delay(0.1).reorder(0.1);
    }

    /** Throws if the seed shows a fault. */
    static Set<Seen> run(long seed) throws IOException {
        try (ClaimRun run = new ClaimRun(seed)) {
            for (int i = 0; i < EVENTS; i++) {
                run.act();
            }
            run.settle();
            run.audit();
            run.living().forEach(user -> run.await(run.system().ask(user.id(), new User.Act(Deed.VANISH, ""))).join());
            run.audit();
            return run.seen;
        }
    }

    private void application(ActorSystemBuilder builder) {
        User.Witness witness = (user, what) -> {
            seen.add(what);
            changed = true;
            if (!users.contains(user)) {
                users.add(user);
            }
        };
        Claims.addTo(builder.actorType(ActorTypeDefinitions.of(User.class), new Dependencies() {
            @Override
            public <T> T get(int index, Class<T> parameter) {
                return parameter.cast(witness);
            }
        }));
        builder.failurePolicy(policy).panicScope(PanicScope.INSTANCE);
    }

    private void act() {
        Domain domain = any(domains.all());
        int choice = random.nextInt(calm ? 12 : 0, 100);
        if (!domain.isUp()) {
            resume(domain);
        } else if (choice < 4) {
            seen.add(Seen.CRASH);
            domain.crash();
        } else if (choice < 6) {
            seen.add(Seen.MOVE);
            domain.stop();
        } else if (choice < 9) {
            var _ = domain.engine().ask(anyUser(), new User.Act(Deed.THROW, ""));
        } else if (choice < 12) {
            resolvePanics(domain.engine());
        } else if (choice < 20) {
            pass(Duration.ofSeconds(random.nextInt(8) == 0 ? 200 : random.nextInt(12)));
        } else {
            request(domain.engine());
        }
        var _ = run(random.nextInt(30));
    }

    private void resume(Domain domain) {
        domain.resume(random.nextInt(domains.all().size()));
        changed = true;
    }

    private void resolvePanics(ActorSystem system) {
        if (system.isPanicked() && random.nextBoolean()) {
            seen.add(Seen.KILL);
            var _ = system.resume(_ -> true, ResumeAction.KILL_INSTANCE);
        } else {
            var _ = system.rollBackAndDrop(_ -> true);
        }
    }

    private void request(ActorSystem system) {
        Claims claims = Claims.of(system);
        String plain = any(NAMES);
        String upper = plain.toUpperCase(Locale.ROOT);
        String name = any(List.of(plain, plain, plain, upper, upper, upper.charAt(0) + plain.substring(1)));
        var _ = switch (random.nextInt(12)) {
            case 0, 1, 2 -> claims.trySpawn(new User.Join(name, random.nextInt(8) == 0));
            case 3, 4, 5, 6 -> claims.claim(NAME, anyUser(), name);
            case 7, 8 -> claims.free(NAME, anyUser());
            default -> system.ask(anyUser(), new User.Act(
                    any(List.of(Deed.RENAME, Deed.RENAME, Deed.FREE, Deed.REGRET, Deed.LEAVE, Deed.VANISH)), name));
        };
    }

    private <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    private Id<User> anyUser() {
        List<Instance<User>> living = living();
        return living.isEmpty() ? Id.none() : any(living).id();
    }

    private List<Instance<User>> living() {
        return users.stream().flatMap(user -> simulation.instance(user).stream()).toList();
    }

    /** The oracle of each step. A name appears only by a handler of a user, or when a domain resumes. */
    private Map<String, Id<User>> owners() {
        changed = false;
        Map<String, Id<User>> owners = new HashMap<>();
        for (Instance<User> user : living()) {
            String name = user.state().get("name").toString().toLowerCase(Locale.ROOT);
            if (!name.isEmpty()) {
                assertThat(owners.put(name, user.id())).as("%s: %s of %s", TWO_OWNERS, name, user.id()).isNull();
            }
        }
        return owners;
    }

    /** Returns whether all has come to rest. */
    private boolean run(int steps) {
        for (int i = 0; i < steps; i++) {
            if (!simulation.step()) {
                return true;
            }
            if (changed) {
                var _ = owners();
            }
        }
        return false;
    }

    private void pass(Duration time) {
        long end = simulation.time() + time.toNanos();
        do {
            assertThat(run(MAX_STEPS)).as("the domains come to rest").isTrue();
        } while (simulation.moveToTimer(end));
    }

    private void settle() {
        for (Domain domain : domains.all()) {
            if (!domain.isUp()) {
                resume(domain);
            }
        }
        pass(Duration.ofSeconds(1));
        while (domains.all().stream().anyMatch(domain -> domain.engine().isPanicked())) {
            domains.all().forEach(domain -> resolvePanics(domain.engine()));
            pass(Duration.ofSeconds(1));
        }
        pass(Duration.ofSeconds(40));
    }

    private void audit() {
        assertThat(living()).as("users without a first name, or with changes that wait")
                .allMatch(user -> user.state().get("signedUp").equals(true)
                        && user.state().get("kayClaimChanges").equals(List.of()));
        Engine system = system();
        assertThat(await(system.parked().list(10)).join()).isEmpty();
        Claims claims = Claims.of(system);
        Map<String, Id<User>> owners = owners();
        for (String name : NAMES) {
            if (calm && !owners.containsKey(name)) {
                var claim = await(system.ask(Claim.at(NAME.key(name)), new Claim.Who()));
                assertThat(claim.isCompletedExceptionally() || simulation.instance(claim.join().owner()).isEmpty())
                        .as(LEFT)
                        .isTrue();
            }
            if (owners.containsKey(name)) { // with a journal, a handler that is rolled back may send such a doubt
                var claim = Claim.at(NAME.key(name));
                system.send(claim, new Claim.Doubt(await(system.ask(claim, new Claim.Who())).join().ticket()));
                var _ = run(MAX_STEPS);
            }
            var found = await(claims.find(NAME, name));
            var newcomer = claims.trySpawn(new User.Join(name, false));
            var _ = run(MAX_STEPS);
            assertThat(newcomer.state()).as("%s, and no other: %s", STUCK, name)
                    .isEqualTo(owners.containsKey(name) ? Future.State.FAILED : Future.State.SUCCESS);
            assertThat(found.join()).as("the owner of %s", name).isEqualTo(Optional.ofNullable(owners.get(name)));
        }
    }

    private Engine system() {
        return domains.all().getFirst().engine();
    }

    private <T> CompletableFuture<T> await(CompletableFuture<T> future) {
        assertThat(run(MAX_STEPS) && future.isDone()).as("an answer comes").isTrue();
        return future;
    }

    @Override
    public void close() throws IOException {
        domains.close();
    }
}
