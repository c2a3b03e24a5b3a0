package io.kay.random;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

import io.kay.Id;
import io.kay.random.ActorState.Mood;

/** What the state of an instance must be, kept outside the engine. */
final class InstanceModel {

    final long token;
    private final long born;
    private long checksum;
    private int heard;
    private int sent;
    private ModelId friend;
    /** Unlike {@link #sent}, it is not part of the state. */
    private int places;
    /** How often its handler has thrown on a message, by the number of that. */
    private final Map<Long, Integer> failed = new HashMap<>();
    /** Its spawn handler threw: it must hear nothing but essential messages before it is removed. */
    boolean stillborn;

    /** How often the system had been resumed when its handler threw. */
    long resumesAtPanic = -1;

    InstanceModel(long token, Id<?> born, ModelId friend) {
        this.token = token;
        this.born = born.bits();
        this.checksum = SeededRandom.mix(token);
        this.friend = friend;
    }

    /** The same, to go on from if time is turned back. */
    InstanceModel copy() {
        InstanceModel copy = new InstanceModel(token, new Id<>(born), friend);
        copy.checksum = checksum;
        copy.heard = heard;
        copy.sent = sent;
        copy.places = places;
        copy.failed.putAll(failed);
        copy.stillborn = stillborn;
        copy.resumesAtPanic = resumesAtPanic;
        return copy;
    }

    /** Whether the memory is that of an instance that nobody has touched yet. */
    static boolean isBlank(ActorState state) {
        return state.token() == 0 && state.born().isNone() && state.friend().equals(ModelId.NOBODY)
                && state.heard() == 0 && state.sent() == 0 && state.checksum() == 0 && state.coins() == 0
                && !state.odd()
                && state.small() == 0 && state.brief() == 0 && state.message() == 0 && state.coarse() == 0
                && state.fine() == 0 && state.mood() == Mood.CALM && state.text().isEmpty();
    }

    /** It is tried again to give birth to it. */
    void rebirth(ModelId parent) {
        checksum = SeededRandom.mix(token);
        heard = 0;
        sent = 0;
        friend = parent;
        stillborn = false;
    }

    /** How often its handler has thrown on a letter. */
    int failures(long number) {
        return failed.getOrDefault(number, 0);
    }

    /** Its handler will throw on a message that it has not yet taken in. */
    void willFail(long number) {
        failed.merge(number, 1, Integer::sum);
    }

    /** Takes a message in, here and in the memory. */
    void hear(long number, ActorState state) {
        checksum = SeededRandom.mix(checksum ^ number);
        heard++;
        remember(state);
    }

    void befriend(ModelId ref, ActorState state) {
        friend = ref;
        state.friend(ref);
    }

    /** The place of the next message it sends. */
    int nextPlace(ActorState state) {
        state.sent(++sent);
        return ++places;
    }

    /** Writes all state. */
    void remember(ActorState state) {
        state.token(token);
        state.born(new Id<>(born));
        state.friend(friend);
        state.heard(heard);
        state.sent(sent);
        state.checksum(checksum);
        state.odd((checksum & 1) != 0);
        state.small((byte) checksum);
        state.brief((short) checksum);
        state.message((char) checksum);
        state.coarse((int) checksum);
        state.fine(checksum);
        state.mood(mood());
        state.text(text());
    }

    private Mood mood() {
        return Mood.values()[(int) Long.remainderUnsigned(checksum, Mood.values().length)];
    }

    private String text() {
        return Long.toString(checksum >>> (checksum & 31), 36) + (char) (0x400 + (checksum & 0xFF));
    }

    /** Whether the memory is what it must be. */
    boolean matches(ActorState state) {
        return state.token() == token && state.born().bits() == born && state.friend().equals(friend)
                && state.heard() == heard && state.sent() == sent && state.checksum() == checksum
                && state.odd() == ((checksum & 1) != 0) && state.small() == (byte) checksum
                && state.brief() == (short) checksum && state.message() == (char) checksum
                && state.coarse() == (int) checksum && state.fine() == checksum && state.mood() == mood()
                && Objects.equals(state.text(), text());
    }
}
