package io.kay.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** Each class is a release that follows {@link First}, and drops the fields that its test does not need. */
@Slow
@Promise(page = "kay-engine/src/main/java/io/kay/migration/package-info.java",
        value = "Each migration sees what the earlier ones have made and loses no element, or the start is refused")
class MigrationResultsTest {

    @TempDir private Path directory;

    abstract static class Shown {
        @Key protected String code;

        public abstract String show();
    }

    record Size(int width) {}

    @ActorType(name = "Parcel")
    static class First extends Shown {
        private int grams;
        private String zip = "";
        private @Nullable String note;
        private List<Integer> stops;
        private Map<String, Integer> fees;
        private Size size = new Size(0);
        private List<Size> boxes;

        @Override
        public String show() {
            grams = 40;
            zip = "1067";
            stops = List.of(3, 4);
            fees = Map.of("air", -2, "sea", 5);
            size = new Size(7);
            boxes = List.of(new Size(1), new Size(2));
            return "";
        }
    }

    private String show(Class<? extends Shown> type) {
        try (Engine system = new ActorSystemBuilder().actorType(type)
                .workers(1)
                .partitions(1)
                .askTimeout(Duration.ofMinutes(2))
                .commits(true)
                .discardFields(Set.of("Parcel.grams", "Parcel.zip", "Parcel.note", "Parcel.stops", "Parcel.fees",
                        "Parcel.size.width", "Parcel.boxes"))
                .snapshots(SnapshotSettings.in(directory))
                .start()) {
            return system.actors(type).of("p").show();
        }
    }

    private void assertRefused(Class<? extends Shown> type, String... texts) {
        assertThatThrownBy(() -> show(type)).isInstanceOf(SnapshotException.class).hasMessageContainingAll(texts);
    }

    @BeforeEach
    void store() {
        show(First.class);
    }

    @ActorType(name = "Parcel")
    static class Rescaled extends Shown {
        private long grams;
        private List<Long> stops;

        @Migration(1)
        void wrap() {
            grams += 2;
            stops.add(5L);
        }

        @Migration(2)
        void inMilligrams(int grams) {
            if (grams < 0) {
                this.grams = 0;
            } else {
                this.grams = grams * 1000L;
            }
        }

        @Migration(3)
        void renumber(List<Integer> stops) {
            this.stops.clear();
            stops.forEach(stop -> this.stops.add(stop * 10L));
        }

        @Override
        public String show() { return grams + " " + stops; }
    }

    @Test
    void aMigrationThatReplacesAFieldGetsWhatTheEarlierOnesHaveMade() {
        assertThat(show(Rescaled.class)).isEqualTo("42000 [30, 40, 50]");
    }

    @ActorType(name = "Parcel")
    static class Retyped extends Shown {
        private long zip;

        @Migration(1)
        void parse(String zip) { this.zip = Integer.parseInt(zip); }

        @Migration(2)
        void extend(int zip) { this.zip = zip * 100L; }

        @Override
        public String show() { return "" + zip; }
    }

    @Test
    void aFieldGoesThroughATypeThatWasNeverStored() {
        assertThat(show(Retyped.class)).isEqualTo("106700");
    }

    @ActorType(name = "Parcel")
    static class Ambiguous extends Shown {
        private long grams;

        @Migration(1)
        void inMilligrams() { grams *= 1000; }

        @Migration(2)
        void capHeavy(int grams) {
            if (grams > 500) {
                this.grams = 500_000;
            }
        }

        @Override
        public String show() { return "" + grams; }
    }

    record Weight(int grams) {}

    @ActorType(name = "Parcel")
    static class Explicit extends Shown {
        @Formerly("grams") private long milligrams;

        @Migration(1)
        Weight inMilligrams(int grams) {
            milligrams = grams * 1000L;
            return new Weight(grams);
        }

        @Migration(2)
        void capHeavy(int milligrams) {
            if (milligrams > 500) {
                this.milligrams = 500_000;
            }
        }

        @Override
        public String show() { return "" + milligrams; }
    }

    @Test
    void aParameterThatMayMeanTheStoredValueIsRefusedUntilAResultSaysWhich() {
        assertRefused(Ambiguous.class, "(capHeavy) takes grams, which migration 1 (inMilligrams) has changed",
                "a record with the component grams");
        assertThat(show(Explicit.class)).isEqualTo("40000");
    }

    @ActorType(name = "Parcel")
    static class ReadEarly extends Shown {
        private int zip;
        private long grams;

        @Migration(1)
        void weighByRegion() { grams = zip / 1000; }

        @Migration(2)
        void parse(String zip) { this.zip = Integer.parseInt(zip); }

        @Override
        public String show() { return ""; }
    }

    @ActorType(name = "Parcel")
    static class OnlyReturned extends Shown {
        private int grams;

        @Migration(1)
        Weight wrap(int grams) { return new Weight(grams + 2); }

        @Override
        public String show() { return ""; }
    }

    @Test
    void noMigrationSeesOrLeavesAFieldWhoseValueIsElsewhere() {
        assertRefused(ReadEarly.class, "(weighByRegion) reads zip, which gets its value only from a later migration");
        assertRefused(OnlyReturned.class, "(wrap) returns grams", "assign this.grams too");
    }

    @ActorType(name = "Parcel")
    static class Noted extends Shown {
        private String note = "";
        private long grams;

        @Migration(1)
        void weighNote(@Nullable String note) { grams = note == null ? 0 : 1; }

        @Migration(2)
        void requireNote(@Nullable String note) { this.note = note == null ? "none" : note; }

        @Override
        public String show() { return note; }
    }

    @Test
    void aMigrationThatOnlyLooksAtAValueLeavesItToTheNext() {
        assertThat(show(Noted.class)).isEqualTo("none");
    }

    @ActorType(name = "Parcel")
    static class Repairing extends Shown {
        private Map<String, Long> fees;

        @Migration(1)
        void repair(Map<String, Integer> fees) {
            if (fees.getOrDefault("air", 0) < 0) {
                this.fees.put("air", 0L);
            }
        }

        @Override
        public String show() { return ""; }
    }

    @ActorType(name = "Parcel")
    static class Appending extends Shown {
        private List<Long> stops;

        @Migration(1)
        void addReturn(List<Integer> stops) { stops.forEach(stop -> this.stops.add((long) -stop)); }

        @Override
        public String show() { return ""; }
    }

    @ActorType(name = "Parcel")
    static class Setting extends Shown {
        private List<Long> stops;

        @Migration(1)
        void doubleFirst(List<Integer> stops) { this.stops.set(0, stops.getFirst() * 2L); }

        @Override
        public String show() { return ""; }
    }

    @ActorType(name = "Parcel")
    static class Repaired extends Shown {
        private Map<String, Long> fees;

        @Migration(1)
        void repair(Map<String, Long> fees) {
            if (fees.getOrDefault("air", 0L) < 0) {
                this.fees.put("air", 0L);
            }
        }

        @Override
        public String show() { return fees.toString(); }
    }

    @Test
    void aCollectionKeepsItsElementsOrTheStartIsRefused() {
        assertRefused(Repairing.class, "(repair) would lose elements", "this.fees.clear()", "give it the field's type");
        assertRefused(Appending.class, "(addReturn) would lose elements");
        assertRefused(Setting.class, "IndexOutOfBoundsException", "this.stops starts empty");
        assertThat(show(Repaired.class)).isEqualTo("{air=0, sea=5}");
    }

    @ActorType(name = "Parcel")
    static class Refilled extends Shown {
        private Map<String, Long> fees;
        private List<Long> stops;

        @Migration(1)
        void refill(Map<String, Integer> fees, List<Integer> stops) {
            fees.forEach((way, fee) -> this.fees.put(way, fee * 100L));
            this.stops = new ArrayList<>();
            this.stops.add((long) stops.getLast());
        }

        @Override
        public String show() { return fees + " " + stops; }
    }

    @Test
    void aMigrationMayPutEachKeyAgainOrBeginAnew() {
        assertThat(show(Refilled.class)).isEqualTo("{air=-200, sea=500} [4]");
    }

    record Measure(int width, Locale units) {
        Measure {
            Objects.requireNonNull(units);
        }
    }

    @ActorType(name = "Parcel")
    static class Measured extends Shown {
        @SuppressWarnings("kay") private Measure size; // may stay unset
        private List<Measure> boxes;

        @Migration(1)
        void addUnits(Size size, List<Size> boxes) {
            this.size = new Measure(size.width(), Locale.UK);
            this.boxes = boxes.stream().map(box -> new Measure(box.width(), Locale.US)).toList();
        }

        @Override
        public String show() { return size.width() + " " + size.units() + " " + boxes.getLast(); }
    }

    @ActorType(name = "Parcel")
    static class Forgetting extends Shown {
        @SuppressWarnings("kay") private Measure size; // may stay unset

        @Migration(1)
        void addUnits(Size size) {
            if (size.width() > 10) {
                this.size = new Measure(size.width(), Locale.UK);
            }
        }

        @Override
        public String show() { return ""; }
    }

    @Test
    void aMigrationGivesARecordWhatItsConstructorRequires() {
        assertRefused(Forgetting.class, "the present type of size rejects the stored value", "assign this.size");
        assertThat(show(Measured.class)).isEqualTo("7 en_GB Measure[width=2, units=en_US]");
    }

    @ActorType(name = "Parcel")
    static class Reset extends Shown {
        @SuppressWarnings("kay") private Measure size; // may stay unset

        @Migration(1)
        void standardize() { size = new Measure(1, Locale.UK); }

        @Override
        public String show() { return size.toString(); }
    }

    @Test
    void aValueThatIsOnlyReplacedIsNotConstructed() {
        assertThat(show(Reset.class)).isEqualTo("Measure[width=1, units=en_GB]");
    }
}
