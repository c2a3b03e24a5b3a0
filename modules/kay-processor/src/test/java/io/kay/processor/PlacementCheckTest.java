package io.kay.processor;

import static io.kay.processor.CommentedFindings.annotations;
import static io.kay.processor.CommentedFindings.assertAsCommented;

import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cases that the table of {@code AnnotationPlacesTests} lacks: waivers, and classes of other compilations. */
class PlacementCheckTest {

    @TempDir private Path temp;

    @Test
    void anAnnotationThatNothingReadsHasNoWaiver() {
        assertAsCommented(new Compiler(temp),
                """
                        @ActorType class Cart {
                            static class Login { @SuppressWarnings("kay") @Unique String name; } // ERROR Cart.Login.name: @Unique
                            record Receipt(@MaxLength(3) String text) {}                         // ERROR Cart.Receipt.text
                            private List<Login> logins;
                            public Receipt pay() { return new Receipt(""); }
                        }
                        class Base { @Unique private int number; }                               // ERROR declare it abstract
                        abstract class Other { @Unique private int number; }
                        """);
    }

    @Test
    void aValueOfALibraryIsJudgedWhereItIsUsedButMayServeOthersToo() {
        Compiler.Outcome library = new Compiler(temp).withoutProcessor().compile(Map.of("p/Library.java", """
                package p; import io.kay.annotation.*;
                public class Library {
                    public static class Login { @io.kay.transaction.Unique String name; }
                    public record Receipt(@MaxLength(3) @io.kay.hidden.Hidden String text) {}
                }
                """));

        assertAsCommented(new Compiler(temp).seeing(library), """
                @ActorType class Cart {                              // ERROR Library.Login.name: @Unique has no effect
                    private List<Library.Login> logins;
                    public Library.Receipt pay() { return new Library.Receipt(""); }
                }
                """);
    }

    @Test
    void aRequestIdBesideAnyTransactionalIsLeftToTheStart() {
        Compiler.Outcome library = new Compiler(temp).compile(
                annotations("", "jakarta.transaction.Transactional", "org.springframework.stereotype.Component"));

        assertAsCommented(new Compiler(temp).seeing(library), """
                @org.springframework.stereotype.Component class Payments {
                    @jakarta.transaction.Transactional public void pay(@RequestId String id) {}
                    public void refund(@RequestId String id) {}      // ERROR Payments.refund(id): @RequestId
                }
                """);
    }

    @Test
    void aUniqueFieldThatABirthLeavesUnassignedMustBeNullable() {
        assertAsCommented(new Compiler(temp),
                """
                        @interface Nullable {}
                        @ActorType class Player {
                            enum Color { RED, BLUE }
                            @Unique private Color color = Color.RED;         // ERROR no @Spawn method … private @Nullable Color color;
                            @Unique @Nullable private Color second;
                            @Unique @SuppressWarnings("kay") private Color third = Color.RED;
                            @Unique private int number;                      // ERROR private @Nullable Integer number;
                            @Unique private java.util.Optional<String> nick;
                        }
                        @UniqueTogether(fields = {"row", "seat"}) @UniqueTogether(fields = {"floor", "guest"})
                        @UniqueTogether(fields = {"code.show", "floor"})
                        @ActorType class Ticket {
                            record Code(String show, int serial) {}
                            @Key private Code code;
                            private int row;
                            private int seat;
                            private int floor;                               // ERROR Ticket.floor is unique
                            private @Nullable String guest;
                            @Unique private long serial;
                            @Unique private String badge = "";               // ERROR Ticket.sell may return without assigning it
                            @Spawn public void sell(int row, long serial, String badge) {
                                this.row = row;
                                number(serial);
                                if (!badge.isEmpty()) { this.badge = badge; }
                            }
                            private void number(long value) { serial = value; }
                        }
                        @ActorType class Badge {
                            @Unique private long serial;
                            @Spawn public void issue(long serial) { Badge.fill(this, serial); }
                            static void fill(Badge badge, long serial) { badge.serial = serial; }
                        }
                        @ActorType class Guest {
                            @Key private long key;
                            @Unique private int seat;
                            @Unique private int locker;                      // ERROR Guest.move may create an instance without it
                            public void arrive(int place) { move(place); locker = place; }
                            public void move(int place) { seat = place; }
                            public int seat() { return seat; }
                        }
                        @ActorType abstract class Bin implements Actor<Bin> {
                            record Open(int slot) implements Spawning<Bin> {}
                            @Unique abstract int slot();
                            abstract void slot(int slot);
                            @Unique abstract long tag();                     // ERROR abstract @Nullable Long tag();
                            abstract void tag(long tag);
                            @Spawn void open(Open open) { slot(open.slot()); }
                        }
                        """);
    }
}
