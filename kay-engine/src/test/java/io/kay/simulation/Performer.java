package io.kay.simulation;

import java.time.Duration;
import java.util.List;

import io.kay.Actor;
import io.kay.Alarm;
import io.kay.Answer;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/**
 * The actor types of seeded programs. Each handler runs a {@link Call} by the {@link Script}, and lists that attempt in
 * its state. Each message names its call, and the attempt that has sent it.
 */
@ActorType(partitions = 2)
abstract class Performer implements Actor<Performer> {

    /** What starts a call. */
    interface Cue {
        int call();
    }

    record Enter(@Key long name) implements KeyedSpawning<Performer> {}

    record Do(int call, int cause) implements Message<Performer>, Cue {}

    record Ask(int call, int cause) implements Question<Performer, List<String>> {}

    record Request(@RequestId(keep = "24h") String id, int call, int cause)
            implements Question<Performer, List<String>> {}

    record AskLater(@RequestId(keep = "24h") String id, int call) implements Question<Performer, List<String>> {}

    record Wait(int call) implements Question<Performer, List<String>> {}

    record Relay(int call, int cause, Answer<List<String>> answer) implements Message<Performer>, Cue {}

    record Wind(int call, int cause) implements Message<Performer> {}

    record Read() implements Question<Performer, List<Long>> {}

    abstract @Key long name();

    abstract LongList attempts();

    /** The call and the cause of each alarm that is still to come. */
    abstract LongList wound();

    abstract Alarm bell();

    private List<String> perform(int call, int cause, World world) {
        return Script.current().run(Script.current().of(call, name()), cause, attempts(), world);
    }

    @Spawn
    void enter(Enter enter) {}

    @Receive
    void act(Do message, World world) {
        perform(message.call(), message.cause(), world);
    }

    @Receive
    List<String> ask(Ask question, World world) {
        return perform(question.call(), question.cause(), world);
    }

    @Receive
    List<String> request(Request question, World world) {
        return perform(question.call(), question.cause(), world);
    }

    @Receive
    void askLater(AskLater question, Answer<List<String>> answer, World world) {
        passOn(question.call(), answer, world);
    }

    @Receive
    void await(Wait question, Answer<List<String>> answer, World world) {
        passOn(question.call(), answer, world);
    }

    private void passOn(int number, Answer<List<String>> answer, World world) {
        Call call = Script.current().of(number, name());
        Call relay = call.parts.getFirst();
        world.send(Script.key(relay), new Relay(relay.number, Script.current().nextAttempt(), answer));
        perform(call.number, Script.OUTSIDE, world);
    }

    @Receive
    void relay(Relay relay, World world) {
        if (Script.refusesHandle(relay.call())) {
            world.refuse(relay.answer(), "on purpose");
        } else {
            world.answer(relay.answer(), List.of("" + Script.current().nextAttempt()));
        }
        perform(relay.call(), relay.cause(), world);
    }

    @Receive
    void wind(Wind wind) {
        wound().add(wind.call());
        wound().add(wind.cause());
        bell().after(Duration.ofMillis(20));
    }

    @OnAlarm("bell")
    void ring(World world) {
        int call = (int) wound().removeAt(0);
        int cause = (int) wound().removeAt(0);
        if (!wound().isEmpty()) {
            bell().after(Duration.ofMillis(20));
        }
        perform(call, cause, world);
    }

    @Receive
    List<Long> read(Read read) {
        return attempts().toList();
    }

    /** Is born by a call, with the number of that call as its key. */
    @ActorType(partitions = 2)
    abstract static class Named implements Actor<Named> {

        record Come(@Key long name, int call, int cause) implements KeyedSpawning<Named>, Cue {}

        record Greet(int call, int cause) implements Message<Named>, Cue {}

        record Query(int call, int cause) implements Question<Named, List<String>> {}

        record Read() implements Question<Named, List<Long>> {}

        abstract @Key long name();

        abstract LongList attempts();

        @Spawn
        void come(Come birth, World world) {
            Script.current().run(birth.call(), birth.cause(), attempts(), world);
        }

        @Receive
        void greet(Greet message, World world) {
            Script.current().run(message.call(), message.cause(), attempts(), world);
        }

        @Receive
        List<String> query(Query question, World world) {
            return Script.current().run(question.call(), question.cause(), attempts(), world);
        }

        @Receive
        List<Long> read(Read read) {
            return attempts().toList();
        }
    }

    /** Is born by a call, without a key. */
    @ActorType(partitions = 2)
    abstract static class Nameless implements Actor<Nameless> {

        record Come(int call, int cause) implements Spawning<Nameless>, Cue {}

        record Greet(int call, int cause) implements Message<Nameless>, Cue {}

        record Read() implements Question<Nameless, List<Long>> {}

        abstract LongList attempts();

        @Spawn
        void come(Come birth, World world) {
            Script.current().run(birth.call(), birth.cause(), attempts(), world);
        }

        @Receive
        void greet(Greet message, World world) {
            Script.current().run(message.call(), message.cause(), attempts(), world);
        }

        @Receive
        List<Long> read(Read read) {
            return attempts().toList();
        }
    }

    /** The build before the upgrade: each of its entries fails. */
    @ActorType(name = "Ledger", partitions = 2)
    abstract static class OldLedger implements Actor<OldLedger> {

        record Open(@Key long name) implements KeyedSpawning<OldLedger> {}

        record Entry(int call, int cause) implements Message<OldLedger>, Cue {}

        abstract @Key long name();

        abstract LongList attempts();

        @Spawn
        void open(Open open) {}

        @Receive
        void enter(Entry entry, World world) {
            Script.current().runWithBug(entry.call(), entry.cause(), attempts(), world);
        }
    }

    /** The build after it. Its entries have another name and other bytes. */
    @ActorType(name = "Ledger", partitions = 2)
    abstract static class Ledger implements Actor<Ledger> {

        @Formerly("io.kay.simulation.Performer.OldLedger.Open")
        record Open(@Key long name) implements KeyedSpawning<Ledger> {}

        @Formerly("io.kay.simulation.Performer.OldLedger.Entry")
        record Booking(long cause, int call) implements Message<Ledger>, Cue {}

        record Read() implements Question<Ledger, List<Long>> {}

        abstract @Key long name();

        abstract LongList attempts();

        @Spawn
        void open(Open open) {}

        @Receive
        void book(Booking booking, World world) {
            Script.current().run(booking.call(), (int) booking.cause(), attempts(), world);
        }

        @Receive
        List<Long> read(Read read) {
            return attempts().toList();
        }
    }
}
