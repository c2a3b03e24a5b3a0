package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

@Slow
class PublishesCheckTest extends RefusalTest {

    private static final String IMPORT = "import io.kay.events.Publishes;\n";
    private static final String ANNOTATION =
            "package io.kay.events; public @interface Publishes { Class<?>[] value(); }";
    private static final String ALLOWED = " is not a type that an event can have; use a primitive, an enum, Id, String,"
            + " BigDecimal, UUID,"
            + " a class of java.time, a record or a class of these, or an array, List, Set, Map or Optional of"
            + " these. Any other class needs a converter, named by @ConvertedBy";

    private Map<String, String> library = Map.of("io/kay/events/Publishes.java", ANNOTATION);

    @Override
    Compiler compiler() {
        return library.isEmpty() ? super.compiler()
                : super.compiler().seeing(new Compiler(temp).withoutProcessor().compile(library));
    }

    @Test
    void whatMayBeDeclaredIsAcceptedWhereverItIsPublished() {
        assertAccepted(
                IMPORT + """
                        interface Marked {}
                        sealed interface Sale {}
                        sealed interface Refund extends Sale {}
                        record Sold(Id<Till> till, List<Optional<Sold>> parts) implements Sale, Marked {}
                        record Returned() implements Refund {}
                        record Checked() {}
                        record Opened() {}
                        record Other() {}
                        @ActorTrait @Publishes(Checked.class) interface Audited {
                            default void ofTheType(World world) { world.publish(new Other()); }
                        }
                        @Publishes(Other.class) abstract class OfALibrary {}
                        @Publishes(Opened.class) class Base {
                            void ofTheSubclass(World world) { world.publish(new Returned()); }
                        }
                        @ActorType @Publishes({Sale.class, Till.Counted.class})
                        abstract class Till extends Base implements Actor<Till>, Audited {
                            private enum Coin { CENT }
                            record Counted(Coin coin) {}
                            <T extends Marked> void all(World world, Sale sale, Object any, Record record, T marked, boolean or) {
                                world.publish(new Returned());
                                world.publish(new Checked());
                                world.publish(new Opened());
                                world.publish(new Counted(Coin.CENT));
                                world.publish(sale);
                                world.publish(any);
                                world.publish(record);
                                world.publish(marked);
                                world.publish(or ? new Checked() : new Opened());
                                var either = or ? new Returned() : new Sold(id(), List.of());
                                world.publish(either);
                                publish("not that of a world");
                            }
                            void publish(Object other) {}
                            static void forOthers(World world) { world.publish(new Other()); }
                            static class Helper { void help(World world) { world.publish(new Other()); } }
                        }
                        """);
    }

    @Test
    void anEventIsARecordOrASealedInterfaceOfRecords() {
        String wayOut = " is not an event; name a record, or a sealed interface of records";
        assertRefused(IMPORT + """
                interface Open {}
                sealed interface Mixed {}
                record Fine() implements Mixed {}
                enum Odd implements Mixed { ONE }
                @ActorType
                @Publishes({String.class, // here
                        Open.class, // here
                        int[].class, // here
                        Mixed.class}) // here
                abstract class Till implements Actor<Till> {}
                """, "Till: String" + wayOut, "Till: Open" + wayOut, "Till: int[]" + wayOut,
                "Till: Odd, which Mixed permits, is not an event; make it a record, or name the records one by one");
    }

    @Test
    void itsComponentsAreThoseOfAMessageWithoutAnAnswer() {
        assertRefused(IMPORT + """
                record Line(Queue<String> tags) {}
                sealed interface Sale {}
                record Sold(List<Line> lines) implements Sale {} // here
                record Asked(Optional<Answer<Long>> answer) {} // here
                @ActorType @Publishes({Sale.class, Asked.class}) abstract class Till implements Actor<Till> {}
                @ActorTrait @Publishes(Sold.class) interface Selling {}
                """, "Sold.lines.tags: Queue<String>" + ALLOWED,
                "Asked.answer: an event leaves kay, so it cannot have an Answer; keep the handle in the instance's state");
    }

    @Test
    void anEventOfALibraryIsReportedAtItsPublisher() {
        library = Map.of("io/kay/events/Publishes.java", ANNOTATION, "q/Sold.java",
                "package q; public record Sold(Object what) {}");

        assertRefused(IMPORT + """
                @ActorType @Publishes(q.Sold.class) abstract class Till implements Actor<Till> {} // here
                """, "Sold.what: Object" + ALLOWED);
    }

    @Test
    void onlyActorsOfTheServerPublish() {
        String misplaced =
                ": @Publishes is for actor types, their abstract superclasses and their traits; move it to the"
                        + " actor type whose handlers publish";
        assertRefused(IMPORT + """
                @Publishes(Sold.class) record Sold() {} // here
                @Publishes(Sold.class) class Service {} // here
                @Publishes(Sold.class) interface Plain {} // here
                @ActorTrait @InBrowser @Publishes(Sold.class) interface Screen {} // here
                """, "Sold" + misplaced, "Service" + misplaced, "Plain" + misplaced,
                "Screen: actors in pages cannot publish; remove @Publishes, and send a message to an actor of the server"
                        + " that does");
    }

    @Test
    void whatCannotBeADeclaredEventIsNotPublished() {
        String wayOut = "; publish a record, and name it in @Publishes";
        assertRefused(IMPORT + """
                interface Marked {}
                record Sold() {}
                record Voided() implements Marked {}
                @ActorType @Publishes(Sold.class) abstract class Till implements Actor<Till> {
                    void all(World world, List<Voided> voided, Marked marked) {
                        voided.forEach(each -> world.publish(each)); // here
                        world.publish(marked); // here
                        world.publish(7); // here
                    }
                    @ActorType abstract static class Drawer implements Actor<Drawer> {
                        void sell(World world) { world.publish(new Sold()); } // here
                    }
                    @ActorType @InBrowser abstract static class Screen implements Actor<Screen> {
                        void sell(World world) { world.publish(new Sold()); } // here
                    }
                }
                """, "Till publishes Voided without declaring it; add Voided.class to its @Publishes",
                "Till declares no event of the type Marked" + wayOut, "Till declares no event of the type int" + wayOut,
                "Till.Drawer publishes Sold without declaring it; annotate the type with @Publishes(Sold.class)",
                "Till.Screen: actors in pages cannot publish; send a message to an actor of the server that does");
    }

    @Test
    void aMissingDependencyIsNamed() {
        library = Map.of();

        assertRefused("""
                record Sold() {}
                @ActorType abstract class Till implements Actor<Till> {
                    void sell(World world) { world.publish(new Sold()); } // here
                }
                """, "Till publishes Sold without declaring it; annotate the type with @Publishes(Sold.class), of the"
                + " dependency io.kay:kay-events");
    }

    @Test
    void aClassThatDoesNotExistIsLeftToTheCompiler() {
        assertThat(compile(IMPORT + """
                record Sold(Unknown what) {}
                @ActorType @Publishes({Missing.class, Sold.class}) abstract class Till implements Actor<Till> {}
                @ActorTrait @Publishes(Missing.class) interface One {}
                @ActorTrait @Publishes interface None {}
                """).errors()).isNotEmpty()
                .allMatch(error -> error.matches("(?s).*(cannot find symbol|is missing a).*"));
    }
}
