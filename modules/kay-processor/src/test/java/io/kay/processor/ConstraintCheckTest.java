package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The processor knows Bean Validation by names only, so these tests declare what they need of it. */
class ConstraintCheckTest {

    @TempDir private Path temp;

    private Compiler.Outcome compile(String source) {
        Map<String, String> files = new HashMap<>();
        for (String name : List.of("jakarta.validation.Valid", "jakarta.validation.constraints.Positive",
                "jakarta.validation.constraints.AssertTrue", "javax.validation.constraints.Min")) {
            int dot = name.lastIndexOf('.');
            files.put(name.replace('.', '/') + ".java", """
                    package %s; import static java.lang.annotation.ElementType.*;
                    @java.lang.annotation.Target({TYPE, FIELD, METHOD, PARAMETER, TYPE_USE}) public @interface %s {}
                    """.formatted(name.substring(0, dot), name.substring(dot + 1)));
        }
        files.put("p/Source.java", """
                package p; import io.kay.*; import io.kay.annotation.*; import java.util.*; import jakarta.validation.*;
                import jakarta.validation.constraints.*; import javax.validation.constraints.Min;
                """ + source);
        return new Compiler(temp).compile(files);
    }

    private static void assertErrors(Compiler.Outcome outcome, String... patterns) {
        assertThat(outcome.errors()).hasSameSizeAs(patterns);
        for (String pattern : patterns) {
            assertThat(outcome.errors()).anyMatch(error -> error.matches(".*" + pattern + ".*"), pattern);
        }
    }

    @Test
    void whatIsCheckedOrNotCascadedIsNoFinding() {
        assertThat(compile("""
                record Point(@Positive long lat) {}
                record Old(@Min long lat) {}
                @ActorType class Vehicle {
                    private World world;
                    @Key private String number;
                    @Positive private int seats = 1;
                    private List<@Valid Point> route = new ArrayList<>();
                    public void report(@Valid Point point) { world.send(Cell.class, "a", cell -> cell.move(point)); }
                    @Positive public int take(@Positive int count) { return helper(count); }
                    @AssertTrue boolean isFit() { return true; }
                    @Positive private int helper(@Positive int count) { return count; }
                }
                @ActorType class Cell {
                    @Key private String name;
                    private Point last = new Point(0);
                    private Old old = new Old(0);
                    public void move(Point point) { last = point; }
                }
                """).all()).isEmpty();
    }

    @Test
    void whatCannotBeCheckedIsRefusedWithTheWayOut() {
        assertErrors(compile("""
                record Old(@Min long lat) {}
                @ActorType class Cart {
                    @Min private int count;
                    public void keep(List<@Valid Old> old) {}
                    @AssertTrue private boolean balanced() { return true; }
                    @io.kay.plain.AnswersLater @Positive public int later() { return 1; }
                }
                @ActorType abstract class Shelf implements Actor<Shelf> {
                    record Open() implements Spawning<Shelf> {}
                    record Count() implements Question<Shelf, Integer> {}
                    @Positive abstract int pears();
                    abstract void pears(int value);
                    @Spawn void open(Open open) {}
                    @Positive @Receive int count(Count count) { return 1; }
                }
                """), "Cart.count: @Min .*jakarta", "Old.lat: @Min .*jakarta", "Cart.balanced.*isBalanced",
                "Cart.later.*comes later", "Shelf.pears.*field of a plain class", "Shelf.count.*public methods");
    }

    @Test
    void aConstraintInAStoredValueNeedsAValidThatLeadsToIt() {
        String source = """
                class Line { @Positive int count; }
                class Parcel { @Valid Line first; @Valid List<Line> more; Line last; }
                class Crate { Line line; @Valid Line getLine() { return line; } }
                record Price(@Positive long cents) {}
                @ActorType class Order {
                    @Key private String number;
                    static class Note { @Positive int pages; }
                    private Map<String, Order.Note> notes;
                    private Line line;
                    private List<@Valid Parcel> parcels;
                    private @Valid Crate crate;
                    private Price price = new Price(1);
                    @SuppressWarnings("kay:constraint") private Line waived;
                    public void offer(@Valid Price offered) { price = new Price(offered.cents() - 1); }
                }
                """;
        List<String> advice = List.of("Map<String, Order.@Valid Note> notes", "@Valid Line line", "@Valid Line last",
                "@Valid Price price");

        assertErrors(compile(source), advice.stream()
                .map(declaration -> "@Positive has no effect.*`" + declaration + "`.*kay:constraint")
                .toArray(String[]::new));
        for (String declaration : advice) {
            source = source.replace(declaration.replace("@Valid ", ""), declaration);
        }
        assertThat(compile(source).all()).isEmpty();
    }

    @Test
    void aMessageThatNothingValidatesIsRefused() {
        assertErrors(compile("""
                @ActorType class Cart {
                    record Add(@Positive int count) implements Message<Cart> {}
                    record Posted(@Positive int count) implements Message<Cart> {}
                    record Elsewhere(@Positive int count) implements Message<Cart> {}
                    @Receive void add(Add add) {}
                    @Receive void posted(Posted posted) {}
                    @SuppressWarnings("kay") @Receive void elsewhere(Elsewhere elsewhere) {}
                }
                class Carts {
                    public void post(@Valid Cart.Posted posted) {}
                }
                """), "Cart.Add.count: @Positive .*controller");
    }
}
