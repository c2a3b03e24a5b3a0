package io.kay.internal.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Message;
import io.kay.Question;
import io.kay.annotation.ActorTrait;
import io.kay.annotation.ActorType;
import io.kay.annotation.Caller;
import io.kay.annotation.FromBrowser;
import io.kay.annotation.InBrowser;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.message.Block;

/** What generated code makes of the bytes that a page sends. */
class BrowserCodecTest {

    @ActorTrait
    @InBrowser(authority = "ROLE_READER")
    interface Reader {

        record Where() implements Question<Reader, List<Id<Wall>>> {}
    }

    @ActorType
    @FromBrowser
    abstract static class Wall implements Actor<Wall> {

        record Note(String text, Id<Wall> wall) {}

        @FromBrowser(authority = "ROLE_WRITER")
        record Pin(List<Note> notes, @Caller @MaxLength(5) String by, Id<Reader> reader) implements Message<Wall> {}

        record Tear() implements Message<Wall> {}

        @Receive
        void pin(Pin pin) {}

        @Receive
        void tear(Tear tear) {}
    }

    /** The record as a page writes it: without the caller. */
    @ActorType
    abstract static class Page implements Actor<Page> {

        record Pin(List<Wall.Note> notes, Id<Reader> reader) implements Message<Page> {}

        @Receive
        void pin(Pin pin) {}
    }

    private static final Id<Wall> WALL = new Id<>(Id.bits(1, 2, 3, 4));
    private static final Id<Reader> READER = new Id<>(Id.bits(9000, 5, 6, 7));
    private static final List<Wall.Note> NOTES =
            List.of(new Wall.Note("\u1234", WALL), new Wall.Note("narrow", WALL));

    private final Block sent = new Block(MemorySegment.ofArray(new byte[256]));
    private final Block copy = new Block(MemorySegment.ofArray(new byte[256]));
    private final List<String> seen = new ArrayList<>();
    private final BrowserIds ids = new BrowserIds() {
        @Override
        public void ofPage(long id, Class<?> type, String component) {
            seen.add("page " + new Id<>(id) + " " + type.getSimpleName() + " " + component);
        }

        @Override
        public void ofServer(long id, Class<?> type, String component) {
            seen.add("server " + new Id<>(id) + " " + type.getSimpleName() + " " + component);
        }

        @Override
        public void ofPageOrServer(long id, Class<?> type, String component) {
            throw new AssertionError(component);
        }
    };

    @SuppressWarnings("unchecked")
    private static <M> MessageCodec<M> codec(Class<? extends Actor<?>> actorType, Class<M> message) {
        return (MessageCodec<M>) ActorTypeDefinitions.of(actorType)
                .handled()
                .stream()
                .filter(codec -> codec.type().equals(message))
                .findFirst()
                .orElseThrow();
    }

    private static BrowserCodec browser(MessageCodec<?> codec) {
        BrowserCodec browser = codec.browser();
        assertThat(browser).isNotNull();
        return browser == null ? new BrowserCodec(null, false, 0, 0) {} : browser;
    }

    private int send() {
        return codec(Page.class, Page.Pin.class).write(new Page.Pin(NOTES, READER), sent, 8);
    }

    @Test
    void theNameOfTheCallerIsPutWhereItBelongs() {
        MessageCodec<Wall.Pin> codec = codec(Wall.class, Wall.Pin.class);

        int end = browser(codec).accept(sent, 8, send(), ids, "Ada", copy, 3);

        assertThat(codec.read(copy, 3)).isEqualTo(new Wall.Pin(NOTES, "Ada", READER));
        assertThat(codec.check(copy, 3, end)).isEqualTo(end);
        assertThat(browser(codec).callerLength()).isEqualTo(5);
    }

    @Test
    void eachIdIsAskedForHoweverDeep() {
        browser(codec(Wall.class, Wall.Pin.class)).accept(sent, 8, send(), ids, "Ada", copy, 3);

        assertThat(seen).contains("server " + WALL + " Wall Note.wall", "page " + READER + " Reader Pin.reader");
    }

    @Test
    void bytesThatAreMissingOrLeftOverAreRefused() {
        BrowserCodec browser = browser(codec(Wall.class, Wall.Pin.class));
        int end = send();

        for (int wrong : new int[] {8, end - 1, end + 1}) {
            assertThatThrownBy(() -> browser.accept(sent, 8, wrong, ids, "Ada", copy, 3))
                    .isInstanceOf(MalformedMessageException.class);
        }
    }

    @Test
    void whatIsNotAnnotatedConcernsNoPage() {
        assertThat(codec(Wall.class, Wall.Tear.class).browser()).isNull();
        assertThat(ActorTypeDefinitions.of(Page.class).fromBrowser()).isNull();
        assertThat(ActorTypeDefinitions.of(Wall.class).fromBrowser()).isEmpty();
        assertThat(ActorTypeDefinitions.of(Wall.class).inBrowser()).isNull();
    }

    @Test
    void aTraitInPagesKnowsItsMessages() {
        var trait = ActorTypeDefinitions.ofTrait(Reader.class);

        assertThat(trait.inBrowser()).isEqualTo("ROLE_READER");
        assertThat(trait.messages().getFirst().type()).isEqualTo(Reader.Where.class);
    }

    @Test
    void whatPagesOnlyReceiveTheyCannotSend() {
        MessageCodec<?> codec = ActorTypeDefinitions.ofTrait(Reader.class).messages().getFirst();
        BrowserCodec where = browser(codec);

        assertThat(where.received()).isTrue();
        assertThat(where.authority()).isNull();
        assertThatThrownBy(() -> where.accept(sent, 0, 0, ids, "Ada", copy, 0))
                .isInstanceOf(MalformedMessageException.class);
    }

    @Test
    void theIdsInAnAnswerAreAskedFor() {
        QuestionCodec<?, ?> codec =
                (QuestionCodec<?, ?>) ActorTypeDefinitions.ofTrait(Reader.class).messages().getFirst();
        sent.putInt(0, 1);
        sent.putLong(4, WALL.bits());

        assertThat(browser(codec).checkAnswer(sent, 0, 12, ids)).isEqualTo(12);
        assertThat(seen).containsExactly("server " + WALL + " Wall The answer to BrowserCodecTest.Reader.Where[]");
    }
}
