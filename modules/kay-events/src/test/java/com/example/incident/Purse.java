package com.example.incident;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.kay.Alarm;
import io.kay.Fate;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Key;
import io.kay.annotation.OnAlarm;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.events.history.ErasesHistory;
import io.kay.events.history.KeepArguments;
import io.kay.events.history.KeepHistory;
import io.kay.hidden.Hidden;

/** It rounds deposits down. */
@ActorType
@KeepHistory("9999d")
@KeepArguments
@SuppressWarnings("UnusedVariable") // the history reads the fields
public class Purse {

    public record Card(String label, @Hidden String number) {}

    @ActorType
    @KeepHistory("1d")
    @KeepArguments
    @ExpireWhenIdle("1s")
    public static class Voucher {

        private long cents;

        @Spawn
        public void issue(long euros) {
            cents = 100 * euros;
        }
    }

    private World world;
    private Alarm end;
    @Key private String owner;
    private long balance;
    private String note = "";
    @Hidden private String pin = "";

    public void deposit(@RequestId String request, long cents) {
        balance += cents / 100 * 100;
    }

    public void give(@RequestId String request, String to, long[] amounts) {
        Arrays.sort(amounts);
        world.of(Purse.class, to).deposit(request, amounts[0]);
    }

    @SuppressWarnings("kay") // the history must leave out an unmarked argument that is named as a hidden field
    public void secure(String pin, @Hidden String puk, Map<String, List<Card>> cards, Optional<String> hint) {
        this.pin = pin.strip();
    }

    public void write(String text, String remark) {
        note = text;
    }

    public long read() {
        return balance;
    }

    public void endSoon() {
        end.after(Duration.ZERO);
    }

    @OnAlarm("end")
    Fate ended() {
        balance = 0;
        return Fate.DIE;
    }

    public Fate close() {
        return Fate.DIE;
    }

    @ErasesHistory
    public void forget(String phone) {
        note = "";
    }
}
