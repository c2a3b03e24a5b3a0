package io.kay.erasure;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.LongMap;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.RefusedException;
import io.kay.TextList;
import io.kay.TextMap;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;

/** Has a {@link Mark} in each kind of field. Stored directories contain its state. */
@ActorType(partitions = 1)
abstract class Patient implements Actor<Patient> {

    private static final int LONG = 40;

    @Key
    abstract String key();

    abstract String string();

    abstract void string(String value);

    abstract @MaxLength(LONG) String boundedText();

    abstract void boundedText(String value);

    abstract byte[] bytes();

    abstract void bytes(byte[] value);

    abstract long number();

    abstract void number(long value);

    abstract UUID uuid();

    abstract void uuid(UUID value);

    abstract BigDecimal decimal();

    abstract void decimal(BigDecimal value);

    abstract LongList list();

    abstract @MaxLength(4) LongList boundedList();

    abstract RecordList<Visit> recordList();

    abstract LongMap<Long> longMap();

    abstract TextList textList();

    abstract TextMap<String> textMap();

    record Visit(@MaxLength(8) String reason) {}

    /** An instance that stays has the same mark in all fields. */
    @Spawn
    void admit(Admit admit) {
        textList().add(Mark.STAYS.text(4 * LONG)); // so that a page does not shrink when it loses the others
        textMap().put("", Mark.STAYS.text(4 * LONG));
        fill(mark -> admit.stays() ? Mark.STAYS : mark);
    }

    private void fill(UnaryOperator<Mark> marks) {
        string(marks.apply(Mark.STRING).text(LONG));
        boundedText(marks.apply(Mark.BOUNDED_TEXT).wideText(LONG));
        bytes(marks.apply(Mark.BYTES).text(LONG).getBytes(StandardCharsets.ISO_8859_1));
        number(marks.apply(Mark.NUMBER).number());
        uuid(new UUID(marks.apply(Mark.UUID).number(), 0));
        decimal(new BigDecimal(marks.apply(Mark.DECIMAL) == Mark.DECIMAL ? Mark.DECIMAL.text(LONG) : "1".repeat(LONG)));
        list().add(1);
        list().add(marks.apply(Mark.LIST).number());
        boundedList().add(marks.apply(Mark.BOUNDED_LIST).number());
        recordList().add(new Visit(""));
        recordList().add(new Visit(marks.apply(Mark.RECORD_LIST).wideText(8)));
        longMap().put(1, 1L);
        longMap().put(2, marks.apply(Mark.LONG_MAP).number());
        textList().add(marks.apply(Mark.TEXT_LIST).text(LONG));
        textMap().put("z", marks.apply(Mark.TEXT_MAP).text(LONG));
    }

    /** Leaves so much that no value moves to a smaller tail. */
    @Receive
    boolean shorten(Shorten shorten) {
        string("-".repeat(LONG / 2));
        boundedText("-");
        bytes(new byte[LONG / 2]);
        number(0);
        uuid(new UUID(0, 0));
        decimal(BigDecimal.ONE);
        list().removeAt(1);
        boundedList().removeAt(0);
        recordList().removeAt(1);
        longMap().remove(2);
        textList().removeAt(1);
        textMap().put("z", "-");
        if (shorten.thenThrows()) {
            throw new IllegalStateException("After shortening");
        }
        return true;
    }

    @Receive
    boolean empty(Empty empty) {
        shorten(new Shorten(false));
        string("");
        boundedText("");
        bytes(new byte[0]);
        list().clear();
        recordList().clear();
        longMap().clear();
        textList().clear();
        textMap().clear();
        return true;
    }

    /** Moves each growing value to a larger tail. */
    @Receive
    boolean grow(Grow grow) {
        string(string() + "-".repeat(500));
        bytes(new byte[500]);
        for (int i = 0; i < 30; i++) {
            list().add(i);
            recordList().add(new Visit(""));
            longMap().put(3 + i, 0L);
            textList().add("more");
            textMap().put("more " + i, "");
        }
        return true;
    }

    @Receive
    boolean fillAndRefuse(FillAndRefuse question) {
        fill(mark -> mark);
        throw new RefusedException("Not today");
    }

    @Receive
    Fate die(Die die) {
        return Fate.DIE;
    }

    @Receive
    boolean rename(Rename rename) {
        string(rename.text());
        return true;
    }

    @Receive
    void note(Note note) {}

    @Receive
    void fail(Fail fail) {
        string(fail.text());
        throw new IllegalStateException(fail.text());
    }

    @Receive
    String request(Request request) {
        if (request.refused()) {
            throw new RefusedException(Mark.REFUSAL.text(LONG));
        }
        return request.id().getMostSignificantBits() == 0 ? "" : Mark.ANSWER.text(LONG);
    }

    @Receive
    List<String> read(Read read) {
        return List.of(string(), boundedText(), new String(bytes(), StandardCharsets.ISO_8859_1),
                number() + " " + uuid() + " " + decimal(), list().toList().toString(),
                boundedList().toList().toString(), recordList().toList().toString(), longMap().toMap().toString(),
                textList().toList().toString(), textMap().toMap().toString());
    }

    record Admit(@Key String key, boolean stays) implements KeyedSpawning<Patient> {}

    record Shorten(boolean thenThrows) implements Question<Patient, Boolean> {}

    record Empty() implements Question<Patient, Boolean> {}

    record Grow() implements Question<Patient, Boolean> {}

    record FillAndRefuse() implements Question<Patient, Boolean> {}

    record Die() implements Message<Patient> {}

    record Rename(String text) implements Question<Patient, Boolean> {}

    record Note(String text) implements Message<Patient> {}

    record Fail(String text) implements Message<Patient> {}

    record Request(@RequestId(keep = "1h") UUID id, boolean refused) implements Question<Patient, String> {}

    record Read() implements Question<Patient, List<String>> {}
}
