package io.kay.internal.dispatch.plain;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.kay.Fate;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.failure.Refusal;
import io.kay.index.Index;

/** An actor with each kind of collection. Made by {@code new}, it has those of {@code java.util}, and is the model. */
public abstract class Hoard {

    static final int FIELDS = 13;

    /** Finds the texts of elements in files. */
    static final Pattern TEXT = Pattern.compile("<text -?\\d+>");

    /** Some uses of one field of one instance. */
    public record Edit(long key, int field, long seed, boolean refuses) {}

    @Refusal
    public record Regret() {}

    /** The fields whose elements an upgrade converts. */
    record Records<P, L>(List<P> points, List<L> lines, Set<P> places, Map<Long, P> pointsByNumber,
            Map<String, L> linesByName, IntFunction<P> point, IntFunction<L> line) {

        void use(int field, CollectionEdits edits) {
            switch (field) {
                case 0 -> edits.use(points, point);
                case 1 -> edits.use(lines, line);
                case 2 -> edits.use(places, point);
                case 3 -> edits.use(pointsByNumber, Long::valueOf, point);
                default -> edits.use(linesByName, Hoard::text, line);
            }
        }
    }

    private World world;
    @Key private long key;
    private int version;
    @Index private List<Long> numbers = new ArrayList<>();
    @Index private List<String> texts = new ArrayList<>();
    @Index private Set<String> names = new LinkedHashSet<>();
    @Index private Set<Integer> votes = new LinkedHashSet<>();
    @Index private List<UUID> tokens = new ArrayList<>();
    private List<Double> readings = new ArrayList<>();
    private Set<@Nullable String> aliases = new LinkedHashSet<>();
    private Map<Long, String> textsByNumber = new TreeMap<>();

    abstract Records<?, ?> records();

    abstract Hoard other(World world, long key);

    /** Most texts are short. A few are empty, are not Latin-1, or have many kilobytes. */
    static String text(int number) {
        return number == 0 ? ""
                : "<text " + number + ">" + (number % 50 == 0 ? "€" : "")
                        + ".".repeat(Math.floorMod(number, number % 499 == 0 ? 20_000 : 30));
    }

    public long edit(Edit edit) {
        CollectionEdits edits = new CollectionEdits(edit.seed());
        for (int left = Math.max(1, Math.floorMod(edit.seed(), 4)); left > 0; left--) {
            switch (edit.field()) {
                case 5 -> edits.use(numbers, Long::valueOf);
                case 6 -> edits.use(texts, Hoard::text);
                case 7 -> edits.use(names, Hoard::text);
                case 8 -> edits.use(votes, Integer::valueOf);
                case 9 -> edits.use(tokens, n -> new UUID(n, n));
                case 10 -> edits.use(readings, Double::valueOf);
                case 11 -> edits.use(aliases, n -> n == 1 ? null : text(n));
                case 12 -> edits.use(textsByNumber, Long::valueOf, Hoard::text);
                default -> records().use(edit.field(), edits);
            }
        }
        version++;
        if (edit.refuses()) {
            throw new RefusedException(new Regret());
        }
        return edits.seen();
    }

    /** Calls other instances, and then makes its own edit. Only a refusal of that one undoes all. */
    public long editAfter(List<Edit> calls, Edit own) {
        long seen = 0;
        for (Edit call : calls) {
            try {
                seen += other(world, call.key()).edit(call);
            } catch (RefusedException _) {
                seen++;
            }
        }
        return seen + edit(own);
    }

    public int version() { return version; }

    public List<Integer> digests() {
        return fields().stream().map(field -> field.toString().hashCode()).toList();
    }

    public Fate die() { return Fate.DIE; }

    List<Object> fields() {
        Records<?, ?> records = records();
        return List.of(records.points, records.lines, records.places, records.pointsByNumber, records.linesByName,
                numbers, texts, names, votes, tokens, readings, aliases, textsByNumber);
    }

    @ActorType(name = "Hoard")
    public static class First extends Hoard {

        record Point(int x, short y) {
            @Override
            public String toString() { return x + "/" + y; }
        }

        record Line(String text, int time) {
            @Override
            public String toString() { return text + time; }
        }

        private List<Point> points = new ArrayList<>();
        private List<Line> lines = new ArrayList<>();
        private Set<Point> places = new LinkedHashSet<>();
        private Map<Long, Point> pointsByNumber = new TreeMap<>();
        private Map<String, Line> linesByName = new TreeMap<>();

        @Override
        Records<?, ?> records() {
            return new Records<>(points, lines, places, pointsByNumber, linesByName, n -> new Point(n, (short) n),
                    n -> new Line(text(n), n));
        }

        @Override
        Hoard other(World world, long key) { return world.of(First.class, key); }
    }

    @ActorType(name = "Hoard")
    public static class Upgraded extends Hoard {

        record Point(long x, short y) {
            @Override
            public String toString() { return x + "/" + y; }
        }

        record Line(boolean added, String text, long time) {
            @Override
            public String toString() { return text + time; }
        }

        private List<Point> points = new ArrayList<>();
        private List<Line> lines = new ArrayList<>();
        private Set<Point> places = new LinkedHashSet<>();
        private Map<Long, Point> pointsByNumber = new TreeMap<>();
        private Map<String, Line> linesByName = new TreeMap<>();

        @Override
        Records<?, ?> records() {
            return new Records<>(points, lines, places, pointsByNumber, linesByName, n -> new Point(n, (short) n),
                    n -> new Line(false, text(n), n));
        }

        @Override
        Hoard other(World world, long key) { return world.of(Upgraded.class, key); }
    }
}
