package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import io.kay.Actors;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyTakenException;
import io.kay.LimitExceededException;
import io.kay.NoSuchInstanceException;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.failure.FailurePolicy;
import io.kay.failure.Refusal;
import io.kay.hidden.Hidden;
import io.kay.index.Index;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.GeneratedVersion;
import io.kay.internal.row.IndexedType;
import io.kay.parking.ParkedMessage;
import io.kay.plain.Calls;
import io.kay.query.Query;
import io.kay.test.ActorTestKit;

/** Each way to call a plain class, and what its fields can be. */
class CallsTest {

    enum Role { BUYER, SELLER }

    @Refusal
    record TooLittle(List<Long> entries) {}

    record Touch() implements Question<Wallet, Void> {}

    record TouchLater() implements Question<Wallet, Void> {}

    @ActorType
    static class Wallet {

        private final Consumer<Object> shelf;
        private World world;
        private Id<Wallet> id;
        private Alarm bonus;
        @Key private String customer;
        @Index private long balance;
        @Hidden private String pin = "secret-pin";
        private List<Long> entries = new ArrayList<>();
        private Set<Role> roles = EnumSet.of(Role.BUYER);

        Wallet(Consumer<Object> shelf) { this.shelf = Objects.requireNonNull(shelf); }

        public void add(long cents) { balance += cents; entries.add(cents); }

        public long deposit(@RequestId(keep = "1h") @MaxLength(3) String request, long cents) {
            add(cents);
            return balance;
        }

        public long balance() { return balance; }

        public void pay(String to, long cents) {
            add(-cents);
            world.send(Wallet.class, to, other -> other.add(cents));
            if (balance < 0) {
                throw new RefusedException(new TooLittle(entries));
            }
        }

        public void match(String other) {
            world.ask(Wallet.class, other, Wallet::balance)
                    .thenSend(id, theirs -> Calls.message(Wallet.class, own -> own.add(theirs)));
        }

        public Id<Note> promise() {
            roles.add(Role.SELLER);
            bonus.after(Duration.ofHours(1));
            world.sendAfter(Duration.ofHours(2), id, world.message(Wallet.class, own -> own.add(20)));
            return world.create(Note.class, note -> note.write("for " + customer));
        }

        @OnAlarm("bonus")
        void reward() { add(1); }

        public void leak() { shelf.accept(entries); shelf.accept(bonus); }

        @SuppressWarnings("kay") // the test is of what happens then
        public void forget() { pin = null; }

        public void blab(@Hidden String secret) { throw new IllegalStateException(pin + " " + secret); }

        public Fate close() { return balance == 0 ? Fate.DIE : Fate.LIVE; }

        @Receive
        void touch(Touch touch) { balance++; }

        @Receive
        void touch(TouchLater touch, Answer<Void> answer) { world.answer(answer, null); }
    }

    @ActorType
    static class Note {

        private String text;

        @Spawn
        public void write(String text) { this.text = text; }

        public String text() { return text; }
    }

    @ActorType
    static class Member {

        @Key private long number;
        private String name;

        @Spawn
        public void join(String name) { this.name = name; }

        public String name() { return number + name; }
    }

    private final List<Object> leaked = new ArrayList<>();
    private Consumer<Object> shelf = leaked::add;
    private final ActorTestKit kay = ActorTestKit.of(Wallet.class, Note.class, Member.class)
            .dependency(Consumer.class, thing -> shelf.accept(thing))
            .failurePolicy(FailurePolicy.UNDO)
            .commits()
            .inOrder()
            .allowFailures();
    private final Actors<Wallet> wallets = kay.actors(Wallet.class);
    private final Wallet ann = wallets.of("ann");

    @AfterEach
    void stop() { kay.close(); }

    @Test
    void aKeyCreatesItsInstanceAtFirstUseAndAnAddressNever() {
        assertThatThrownBy(wallets.existing("ann")::balance).isInstanceOf(NoSuchInstanceException.class);
        assertThatThrownBy(wallets.of(wallets.key("ann"))::balance).isInstanceOf(NoSuchInstanceException.class);
        assertThat(ann.deposit("a", 5)).isEqualTo(5);
        wallets.run("bob", wallet -> wallet.add(1)).join();
        wallets.send(wallets.all(), wallet -> wallet.add(10));

        assertThat(wallets.ask(wallets.find("ann").join().orElseThrow(), Wallet::balance).join()).isEqualTo(15);
        assertThat(kay.collect(wallets.all(), wallets.question(Wallet::balance), Collectors.<Long>toSet()))
                .containsOnly(15L, 11L);
    }

    @Test
    void referencesToOneInstanceAreEqual() {
        Actors<Member> members = kay.actors(Member.class);
        Actors<Note> notes = kay.actors(Note.class);
        Id<Note> note = notes.create(born -> born.write("hi"));

        assertThat(wallets.existing("ann")).isEqualTo(ann).hasSameHashCodeAs(ann).isNotEqualTo(wallets.of("bob"));
        assertThat(Set.of(members.of(7))).contains(members.existing(7L)).doesNotContain(members.of(8));
        assertThat(notes.of(note)).isEqualTo(notes.existing(note))
                .isNotEqualTo(notes.of(notes.create(born -> born.write("hi"))));
    }

    @Test
    void aReferenceAndARequestIdOutliveACrash() {
        ann.deposit("a", 5);
        kay.crash();

        assertThat(ann.deposit("a", 5)).isEqualTo(5);
        assertThat(ann.deposit("b", 5)).isEqualTo(10);
    }

    @Test
    void aSpawnMethodAloneCreates() {
        Member seven = kay.actors(Member.class).of(7);
        assertThatThrownBy(seven::name).isInstanceOf(NoSuchInstanceException.class);
        seven.join("ann");

        assertThatThrownBy(() -> seven.join("bob")).isInstanceOf(KeyTakenException.class);
        assertThat(seven.name()).isEqualTo("7ann");
        Actors<Note> notes = kay.actors(Note.class);
        assertThat(notes.of(notes.create(note -> note.write("hi"))).text()).isEqualTo("hi");
        assertThatThrownBy(notes::create).hasMessageContaining("a lambda that calls a @Spawn method");
    }

    @Test
    void aHandlerSendsAsksCreatesAndSetsTimers() {
        ann.add(9);
        ann.pay("bob", 2);
        kay.expect(wallets.message(wallet -> wallet.add(2))).to(wallets.key("bob"));
        ann.match("bob");
        Id<Note> note = ann.promise();
        kay.advance(Duration.ofHours(3));

        assertThat(kay.state(wallets.key("ann")).get("entries")).isEqualTo(List.of(9L, -2L, 2L, 1L, 20L));
        assertThat(kay.actors(Note.class).of(note).text()).isEqualTo("for ann");
    }

    @Test
    void aRefusalIsThrownAsItIsWithTheListThatItWasGiven() {
        assertThatThrownBy(() -> ann.pay("bob", 2)).isInstanceOfSatisfying(RefusedException.class,
                refusal -> assertThat(refusal.reason()).isEqualTo(new TooLittle(List.of(-2L))));
        wallets.send("ann", wallet -> wallet.pay("bob", 2));

        assertThat(kay.parked()).singleElement()
                .extracting(ParkedMessage::messageClass)
                .isEqualTo(Wallet.class.getName() + "$Pay");
        assertThat(ann.balance()).isZero();
        assertThat(kay.count(Wallet.class)).isZero();
    }

    @Test
    void aFateIsAnsweredAndCarriedOut() {
        ann.add(1);
        assertThat(ann.close()).isEqualTo(Fate.LIVE);
        ann.add(-1);

        assertThat(ann.close()).isEqualTo(Fate.DIE);
        assertThat(kay.count(Wallet.class)).isZero();
    }

    @Test
    void aRecordMayAskForNothing() {
        ann.add(1);

        assertThat(kay.ask(wallets.key("ann"), new Touch())).isNull();
        assertThat(kay.ask(wallets.key("ann"), new TouchLater())).isNull();
        assertThat(kay.collect(wallets.all(), new Touch(), Collectors.counting())).isOne();
        assertThat(ann.balance()).isEqualTo(3);
    }

    @Test
    void queriesAndIndexesSeeTheFields() {
        ann.add(5);
        wallets.of("bob").promise();

        assertThat(Query.from(wallets).where(CallsTest_Wallet__Fields.BALANCE.is(5L)).count().join()).isOne();
        assertThat(IndexedType.fieldsOf(ActorTypeDefinitions.of(Wallet.class))).containsExactly("balance");
        assertThat(Query.from(wallets).where(CallsTest_Wallet__Fields.ROLES.contains(Role.SELLER)).count().join())
                .isOne();
        assertThat(kay.state(wallets.key("bob")).get("roles")).hasToString("[BUYER, SELLER]");
    }

    @Test
    void hiddenFieldsAndParametersStayHidden() {
        wallets.send("ann", wallet -> wallet.blab("swordfish"));

        ParkedMessage parked = kay.parked().getFirst();
        assertThat(parked.causeMessage() + parked.after()).contains("pin=").doesNotContain("secret-pin", "swordfish");
    }

    @Test
    void whatACallWasGivenDoesNotWorkInTheCallOfAnotherInstance() {
        ann.leak();
        List<Throwable> thrown = new ArrayList<>();
        shelf = _ -> Collections.addAll(thrown, catchThrowable(((List<?>) leaked.getFirst())::size),
                catchThrowable(((Alarm) leaked.getLast())::isSet));
        IntStream.range(0, 8).forEach(other -> wallets.of("other" + other).leak());

        assertThat(thrown).hasSize(32)
                .allSatisfy(each -> assertThat(each)
                        .hasMessageMatching(".*Wallet.(entries|bonus) was used after the call.*"));
    }

    @Test
    void aHandlerThatWouldWaitSendsNothing() {
        shelf = _ -> wallets.of("bob").add(1);

        assertThatThrownBy(ann::leak).cause().hasMessageContaining("use world.of, world.send");
        assertThat(kay.find(wallets.key("bob"))).isEmpty();
    }

    @Test
    void aWrongCallNamesTheWayOut() {
        assertThatThrownBy(() -> wallets.send("ann", _ -> {})).hasMessageContainingAll("no method of its Wallet",
                "make one call");
        assertThatThrownBy(ann::reward).hasMessageContainingAll("Wallet.reward", "call a public method");
        assertThatThrownBy(wallets.of(7)::balance)
                .hasMessageContaining("Wallet.customer is of type String, not Integer");
        assertThatThrownBy(() -> ann.deposit("long", 1)).isInstanceOf(LimitExceededException.class)
                .hasMessageContaining("request has 4 characters; at most 3");
        assertThat(kay.count(Wallet.class)).isZero();
        assertThatThrownBy(ann::forget).cause().hasMessageContainingAll("Wallet.pin", "null");
    }

    @Test
    void theProcessorWritesTheVersionOfTheEngine() {
        assertThat(ActorTypeDefinitions.of(Wallet.class).getClass().getAnnotation(GeneratedVersion.class).value())
                .isEqualTo(GeneratedVersion.CURRENT);
    }
}
