package io.kay.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.TextMap;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.test.ActorTestKit;

/** A {@link KeyAddress} is a value of messages, answers and state. */
class KeyAddressValuesTest {

    record Place<T>(@MaxLength(4) String hall, T number) {}

    record Links(KeyAddress<Buyer> buyer, KeyAddress<Till> till, KeyAddress<Stand> stand) {}

    @ActorType
    abstract static class Till implements Actor<Till> {

        @Key
        abstract long number();

        record Open(@Key long number) implements KeyedSpawning<Till> {}

        record Ring(KeyAddress<Till> till) implements Message<Till> {}

        @Spawn
        void open(Open open) {}

        @Receive
        void ring(Ring ring) {}
    }

    @ActorType
    abstract static class Stand implements Actor<Stand> {

        @Key
        abstract Place<Integer> place();
    }

    @ActorType
    abstract static class Buyer implements Actor<Buyer> {

        @Key
        abstract String name();

        abstract Links links();

        abstract void links(Links value);

        abstract RecordList<KeyAddress<Stand>> stands();

        abstract TextMap<KeyAddress<Till>> tills();

        record Enter(@Key String name) implements KeyedSpawning<Buyer> {}

        record Swap(Links links) implements Question<Buyer, Links> {}

        record Stands() implements Question<Buyer, List<KeyAddress<Stand>>> {}

        @Spawn
        void enter(Enter enter) {}

        @Receive
        Links swap(Swap swap, World world) {
            Links before = links();
            links(swap.links());
            stands().add(links().stand());
            tills().put("last", links().till());
            tills().forEach((_, till) -> world.send(till, new Till.Ring(till)));
            return before;
        }

        @Receive
        List<KeyAddress<Stand>> list(Stands question) {
            return stands().toList();
        }
    }

    @AutoClose private final ActorTestKit kit =
            ActorTestKit.of(Till.class, Stand.class, Buyer.class).machines(2).inOrder();
    private final Id<Buyer> ann = kit.findOrSpawn(new Buyer.Enter("ann"));

    private static Links links(Object buyer, Object till, String hall, int number) {
        return new Links(new KeyAddress<>(Buyer.class, buyer), new KeyAddress<>(Till.class, till),
                new KeyAddress<>(Stand.class, new Place<>(hall, number)));
    }

    @Test
    void anAddressTravelsBetweenMachinesIsStoredAndReachesItsInstance() {
        kit.findOrSpawn(new Till.Open(7));
        Links links = links("bob", 7L, "east", 2);

        assertThat(kit.machine(0).ask(ann, new Buyer.Swap(links("bob", 7, "east", 2)))).isEqualTo(links("", 0L, "", 0));
        assertThat(kit.machine(1).ask(ann, new Buyer.Swap(links))).isEqualTo(links);

        kit.expect(new Till.Ring(links.till())).to(links.till());
        kit.run();
        assertThat(kit.deadLetters()).isEmpty();
        assertThat(kit.ask(ann, new Buyer.Stands())).containsExactly(links.stand(), links.stand());
        assertThat(kit.state(ann)).containsEntry("tills", Map.of("last", 7L))
                .containsEntry("links",
                        Map.of("buyer", "bob", "till", 7L, "stand", Map.of("hall", "east", "number", 2)));
    }

    @Test
    @SuppressWarnings("unchecked")
    void theSenderOfAnAddressWithAnotherKeyOrActorTypeIsRefused() {
        KeyAddress<?> other = new KeyAddress<>(Buyer.class, 7L);

        assertThatThrownBy(() -> kit.send(ann, new Buyer.Swap(links("bob", "secret", "east", 2))))
                .hasMessage("A KeyAddress of Till has a key of type String; give it a Long");
        assertThatThrownBy(() -> kit.send(new KeyAddress<>(Till.class, 7), new Till.Ring((KeyAddress<Till>) other)))
                .hasMessageContaining("A KeyAddress<Till> addresses a Buyer");
    }
}
