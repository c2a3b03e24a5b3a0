package io.kay.run;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.Id;
import io.kay.IntList;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** The actor type of the directories of {@link HighMachineNumbersTest}. They need its state and messages unchanged. */
@ActorType
abstract class Meter implements Actor<Meter> {

    record Install(Id<Meter> parent, int reading) implements Spawning<Meter> {}

    record Add(int amount) implements Message<Meter> {}

    record Branch(int reading) implements Message<Meter> {}

    record AskParent() implements Message<Meter> {}

    record Remove() implements Message<Meter> {}

    record Total() implements Question<Meter, Integer> {}

    abstract Id<Meter> parent();

    abstract void parent(Id<Meter> value);

    abstract IntList readings();

    @Spawn
    void install(Install install) {
        parent(install.parent());
        readings().add(install.reading());
    }

    @Receive
    void add(Add add, World world) {
        readings().add(add.amount());
        if (!parent().isNone()) {
            world.send(parent(), add);
        }
    }

    @Receive
    void branch(Branch branch, World world) {
        var _ = world.spawn(new Install(id(), branch.reading()));
    }

    @Receive
    void askParent(AskParent ask, World world) {
        world.ask(parent(), new Total()).thenSend(id(), Branch::new);
    }

    @Receive
    Fate remove(Remove remove) {
        return Fate.DIE;
    }

    @Receive
    int total(Total question) {
        int total = 0;
        for (int i = 0; i < readings().size(); i++) {
            total += readings().get(i);
        }
        return total;
    }
}
