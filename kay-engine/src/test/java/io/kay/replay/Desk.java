package io.kay.replay;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.kay.Actor;
import io.kay.ActorSystem;
import io.kay.Alarm;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.SnapshotSettings;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;

/** Writes down all that it handles, with the time. So two equal logs mean the same order and the same clock. */
@ActorType
public abstract class Desk implements Actor<Desk> {

    /** The desk whose birth can throw. */
    static final int FRAGILE = 4;
    static final long ALARM = -1;
    static final long TIMED_OUT = -2;

    @Key
    protected abstract int number();

    protected abstract LongList log();

    protected abstract int risks();

    protected abstract void risks(int value);

    protected abstract Alarm bell();

    static KeyAddress<Desk> at(int number) {
        return new KeyAddress<>(Desk.class, number);
    }

    static ActorSystemBuilder builder(Path directory) {
        return new ActorSystemBuilder().workers(2)
                .partitions(2)
                .actorType(Desk.class)
                .actorType(Visit.class)
                .askTimeout(Duration.ofMinutes(2))
                .snapshots(SnapshotSettings.in(directory).onShutdown(false))
                .failurePolicy(FailurePolicy.PANIC);
    }

    static List<Line> lines(ActorSystem system, int number) {
        return system.ask(at(number), new Read()).join();
    }

    static List<Long> notes(ActorSystem system, int number) {
        return lines(system, number).stream().map(Line::note).toList();
    }

    private static void passGate() {
        Outside.gate.countDown();
        try {
            Outside.gate.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void write(long note, World world) {
        log().add(note);
        log().add(Duration.between(Instant.EPOCH, world.now()).toNanos());
        log().add(world.nanoTime());
    }

    private static void failIfBroken() {
        if (Outside.broken) {
            throw new IllegalStateException("broken on purpose");
        }
    }

    @Spawn
    void open(Open open) {
        if (open.number() == FRAGILE) {
            failIfBroken();
        }
    }

    @Receive
    void note(Note note, World world) {
        write(note.value(), world);
    }

    @Receive
    void pass(Pass pass, World world) {
        world.send(at(pass.to()), new Risk(0));
    }

    @Receive
    void risk(Risk risk, World world) {
        write(risks(), world);
        risks(risks() + 1);
        if (risks() == risk.failing() + 1) {
            passGate();
            failIfBroken();
        }
        write(100, world);
    }

    @Receive
    void later(Later later, World world) {
        world.sendAfter(Duration.ofMillis(2), id(), new Note(later.value()));
    }

    @Receive
    void spin(Spin spin, World world) {
        if (world.now().isBefore(spin.until())) {
            world.send(id(), spin);
        } else {
            write(0, world);
        }
    }

    @Receive
    void ring(Ring ring) {
        bell().after(Duration.ofMillis(1));
    }

    @OnAlarm("bell")
    void rings(World world) {
        write(ALARM, world);
        failIfBroken();
    }

    @Receive
    void work(Work work, World world) {
        long result = work.result();
        world.offload(() -> {
            passGate();
            return result;
        }).thenSend(id(), Note::new);
    }

    @Receive
    void consult(Consult consult, World world) {
        world.ask(consult.visit(), new Visit.Advise(), Duration.ofMillis(1))
                .thenSend(id(), Note::new)
                .orElseSend(id(), new Note(TIMED_OUT));
    }

    @Receive
    List<Line> read(Read read) {
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < log().size(); i += 3) {
            lines.add(new Line(log().get(i), log().get(i + 1), log().get(i + 2)));
        }
        return lines;
    }

    @Receive
    int audit(Audit audit) {
        failIfBroken();
        return risks();
    }

    public record Line(long note, long now, long nanoTime) {}

    public record Open(@Key int number) implements KeyedSpawning<Desk> {}

    public record Note(long value) implements Message<Desk> {}

    public record Pass(int to) implements Message<Desk> {}

    /** Throws halfway if so many have come before it. */
    public record Risk(int failing) implements Message<Desk> {}

    public record Later(long value) implements Message<Desk> {}

    public record Spin(Instant until) implements Message<Desk> {}

    public record Ring() implements Message<Desk> {}

    public record Work(long result) implements Message<Desk> {}

    public record Consult(Id<Visit> visit) implements Message<Desk> {}

    public record Read() implements Question<Desk, List<Line>> {}

    public record Audit() implements Question<Desk, Integer> {}
}
