package io.kay.processor;

import org.junit.jupiter.api.Test;

import io.kay.fixtures.Slow;

/** Annotations for pages in browsers that cannot be meant. */
@Slow
class BrowserReaderTest extends RefusalTest {

    private static final String TILE = """
            @ActorTrait @InBrowser interface Watcher {}
            @ActorType abstract class Tile implements Actor<Tile> { %s }
            """;

    private void assertMessageRefused(String handler, String declarations, String... errors) {
        assertRefused(TILE.formatted(handler) + declarations, errors);
    }

    @Test
    void aPageCannotSpawn() {
        assertMessageRefused("@Spawn void begin(Begin begin) {}", """
                @FromBrowser record Begin() implements Spawning<Tile> {} // here
                """, "Begin: pages cannot spawn instances; remove @FromBrowser, and let the handler of a message spawn"
                + " them");
    }

    @Test
    void aPageCannotSendWhatOvertakesOthers() {
        assertMessageRefused("@Receive void stop(Stop stop) {}", """
                @FromBrowser @Essential record Stop() implements Message<Tile> {} // here
                """, "Stop: an essential message overtakes all others, which pages must not; remove @FromBrowser or"
                + " @Essential");
    }

    @Test
    void aPageCannotSendToPages() {
        assertRefused("""
                @ActorType @InBrowser abstract class Map implements Actor<Map> { @Receive void look(Look look) {} }
                @FromBrowser record Look() implements Message<Map> {} // here
                @ActorType @InBrowser @FromBrowser abstract class View implements Actor<View> {} // here
                """, "Look: pages send to the server, but Map lives in pages; remove @FromBrowser",
                "View: pages send to the server, but this type lives in pages; remove @FromBrowser or @InBrowser");
    }

    @Test
    void annotationsWithoutMeaningAreRefused() {
        assertRefused("""
                @InBrowser record Place() {} // here
                @FromBrowser record Point() {} // here
                @ActorTrait @FromBrowser interface Seen {} // here
                """, "Place: only actor types and traits live in pages; remove @InBrowser",
                "Point: @FromBrowser is for messages, questions and actor types; remove it",
                "Seen: each message and each actor type decides for itself; annotate these with @FromBrowser, not the"
                        + " trait");
    }

    @Test
    void aCallerIsTheNameOfTheUserWhoSends() {
        assertMessageRefused("""
                @Receive void close(Close close) {}
                @Receive void open(Open open) {}
                @Receive void say(Say say) {}
                @Receive void sign(Sign sign) {}
                """, """
                @FromBrowser record Close(@Caller String by,
                    @Caller String and, // here
                    @Caller int number) // here
                    implements Message<Tile> {}
                record Open(@Caller String by) implements Message<Tile> {} // here
                record Place(@Caller String owner) {} // here
                @FromBrowser record Say(@Caller String by, List<Say> before) implements Message<Tile> {} // here
                @FromBrowser record Sign(Close close) implements Message<Tile> {} // here
                """,
                "Close.and: a message has one caller; remove @Caller here",
                "Close.number: the caller's name is a String, not int; declare: String number",
                "Open.by: only a message that pages send has a caller; annotate Open with @FromBrowser, or remove @Caller",
                "Place.owner: only a message that pages send has a caller; move the component into the message",
                "Say.before[]: pages could forge the caller in a Say; declare a record without a caller for it",
                "Sign.close: pages could forge the caller in a Close; declare a record without a caller for it");
    }

    @Test
    void whatPagesReceiveHasNoCaller() {
        assertRefused("""
                @ActorTrait @InBrowser interface Watcher {}
                @FromBrowser record Seen(@Caller String by) implements Message<Watcher> {} // here
                """, "Seen.by: a message for actors in pages has no caller; declare one of its own for the server");
    }

    @Test
    void anIdFromAPageMustSayWhatItAddresses() {
        assertMessageRefused("@Receive void watch(Watch watch) {} @Receive void all(All all) {}", """
                @FromBrowser record Watch(Id<?> watcher) implements Message<Tile> {} // here
                record Inner(Id<String> id) {}
                @FromBrowser record All(List<Inner[]> all) implements Message<Tile> {} // here
                record Before() implements Question<Watcher, List<Id<?>>> {} // here
                """, "Watch.watcher: an id from a page must say what it addresses; name an actor type or a trait as in"
                + " Id<…>",
                "Inner.id: an id from a page must say what it addresses; name an actor type or a trait as in Id<…>",
                "The answer to Before[]: an id from a page must say what it addresses; name an actor type or a trait as in"
                        + " Id<…>");
    }

    @Test
    void pagesMaySendAndReceiveWhatIsAnnotated() {
        assertAccepted("""
                @ActorTrait @InBrowser(authority = "ROLE_ADMIN") interface Watcher {
                    record Frame(long tick, double[] places) implements Message<Watcher> {}
                }
                @ActorType @FromBrowser abstract class Tile implements Actor<Tile> {
                    @FromBrowser record Watch(Id<Watcher> watcher, @Caller String name) implements Message<Tile> {}
                    @Receive void watch(Watch watch) {}
                }
                """);
    }

    @Test
    void onlyMessagesToPagesReplaceEachOther() {
        assertMessageRefused("@Receive void drive(Drive drive) {}", """
                @Latest record Drive() implements Message<Tile> {} // here
                @Latest record Seen() implements Question<Watcher, Integer> {} // here
                @Latest record Place() {} // here
                """,
                "Drive: only messages to actors in pages replace each other; remove @Latest, or declare the message"
                        + " for a type or trait with @InBrowser",
                "Seen: every question needs its answer, so a newer one replaces none; remove @Latest",
                "Place: only messages to actors in pages replace each other; remove @Latest, or declare the message for a"
                        + " type or trait with @InBrowser");
    }

    @Test
    void messagesAreToldApartByAComponentThatTheyHave() {
        assertRefused("""
                @ActorTrait @InBrowser interface Watcher {}
                record Moved(long car, double place)
                    implements Message<Watcher> {}
                @Latest
                (by = "cart") // here
                record Turned(long car, boolean left) implements Message<Watcher> {}
                @Latest(by = "car") record Stopped() implements Message<Watcher> {} // here
                """, "Turned: there is no component cart to tell messages apart; name one of car, left",
                "Stopped: there is no component car to tell messages apart; remove by");
    }

    @Test
    void messagesOfATraitHaveHandlersWithDifferentNamesInPages() {
        assertRefused("""
                @ActorTrait @InBrowser interface Watcher { record Moved() implements Message<Watcher> {} }
                interface Cars { record Moved() implements Message<Watcher> {} } // here
                """,
                "Cars.Moved: in pages its handler is called moved, like that of Watcher.Moved; rename one of them");
    }
}
