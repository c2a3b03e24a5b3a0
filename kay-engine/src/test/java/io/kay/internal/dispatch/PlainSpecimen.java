package io.kay.internal.dispatch;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

import io.kay.Fate;
import io.kay.Message;

/** The handlers of a {@link Specimen} without generated code. */
final class PlainSpecimen extends Specimen {

    final Map<String, Object> state = new HashMap<>();

    PlainSpecimen(int number) {
        number(number);
        total(0L);
        ratio(0.0);
        share(0f);
        small((short) 0);
        tiny((byte) 0);
        flag(false);
        first(Instant.EPOCH);
        second(Instant.EPOCH);
        label("");
        note("");
        amount(BigDecimal.ZERO);
    }

    Fate handle(Message<Examined> message) {
        Fate fate = Fate.LIVE;
        switch (message) {
            case Examined.Few it -> fate = few(it);
            case Examined.Many it -> fate = many(it);
            case Examined.Numbers it -> numbers(it);
            case Examined.PassedOn it -> passedOn(it);
            case Examined.FewAndHidden it -> fewAndHidden(it);
            case Examined.OnlyHidden it -> onlyHidden(it);
            case Examined.ReadManyAndHidden it -> readManyAndHidden(it);
            default -> throw new IllegalArgumentException(message.toString());
        }
        return fate;
    }

    @Override
    int number() {
        return (int) state.get("number");
    }

    @Override
    void number(int value) {
        state.put("number", value);
    }

    @Override
    long total() {
        return (long) state.get("total");
    }

    @Override
    void total(long value) {
        state.put("total", value);
    }

    @Override
    double ratio() {
        return (double) state.get("ratio");
    }

    @Override
    void ratio(double value) {
        state.put("ratio", value);
    }

    @Override
    float share() {
        return (float) state.get("share");
    }

    @Override
    void share(float value) {
        state.put("share", value);
    }

    @Override
    short small() {
        return (short) state.get("small");
    }

    @Override
    void small(short value) {
        state.put("small", value);
    }

    @Override
    byte tiny() {
        return (byte) state.get("tiny");
    }

    @Override
    void tiny(byte value) {
        state.put("tiny", value);
    }

    @Override
    boolean flag() {
        return (boolean) state.get("flag");
    }

    @Override
    void flag(boolean value) {
        state.put("flag", value);
    }

    @Override
    Instant first() {
        return (Instant) state.get("first");
    }

    @Override
    void first(Instant value) {
        state.put("first", value);
    }

    @Override
    Instant second() {
        return (Instant) state.get("second");
    }

    @Override
    void second(Instant value) {
        state.put("second", value);
    }

    @Override
    String label() {
        return (String) state.get("label");
    }

    @Override
    void label(String value) {
        state.put("label", value);
    }

    @Override
    String note() {
        return (String) state.get("note");
    }

    @Override
    void note(String value) {
        state.put("note", value);
    }

    @Override
    BigDecimal amount() {
        return (BigDecimal) state.get("amount");
    }

    @Override
    void amount(BigDecimal value) {
        state.put("amount", value);
    }
}
