package com.example.unique.shop;

import static com.example.unique.shop.Customer.EMAIL;
import static com.example.unique.shop.Customer.NICK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import com.example.unique.shop.Customer.Banned;
import com.example.unique.shop.Customer.SignUp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyTakenException;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.FromTier;
import io.kay.fixtures.Tier;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;
import io.kay.unique.Claim;
import io.kay.unique.Claims;
import io.kay.unique.InvalidValue;
import io.kay.unique.Search;
import io.kay.unique.Taken;
import io.kay.unique.Unique;

/** The cases of the guide, under both policies. */
@ParameterizedClass
@EnumSource(FailurePolicy.class)
@FromTier(Tier.CI)
@SuppressWarnings("deprecation")
class ClaimsTests {

    private static final Taken TAKEN = new Taken("email");

    private final FailurePolicy policy;
    private ActorTestKit kay;
    private Claims claims;

    ClaimsTests(FailurePolicy policy) {
        this.policy = policy;
    }

    private ActorTestKitBuilder kit(FailurePolicy chosen) {
        return ActorTestKit.of(Customer.class, Guest.class)
                .failurePolicy(chosen)
                .settings(system -> Claims.addTo(system.panicScope(PanicScope.INSTANCE)));
    }

    private void check(Runnable test) {
        check(kit(policy), test);
    }

    private void check(ActorTestKitBuilder kit, Runnable test) {
        kit.seeds(3, started -> {
            kay = started;
            claims = Claims.of(kay.system());
            test.run();
        });
    }

    private Id<Customer> signUp(String email) {
        return claims.trySpawn(new SignUp(email)).join();
    }

    private Optional<Id<Customer>> find(String email) {
        return claims.find(EMAIL, email).join();
    }

    private long claimsLeft() {
        kay.run();
        return kay.count(Claim.class);
    }

    private static Record reason(CompletableFuture<?> call) {
        Throwable failure = catchThrowable(call::join);
        assertThat(failure).cause().isInstanceOf(RefusedException.class);
        return ((RefusedException) failure.getCause()).reason();
    }

    @Test
    void aCustomerSignsUpChangesTheAddressIsFoundAndDeleted() {
        check(() -> {
            Id<Customer> ada = signUp(" Ada@Example.com\n");
            assertThat(kay.state(ada)).containsEntry("email", "Ada@Example.com");
            assertThat(find("ADA@example.com")).contains(ada);

            assertThat(claims.claim(EMAIL, ada, "Lovelace@example.com").join()).isEqualTo("Lovelace@example.com");
            assertThat(find("lovelace@example.com")).contains(ada);
            assertThat(find("ada@example.com")).isEmpty();
            assertThat(claimsLeft()).isOne();

            kay.send(ada, new Customer.Delete());
            assertThat(find("lovelace@example.com")).isEmpty();
            assertThat(claimsLeft()).isZero();
        });
    }

    @Test
    void theFormerValueCanBeTakenAsSoonAsTheCallerHears() {
        check(() -> {
            Id<Customer> ada = signUp("a@x");
            claims.claim(EMAIL, ada, "b@x").join();
            assertThat(find("a@x")).isEmpty();
            Id<Customer> bob = signUp("a@x");
            claims.free(EMAIL, bob).join();
            claims.claim(EMAIL, ada, "a@x").join();

            assertThat(kay.state(bob)).containsEntry("email", "");
            assertThat(claimsLeft()).isOne();
        });
    }

    @Test
    void aSignUpThatIsRefusedLeavesNothing() {
        check(() -> {
            Id<Customer> ada = claims.trySpawn(new Customer.SignUpWithNick("a@x", "ada")).join();

            assertThat(reason(claims.trySpawn(new SignUp("A@x")))).isEqualTo(TAKEN);
            assertThat(reason(claims.trySpawn(new SignUp("b@banned")))).isEqualTo(new Banned("banned"));
            assertThat(reason(claims.trySpawn(new SignUp(" ")))).isInstanceOf(InvalidValue.class);
            assertThat(reason(claims.trySpawn(new Customer.SignUpWithNick("b@x", "ada")))).isEqualTo(new Taken("nick"));

            assertThat(claimsLeft()).isEqualTo(2);
            assertThat(kay.count(Customer.class)).isOne();
            assertThat(claims.find(NICK, "ada").join()).contains(ada);
            assertThat(claims.find(NICK, "Ada").join()).isEmpty();
        });
    }

    @Test
    void aSignUpThatNobodyWaitsForEndsToo() {
        check(() -> {
            Id<Customer> ada = kay.spawn(new SignUp("a@x"));
            kay.run();
            assertThat(find("a@x")).contains(ada);

            kay.spawn(new SignUp("a@x"));
            kay.advance(Duration.ofSeconds(6));
            assertThat(kay.count(Customer.class)).isOne();
        });
    }

    @Test
    void aSignUpThatFailsAfterItsBirthSaysThatItMayTakeEffect() {
        check(ActorTestKit.of(Customer.class)
                .failurePolicy(FailurePolicy.PANIC)
                .settings(system -> Claims.addTo(system.partitions(1))), () -> {
                    kay.allowPanics();
                    Id<Customer> bob = signUp("b@x");
                    var ada = claims.trySpawn(new SignUp("a@x"));
                    kay.send(bob, new Customer.Break());

                    assertThat(catchThrowable(ada::join)).cause()
                            .isInstanceOfSatisfying(PanickedException.class,
                                    why -> assertThat(why.mayTakeEffect()).isTrue());
                    kay.system().resume().join();
                    kay.advance(Duration.ofSeconds(6));
                    assertThat(find("a@x")).isPresent();
                });
    }

    @Test
    void ofRivalsOneWins() {
        check(() -> {
            List<CompletableFuture<Id<Customer>>> rivals =
                    List.of("a@x", "A@x", "a@X").stream().map(email -> claims.trySpawn(new SignUp(email))).toList();
            kay.run();

            assertThat(rivals).filteredOn(CompletableFuture::isCompletedExceptionally)
                    .map(ClaimsTests::reason)
                    .containsExactly(TAKEN, TAKEN);
            assertThat(kay.count(Customer.class)).isOne();
        });
    }

    @Test
    void theChangesOfOneOwnerTakeEffectInOrder() {
        check(() -> {
            Id<Customer> ada = signUp("a@x");
            kay.send(ada, new Customer.Move("b@x"));
            kay.send(ada, new Customer.Forget());
            kay.send(ada, new Customer.Move("a@x"));
            kay.send(ada, new Customer.Move("c@x"));
            kay.send(ada, new Customer.Move("c@x"));
            assertThat(kay.ask(ada, new Customer.ChangeEmail("C@x"))).isEqualTo("C@x");

            assertThat(kay.state(ada)).containsEntry("email", "C@x").containsEntry("trouble", "");
            assertThat(claimsLeft()).isOne();
        });
    }

    @Test
    void aSwapIsRefused() {
        check(() -> {
            Id<Customer> ada = signUp("a@x");
            Id<Customer> bob = signUp("b@x");
            var first = claims.claim(EMAIL, ada, "b@x");
            var second = claims.claim(EMAIL, bob, "a@x");

            assertThat(List.of(reason(first), reason(second))).containsOnly(TAKEN);
            assertThat(find("a@x")).contains(ada);
            assertThat(find("b@x")).contains(bob);
        });
    }

    @Test
    void ifClaimedRefusesTheFormerValueStays() {
        check(() -> {
            Id<Customer> ada = signUp("a@x");

            assertThat(reason(claims.claim(EMAIL, ada, "a@banned"))).isEqualTo(new Banned("banned"));

            assertThat(kay.state(ada)).containsEntry("email", "a@x");
            assertThat(find("a@x")).contains(ada);
            assertThat(claimsLeft()).isOne();
        });
    }

    @Test
    void ifClaimedThrowsTheFormerValueStays() {
        check(() -> {
            kay.allowFailures().allowPanics();
            Id<Customer> ada = signUp("a@x");
            var change = claims.claim(EMAIL, ada, "a@broken");
            kay.run();
            kay.system().resume().join();

            assertThat(catchThrowable(change::join)).cause().isInstanceOf(PanickedException.class);
            assertThat(kay.state(ada)).containsEntry("email", "a@x");
            assertThat(find("a@x")).contains(ada);
            assertThat(claimsLeft()).isOne();
            assertThat(kay.parked()).isEmpty();
        });
    }

    @Test
    void aHandlerLearnsWhyItsClaimFailed() {
        check(() -> {
            Id<Customer> ada = signUp("a@x");
            signUp("b@x");

            kay.send(ada, new Customer.Move("B@x"));
            kay.run();
            assertThat(kay.state(ada)).containsEntry("trouble", "B@x: This email is taken; choose another");
            kay.send(ada, new Customer.Move(""));
            kay.run();
            assertThat(kay.state(ada)).containsEntry("trouble", ": The email is blank; enter one");
            assertThat(reason(kay.system().ask(ada, new Customer.ChangeEmail("b@x")))).isEqualTo(TAKEN);
        });
    }

    @Test
    void aHandlerFindsAnOwner() {
        check(() -> {
            Id<Customer> ada = signUp("a@x");
            Id<Customer> bob = signUp("b@x");

            kay.send(bob, new Customer.Refer("A@x"));
            kay.run();
            assertThat(kay.state(bob)).containsEntry("referrer", ada);
            kay.send(ada, new Customer.Vanish());
            kay.run();
            kay.send(bob, new Customer.Refer("a@x"));
            kay.send(bob, new Customer.Refer("nobody@x"));
            kay.send(bob, new Customer.Refer(""));
            kay.run();
            assertThat(kay.state(bob)).containsEntry("referrer", Id.none()).containsEntry("trouble", "");
            assertThat(find(" ")).isEmpty();
            assertThat(find("x".repeat(10_000))).isEmpty();
            assertThat(kay.count(Search.class)).isZero();
        });
    }

    @Test
    void aDeathFreesTheValueAtOnceAndItsClaimWithinAWeek() {
        check(() -> {
            Id<Customer> ada = signUp("a@x");
            Id<Customer> bob = signUp("b@x");
            kay.send(ada, new Customer.Vanish());
            kay.send(bob, new Customer.Vanish());

            assertThat(find("a@x")).isEmpty();
            Id<Customer> heir = signUp("a@x");
            assertThat(claimsLeft()).isEqualTo(2);
            kay.advance(Duration.ofDays(7));
            assertThat(claimsLeft()).isOne();
            assertThat(find("a@x")).contains(heir);
        });
    }

    @Test
    void aHandlerThatIsRolledBackFreesNothing() {
        check(() -> {
            Id<Customer> ada = signUp("a@x");
            assertThat(reason(kay.system().ask(ada, new Customer.AlmostDelete()))).isNull();
            kay.run();

            assertThat(reason(claims.trySpawn(new SignUp("a@x")))).isEqualTo(TAKEN);
        });
    }

    @Test
    void aPausedOwnerKeepsItsValueAndAKilledOneDoesNot() {
        check(kit(FailurePolicy.PANIC), () -> {
            kay.allowPanics();
            Id<Customer> ada = signUp("a@x");
            Id<Customer> bob = signUp("b@x");
            kay.send(ada, new Customer.Break());
            kay.send(bob, new Customer.Move("a@x"));
            kay.advance(Duration.ofDays(15));
            assertThat(kay.state(bob)).containsEntry("email", "b@x");
            assertThat(kay.state(bob).get("trouble")).asString().contains("has not answered for a minute");

            kay.system().resume(_ -> true, ResumeAction.KILL_INSTANCE).join();
            claims.claim(EMAIL, bob, "a@x").join();
            assertThat(claimsLeft()).isOne();
        });
    }

    @Test
    void theChecksOfItsClaimLetAnOwnerExpire() {
        check(() -> {
            claims.trySpawn(new Guest.Arrive(1, "a@x")).join();
            kay.advance(Duration.ofDays(63));
            assertThat(kay.count(Guest.class)).isZero();
            assertThat(claims.find(Guest.EMAIL, "a@x").join()).isEmpty();
            kay.advance(Duration.ofDays(63));
            assertThat(claimsLeft()).isZero();
        });
    }

    @Test
    void ownersWithAKeyHaveValuesOfTheirOwn() {
        check(() -> {
            signUp("a@x");
            assertThat(reason(claims.trySpawn(new Guest.Arrive(-1, "a@x")))).isNull();
            Id<Guest> guest = claims.trySpawn(new Guest.Arrive(1, "a@x")).join();
            assertThat(catchThrowable(claims.trySpawn(new Guest.Arrive(1, "b@x"))::join)).cause()
                    .isInstanceOf(KeyTakenException.class);

            KeyAddress<Guest> room = new KeyAddress<>(Guest.class, 1);
            claims.claim(Guest.EMAIL, room, "b@x").join();
            assertThat(claims.find(Guest.EMAIL, "b@x").join()).contains(guest);
            claims.free(Guest.EMAIL, room).join();
            assertThat(claimsLeft()).isOne();
        });
    }

    @Test
    void existingInstancesClaimWhatTheyHave() {
        check(() -> {
            List<Id<Customer>> old =
                    List.of("a@x", "b@x", "B@x").stream().map(email -> kay.spawn(new Customer.Import(email))).toList();
            for (int i = 0; i < 2; i++) {
                kay.send(kay.system().all(Customer.class), new Customer.ClaimEmail());
                assertThat(claimsLeft()).isEqualTo(2);
            }

            assertThat(find("a@x")).contains(old.getFirst());
            assertThat(old).filteredOn(id -> !kay.state(id).get("trouble").equals("")).hasSize(1);
        });
    }

    @Test
    void claimingAgainMovesAValueToAnotherRule() {
        check(() -> {
            Id<Customer> ada = kay.spawn(new Customer.Import(""));
            claims.claim(Unique.exact(Customer.class, "email"), ada, "Ada@x").join();
            assertThat(find("Ada@x")).isEmpty();

            kay.send(ada, new Customer.ClaimEmail());
            assertThat(claimsLeft()).isOne();
            assertThat(find("ADA@x")).contains(ada);
        });
    }

    @Test
    void anOwnerOnAnotherMachineKeepsItsValueWhileItIsCutOff() {
        check(kit(policy).machines(2), () -> {
            List<String> emails = List.of("a@x", "b@x", "c@x", "d@x"); // so that each machine has some of the claims
            emails.forEach(email -> Claims.of(kay.machine(1).system()).trySpawn(new SignUp(email)).join());
            kay.network().cut(0, 1);
            emails.forEach(email -> kay.spawn(new SignUp(email)));
            kay.advance(Duration.ofDays(8));
            kay.network().heal();
            kay.run();

            assertThat(emails).allMatch(email -> Id.domain(find(email).orElseThrow().bits()) == 1);
            assertThat(kay.count(Customer.class)).as("customers on the first machine").isZero();
        });
    }
}
