package io.kay.internal.turn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.Panic;
import io.kay.PanicScope;
import io.kay.PanickedException;
import io.kay.RefusedException;
import io.kay.ResumeAction;
import io.kay.failure.FailurePolicy;
import io.kay.test.ActorTestKit;
import io.kay.turn.Account;
import io.kay.turn.Account.Limit;
import io.kay.turn.Account.Open;
import io.kay.turn.Bank;

class RefusedBirthsTest {

    private static final String REASON = "The limit of an account is negative: -1";

    private final ActorTestKit kit = ActorTestKit.of(Account.class, Bank.class)
            .settings(system -> system.failurePolicy(FailurePolicy.PANIC).panicScope(PanicScope.TYPE))
            .seed(1);

    @AfterEach
    void stop() {
        kit.close();
    }

    @Test
    void theIdComesOnceTheHandlerHasReturned() {
        Id<Account> account = kit.trySpawn(new Open(5));

        assertThat(kit.state(account)).containsEntry("limit", 5);
    }

    @Test
    void whoTriesToSpawnLearnsWhyTheBirthIsRefused() {
        assertThatThrownBy(() -> kit.trySpawn(new Open(-1))).isInstanceOf(RefusedException.class)
                .hasMessage(REASON)
                .satisfies(refusal -> assertThat(refusal.getStackTrace()).isEmpty());

        assertThat(kit.count(Account.class)).isZero();
        assertThat(kit.panics()).isEmpty();
    }

    @Test
    void messagesToARefusedInstanceAreDeadLetters() {
        int companions = Account.COMPANIONS.get();
        Id<Account> account = kit.spawn(new Open(-1));
        kit.send(account, new Account.Refuse());
        kit.run();

        assertThat(kit.deadLetters()).containsExactly(new DeadLetter("Account", account, new Account.Refuse()));
        assertThatThrownBy(() -> kit.ask(account, new Limit())).hasMessageContaining("is dead");
        assertThat(kit.count(Account.class)).isZero();
        assertThat(kit.panics()).isEmpty();
        assertThat(Account.COMPANIONS).hasValue(companions);
    }

    @Test
    void whatTheHandlerHadSentIsWithdrawn() {
        Id<Bank> bank = kit.spawn(new Bank.Found());
        kit.spawn(new Open(-1, bank));

        kit.run();
        assertThat(kit.trace()).anyMatch(line -> line.contains("Open")).noneMatch(line -> line.contains("Seen"));
    }

    @Test
    void slotsOfRefusedInstancesServeAgain() {
        int refused = 2000;
        Set<Integer> slots = new HashSet<>();
        for (int i = 0; i < refused; i++) {
            slots.add(Id.slot(kit.spawn(new Open(-1)).bits()));
            kit.run();
        }

        assertThat(slots).hasSizeLessThan(refused);
        Id<Account> last = kit.trySpawn(new Open(3));
        assertThat(kit.ask(last, new Limit())).isEqualTo(3);
    }

    @Test
    void aHandlerLearnsWhatBecomesOfABirth() {
        Id<Bank> bank = kit.spawn(new Bank.Found());
        kit.send(bank, new Bank.Wish(-1));
        kit.expect(new Bank.Refused("RefusedException: " + REASON)).to(bank);

        kit.send(bank, new Bank.Wish(7));
        kit.expect(Bank.Opened.class, opened -> kit.state(opened.account()).get("limit").equals(7)).to(bank);

        kit.allowPanics();
        kit.send(bank, new Bank.Wish(Account.UNLUCKY));
        kit.expect(Bank.Refused.class, refused -> refused.reason().startsWith("PanickedException")).to(bank);
    }

    @Test
    void anyOtherHandlerThatThrowsTheExceptionPanics() {
        kit.allowPanics();
        Id<Account> account = kit.trySpawn(new Open(5));
        kit.send(account, new Account.Refuse());
        kit.run();

        assertThat(kit.panics()).extracting(Panic::id).containsExactly(account);
    }

    @Test
    void whoTriesToSpawnLearnsOfAPanic() {
        kit.allowPanics();
        assertThatThrownBy(() -> kit.trySpawn(new Open(Account.UNLUCKY))).isInstanceOf(PanickedException.class)
                .hasMessageContaining("Open");

        CompletableFuture<Id<Account>> next = kit.system().trySpawn(new Open(5));
        assertThat(next).isCompletedExceptionally(); // the type is paused

        long panic = kit.panics().getFirst().number();
        var _ = kit.system().resume(panic, ResumeAction.SKIP_MESSAGE);
        kit.run();
        assertThat(kit.trySpawn(new Open(5))).isNotNull();
    }
}
