package io.kay.internal.transaction;

import java.time.Duration;
import java.util.List;

import io.kay.Alarm;
import io.kay.External;
import io.kay.Fate;
import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.RequestId;
import io.kay.failure.Refusal;
import io.kay.internal.reply.Throttled;
import io.kay.plain.Calls;

/** A plain class that calls and is called. */
@ActorType
public class Purse {

    @Refusal(status = 402)
    public record TooLittle(long missing) {}

    private World world;
    private Alarm fee;
    private External<String> companion;
    @Key private String owner;
    private long cents;
    private List<Long> bookings;

    public long book(long amount) {
        if (cents + amount < 0) {
            throw new RefusedException(new TooLittle(-cents - amount));
        }
        cents = Math.addExact(cents, amount);
        bookings.add(amount);
        return cents;
    }

    public long give(String to, long amount) {
        book(-amount);
        return world.of(Purse.class, to).book(amount);
    }

    public void giveOnce(@RequestId String request, String to, long amount) {
        book(-amount);
        world.existing(Purse.class, to).book(amount);
    }

    public void giveEach(List<String> all) {
        all.forEach(to -> world.of(Purse.class, to).book(1));
    }

    public long payFee() {
        return owner.equals("bank") ? 0 : Long.signum(give("bank", 1));
    }

    public void payFeeLater() {
        fee.after(Duration.ofMinutes(1));
    }

    @OnAlarm("fee")
    void feeIsDue() {
        payFee();
    }

    @SuppressWarnings("kay") // the calls are meant to differ
    public void giveByChance(String to) {
        world.of(Purse.class, to).book(System.nanoTime());
    }

    public void giveAndAsk(String to) {
        give(to, 1);
        world.ask(Purse.class, to, Purse::cents)
                .thenSend(new KeyAddress<>(Purse.class, "echo"),
                        seen -> Calls.message(Purse.class, echo -> echo.book(seen)));
    }

    public void keepCompanion() {
        companion.set("kept");
    }

    public void remind(boolean cancel) {
        if (cancel) {
            world.timer("reminder").cancel();
        } else {
            world.timer("reminder")
                    .sendEvery(Duration.ofMinutes(1), new KeyAddress<>(Purse.class, owner),
                            world.message(Purse.class, own -> own.book(1)));
        }
    }

    public Id<Person> adopt(String mail) {
        Id<Person> person = world.create(Person.class, born -> born.join(mail, ""));
        world.of(Purse.class, "register").book(person.bits());
        return person;
    }

    public String mailOf(Id<Person> person) {
        return world.of(Person.class, person).mail();
    }

    public Fate close(@RequestId String request, String heir) {
        give(heir, cents);
        return Fate.DIE;
    }

    public long cents() {
        return cents;
    }

    public List<Long> bookings() {
        return bookings;
    }

    @Essential
    public long peek() {
        return cents;
    }

    @Essential
    public long seize() {
        return book(-cents);
    }

    public void overfill(String other) {
        world.of(Purse.class, other).meetLimit();
    }

    public void meetLimit() {
        throw new Throttled("The backlog is full");
    }
}
