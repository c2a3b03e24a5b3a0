package io.kay.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.DeadLetter;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.LimitExceededException;
import io.kay.Message;
import io.kay.MessageTooLargeException;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;

class MessageLimitsTest {

    private static final String NINE = "123456789";

    record Line(@MaxLength(8) String text) {}

    record Cut(@MaxLength(8) String text) {
        Cut {
            text = text.substring(0, 1);
        }
    }

    @ActorTrait
    interface Titled {
        record Title(String text) implements Message<Titled> {}
    }

    @ActorType
    abstract static class Poster implements Actor<Poster>, Titled {

        record Hang(@Key int number, String text) implements KeyedSpawning<Poster> {}

        record Swap(String text) implements Question<Poster, String> {}

        abstract @Key int number();

        abstract @MaxLength(9) String text();

        abstract void text(String value);

        @Spawn
        void hang(Hang hang) {
            text(hang.text());
        }

        @Receive
        void title(Title title) {
            text(title.text());
        }

        @Receive
        String swap(Swap swap) {
            String before = text();
            text(swap.text());
            return before;
        }
    }

    @ActorType
    abstract static class Plaque implements Actor<Plaque>, Titled {

        record Cast(String text) implements Spawning<Plaque> {}

        record CastTwice(String text) implements Spawning<Plaque> {}

        record Add(Line line, String more) implements Message<Plaque> {}

        record Offer(String text) implements Message<Plaque> {}

        record Append(String text) implements Message<Plaque> {}

        record Check(String text) implements Question<Plaque, String> {}

        record Overflow() implements Question<Plaque, String> {}

        record Read() implements Question<Plaque, String> {}

        abstract @MaxLength(8) String text();

        abstract void text(String value);

        abstract RecordList<Line> lines();

        abstract RecordList<Cut> cuts();

        @Spawn
        void cast(Cast cast) {
            this.text(cast.text);
        }

        @Spawn
        void castTwice(CastTwice cast) {
            text(cast.text().repeat(2));
        }

        @Receive
        void title(Title title) {
            text(title.text());
        }

        @Receive
        void add(Add add) {
            lines().add(add.line());
            lines().add(new Line(add.more()));
        }

        @Receive
        void offer(Offer offer) {
            cuts().add(new Cut(offer.text()));
            if (offer.text().length() > 8) {
                return;
            }
            text(offer.text());
        }

        @Receive
        void append(Append append) {
            cuts().add(new Cut("x"));
            text(text() + append.text());
        }

        @Receive
        String check(Check check) {
            if (check.text().equals(NINE)) {
                throw new RefusedException("its own reason");
            }
            text(check.text());
            return text();
        }

        @Receive
        String overflow(Overflow overflow) {
            text(NINE);
            return text();
        }

        @Receive
        String read(Read read) {
            return text() + " " + cuts().size();
        }
    }

    private final List<DeadLetter> dead = new CopyOnWriteArrayList<>();
    @AutoClose private final Engine system = builder().start();
    private final Id<Plaque> plaque = system.trySpawn(new Plaque.Cast("12345678")).join();

    private ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(Plaque.class)
                .actorType(Poster.class)
                .workers(1)
                .maxMessageBytes(1024)
                .deadLetters(dead::add);
    }

    @Test
    void eachCallRefusesATextThatItsHandlerCouldNotStore() {
        String ten = NINE + "0";
        Titled.Title title = new Titled.Title(ten);
        Poster.Swap swap = new Poster.Swap(ten);
        KeyAddress<Poster> key = new KeyAddress<>(Poster.class, 1);
        Id<Poster> id = system.findOrSpawn(new Poster.Hang(1, "")).join();
        Duration hour = Duration.ofHours(1);
        List<ThrowingCallable> calls = List.of(() -> system.send(id, title), () -> system.send(key, title),
                () -> system.send(new Poster.Hang(2, ""), title),
                () -> system.send(new Poster.Hang(2, ten), new Titled.Title("")),
                () -> system.sendAll(List.of(id), each -> each, _ -> title), () -> system.sendAfter(hour, id, title),
                () -> system.sendEvery(hour, id, title), () -> system.sendAtFixedRate(hour, id, title),
                () -> system.ask(id, swap).join(), () -> system.ask(id, swap, hour).join(),
                () -> system.ask(key, swap).join(), () -> system.ask(key, swap, hour).join(),
                () -> system.collect(system.all(Poster.class), swap, Collectors.toList()).join(),
                () -> system.askNext(system.all(Poster.class), swap, 0, 1).join(),
                () -> system.spawn(new Plaque.Cast(ten)), () -> system.trySpawn(new Plaque.Cast(ten)).join(),
                () -> system.trySpawn(new Poster.Hang(2, ten)).join(),
                () -> system.findOrSpawn(new Poster.Hang(2, ten)).join(),
                () -> system.send(plaque, new Plaque.Add(new Line(ten), "")),
                () -> system.send(plaque, new Plaque.Add(new Line(""), ten)));

        assertThat(calls).allSatisfy(call -> assertThatThrownBy(call).isInstanceOf(LimitExceededException.class)
                .hasMessageContaining("has 10 characters")
                .hasMessageNotContaining(NINE));
        assertThat(system.actors(Poster.class).find(2).join()).isEmpty();
    }

    @Test
    void aTextThatAHandlerMayCopeWithIsDelivered() {
        Id<Poster> poster = system.findOrSpawn(new Poster.Hang(1, "")).join();
        system.send(poster, new Titled.Title(NINE));
        system.send(plaque, new Plaque.Offer(NINE));

        assertThat(system.ask(poster, new Poster.Swap("")).join()).isEqualTo(NINE);
        assertThat(system.ask(plaque, new Plaque.Read()).join()).isEqualTo("12345678 1");
        assertThatThrownBy(system.ask(plaque, new Plaque.Check(NINE))::join).hasRootCauseMessage("its own reason");
    }

    @Test
    void aMessageWhoseTextFailsInTheHandlerIsRolledBackAndParked() {
        system.send(plaque, new Plaque.Append("a"));
        system.send(system.all(Plaque.class), new Plaque.Append("b"));

        assertThat(system.ask(plaque, new Plaque.Read()).join()).isEqualTo("12345678 0");
        await().untilAsserted(() -> assertThat(system.parked().list(10).join()).hasSize(2)
                .allMatch(parked -> parked.is(Plaque.Append.class)));
        assertThat(dead).isEmpty();
    }

    @Test
    void underThePolicyPanicItIsADeadLetterAndPausesNothing() {
        try (Engine other = builder().failurePolicy(FailurePolicy.PANIC).start()) {
            Id<Plaque> id = other.trySpawn(new Plaque.Cast("12345678")).join();
            other.send(id, new Plaque.Append("a"));
            other.send(other.all(Plaque.class), new Plaque.Append("b"));

            assertThat(other.ask(id, new Plaque.Read()).join()).isEqualTo("12345678 0");
            assertThat(dead).containsExactly(new DeadLetter("Plaque", id, new Plaque.Append("a")),
                    new DeadLetter("Plaque", id, new Plaque.Append("b")));
        }
    }

    @Test
    void aQuestionOrBirthWhoseTextFailsInTheHandlerIsRefused() {
        Plaque.Check check = new Plaque.Check("abcdefghi");
        List<CompletableFuture<?>> calls = List.of(system.ask(plaque, check),
                system.collect(system.all(Plaque.class), check, Collectors.toList()),
                system.trySpawn(new Plaque.CastTwice("12345")));

        assertThat(calls).allSatisfy(call -> assertThatThrownBy(call::join).cause()
                .isInstanceOf(RefusedException.class)
                .hasMessageContaining("@MaxLength declares 8")
                .hasCauseInstanceOf(LimitExceededException.class));
        assertThat(system.panics()).isEmpty();
    }

    @Test
    void aTextThatNoMessageBroughtFailsTheHandler() {
        assertThatThrownBy(system.ask(plaque, new Plaque.Overflow())::join)
                .hasCauseInstanceOf(HandlerFailedException.class);
    }

    @Test
    void theLargestMessageIsCountedToTheByte() {
        system.send(plaque, new Plaque.Offer("x".repeat(1020)));

        assertThatThrownBy(() -> system.send(plaque, new Plaque.Offer("x".repeat(1021))))
                .isInstanceOf(MessageTooLargeException.class)
                .hasMessageContainingAll("at most 1024", "kay.max-message-size");
        assertThat(system.ask(plaque, new Plaque.Read()).join()).isEqualTo("12345678 1");
    }
}
