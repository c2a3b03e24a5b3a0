package io.kay.heap;

import java.time.Duration;
import java.util.Locale;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.IntList;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.Spawning;
import io.kay.TextList;
import io.kay.TextMap;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Actor types that hold much, some of them in two versions. */
final class Archives {

    /** Whether handlers throw. A process sets it before its system starts. */
    static volatile boolean broken;

    private Archives() {}

    private static void failIfBroken() {
        if (broken) {
            throw new IllegalStateException("broken on purpose");
        }
    }

    /** Counts the letters that come in their order. */
    @ActorType(name = "Archive")
    abstract static class Archive implements Actor<Archive> {

        record Open(@Key int number) implements KeyedSpawning<Archive> {}

        @SuppressWarnings("ArrayRecordComponent")
        record Letter(int number, String text, byte[] content) implements Message<Archive> {}

        record Jam() implements Message<Archive> {}

        /** Sets timers, and asks questions that nobody answers. They share one reminder on the heap. */
        record Await(int letters) implements Message<Archive> {}

        record Reminder(String text) implements Message<Archive> {}

        record Silence() implements Question<Archive, Long> {}

        record Count() implements Question<Archive, Long> {}

        @Key
        abstract int number();

        abstract long letters();

        abstract void letters(long value);

        @Spawn
        void open(Open open) {}

        @Receive
        void letter(Letter letter) {
            letters(letters() + (letter.number() == letters() ? 1 : 0));
        }

        @Receive
        void reminder(Reminder reminder) {
            letters(letters() + 1);
        }

        @Receive
        void jam(Jam jam) {
            failIfBroken();
        }

        @Receive
        void await(Await await, World world) {
            Reminder letter = new Reminder("x".repeat(10_000));
            for (int i = 0; i < await.letters(); i++) {
                world.sendAfter(Duration.ofDays(1), id(), letter);
                world.ask(id(), new Silence(), Duration.ofDays(1)).orElseSend(id(), letter);
            }
        }

        @Receive
        void silence(Silence silence, Answer<Long> answer) {}

        @Receive
        long count(Count count) {
            return letters();
        }
    }

    /** Its letters have another number, and come from those of {@link Archive}. */
    @ActorType(name = "Archive")
    abstract static class NewArchive implements Actor<NewArchive> {

        record Open(@Key int number) implements KeyedSpawning<NewArchive> {}

        @Formerly("Archives.Archive.Letter")
        @SuppressWarnings("ArrayRecordComponent")
        record Letter(long number, String text, byte[] content) implements Message<NewArchive> {}

        @Formerly("Archives.Archive.Jam")
        record Jam() implements Message<NewArchive> {}

        record Count() implements Question<NewArchive, Long> {}

        @Key
        abstract int number();

        abstract long letters();

        abstract void letters(long value);

        @Spawn
        void open(Open open) {}

        @Receive
        void letter(Letter letter) {
            letters(letters() + (letter.number() == letters() ? 1 : 0));
        }

        @Receive
        void jam(Jam jam) {}

        @Receive
        long count(Count count) {
            return letters();
        }
    }

    /** As small as an instance can be. */
    @ActorType
    abstract static class Mote implements Actor<Mote> {

        record Rise() implements Spawning<Mote> {}

        record One() implements Question<Mote, Integer> {}

        @Spawn
        void rise(Rise rise) {}

        @Receive
        int one(One one) {
            return 1;
        }
    }

    record Entry(int amount, int day) {}

    record WideEntry(long day, long amount) {}

    static String name(int number) {
        return String.format(Locale.ROOT, "name %09d", number);
    }

    /** One instance with large values of each kind. Element {@code i} of each follows from {@code i}. */
    @ActorType(name = "Book")
    abstract static class Book implements Actor<Book> {

        record Open(@Key int number) implements KeyedSpawning<Book> {}

        record Fill(int elements) implements Message<Book> {}

        /** Changes a little of each value, and may throw after that. */
        record Amend() implements Message<Book> {}

        @Key
        abstract int number();

        abstract LongList numbers();

        abstract RecordList<Entry> entries();

        abstract TextMap<Entry> named();

        abstract TextList names();

        abstract IntList untouched();

        @Spawn
        void open(Open open) {}

        @Receive
        void fill(Fill fill) {
            for (int end = numbers().size() + fill.elements(), i = numbers().size(); i < end; i++) {
                numbers().add(i);
                entries().add(new Entry(i, -i));
                untouched().add(i);
                if (i % SPARSE == 0) {
                    named().put(name(i), new Entry(i, -i));
                    names().add(name(i));
                }
            }
        }

        @Receive
        void amend(Amend amend) {
            numbers().set(1, numbers().get(1) + 1);
            numbers().add(-1);
            entries().set(2, new Entry(entries().get(2).amount() + 1, -2));
            failIfBroken();
        }
    }

    /** Of so many elements, one has a text. */
    static final int SPARSE = 50;

    @ActorType(name = "Book")
    abstract static class NewBook implements Actor<NewBook> {

        record Open(@Key int number) implements KeyedSpawning<NewBook> {}

        @Formerly("Archives.Book.Amend")
        record Amend() implements Message<NewBook> {}

        /** The number of elements, if all are right and were amended once; otherwise the first thing that is wrong. */
        record Check() implements Question<NewBook, String> {}

        @Key
        abstract int number();

        abstract TextList names();

        abstract TextMap<WideEntry> named();

        abstract RecordList<WideEntry> entries();

        abstract LongList numbers();

        abstract IntList untouched();

        @Spawn
        void open(Open open) {}

        @Receive
        void amend(Amend amend) {
            numbers().set(1, numbers().get(1) + 1);
            numbers().add(-1);
            entries().set(2, new WideEntry(-2, entries().get(2).amount() + 1));
        }

        @Receive
        String check(Check check) {
            int size = untouched().size();
            for (int i = 0; i < size; i++) {
                if (numbers().get(i) != (i == 1 ? 2 : i) || untouched().get(i) != i
                        || !entries().get(i).equals(new WideEntry(-i, i == 2 ? 3 : i))
                        || (i % SPARSE == 0
                                && !(new WideEntry(-i, i).equals(named().getOrDefault(name(i), new WideEntry(1, 1)))
                                        && names().get(i / SPARSE).equals(name(i))))) {
                    return "element " + i;
                }
            }
            return numbers().size() == size + 1 && entries().size() == size
                    && named().size() == Math.ceilDiv(size, SPARSE) ? Integer.toString(size) : "a size";
        }
    }

    @ActorType(name = "Book")
    abstract static class ThinBook implements Actor<ThinBook> {

        record Open(@Key int number) implements KeyedSpawning<ThinBook> {}

        @Key
        abstract int number();

        @MaxLength(4)
        abstract LongList numbers();

        abstract RecordList<Entry> entries();

        abstract TextMap<Entry> named();

        abstract TextList names();

        abstract IntList untouched();

        @Spawn
        void open(Open open) {}
    }
}
