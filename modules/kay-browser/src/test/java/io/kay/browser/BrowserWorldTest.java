package io.kay.browser;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Test;

import io.kay.Id;
import io.kay.World;
import io.kay.internal.message.Envelope;
import io.kay.message.Block;

/** What a page exchanges with its server. {@code ConformanceTest} covers what happens inside of it. */
class BrowserWorldTest {

    private static final int DOMAIN = 8200;
    private static final int INCARNATION = 0x1234;
    private static final int TRAVELLER = 17;
    private static final Id<Station> STATION = new Id<>(Id.bits(0, 5, 7, 1));
    private static final PageAddress ADDRESS = new PageAddress(DOMAIN, INCARNATION,
            Map.of(Traveller.class.getName(), TRAVELLER),
            Map.of(Station.Announce.class.getName(), (short) 1, Station.Platforms.class.getName(), (short) 2,
                    Traveller.Told.class.getName(), (short) 3, Traveller.News.class.getName(), (short) 4,
                    Traveller.Fail.class.getName(), (short) 5));

    private final Port port = new Port();

    /** A record that left the page. */
    private record Sent(int tag, byte kind, long recipient, Block content) {}

    private static final class Port implements PagePort {

        private final List<Sent> sent = new ArrayList<>();
        private final List<String> failures = new ArrayList<>();
        private final List<String> lines = new ArrayList<>();
        private long now;

        @Override
        public void send(Block frame) {
            for (int at = 0; at < frame.end(); at += Envelope.length(frame, at)) {
                Block content = Memory.block(Envelope.length(frame, at));
                content.copyFrom(frame, at + 16, 0, Envelope.length(frame, at) - 16);
                sent.add(new Sent(Envelope.tag(frame, at), Envelope.kind(frame, at), Envelope.recipient(frame, at),
                        content));
            }
        }

        @Override
        public long nanoTime() {
            return now;
        }

        @Override
        public void failed(String type, String message, String reason) {
            failures.add(reason);
        }

        @Override
        public void log(String text) {
            lines.add(text);
        }
    }

    /** A page with one traveller, after its first turn. */
    private BrowserWorld world() {
        BrowserWorld world = new BrowserWorld(program((started, station) -> started.spawn(
                new Traveller.Start(Id.parse(station)))), STATION.toString(), ADDRESS, port);
        world.turn();
        return world;
    }

    private static PageProgram program(PageStart start) {
        return new PageProgram(start, List.of(new Traveller__ActorType()), List.of(),
                List.of(Station__Codecs.Announce__Codec.INSTANCE, Station__Codecs.Platforms__Codec.INSTANCE));
    }

    /** Has the page receive a record. */
    private static void receive(BrowserWorld world, int tag, byte kind, long recipient, Block content, int length) {
        Block frame = Memory.block(16 + length);
        Envelope.write(frame, 0, 16 + length, (short) tag, Envelope.MESSAGE, recipient, 0, 0);
        frame.putByte(6, kind);
        frame.copyFrom(content, 0, 16, length);
        frame.append(16 + length, false);
        world.received(frame);
        world.turn();
    }

    private static Block text(String text) {
        Block content = Memory.block(Block.stringBound(text));
        content.seek(0);
        content.putString(text);
        return content;
    }

    private static Block number(long number) {
        Block content = Memory.block(Long.BYTES);
        content.putLong(0, number);
        return content;
    }

    private static Block answer(int value) {
        Block content = Memory.block(1 + Integer.BYTES);
        content.putByte(0, Envelope.ANSWERED);
        content.putInt(1, value);
        return content;
    }

    private String news(BrowserWorld world, long traveller) {
        port.sent.clear();
        receive(world, 4, Envelope.QUESTION, traveller, number(9), Long.BYTES);
        Sent answer = port.sent.getLast();
        assertThat(answer.recipient()).isEqualTo(9);
        answer.content().seek(1);
        return answer.content().nextString();
    }

    @Test
    void aMessageToTheServerLeavesWithoutTheNameOfTheCaller() {
        world();

        Sent announced = port.sent.getFirst();
        assertThat(announced.tag()).isEqualTo(1);
        assertThat(announced.recipient()).isEqualTo(STATION.bits());
        announced.content().seek(0);
        assertThat(announced.content().nextString()).isEqualTo("ICE 5");
        long traveller = announced.content().nextLong();
        assertThat(Id.domain(traveller)).isEqualTo(DOMAIN);
        assertThat(Id.type(traveller)).isEqualTo(TRAVELLER);
        assertThat(Id.incarnation(traveller)).isEqualTo(INCARNATION);
    }

    /** The id of the traveller, as the page has told the server. */
    private long traveller() {
        Block announced = port.sent.getFirst().content();
        announced.seek(0);
        assertThat(announced.nextString()).isNotEmpty();
        return announced.nextLong();
    }

    @Test
    void theServerAnswers() {
        BrowserWorld world = world();
        long traveller = traveller();
        Sent asked = port.sent.getLast();

        receive(world, 0, Envelope.ANSWER, asked.content().getLong(0), answer(12), 1 + Integer.BYTES);

        assertThat(news(world, traveller)).isEqualTo("12");
    }

    @Test
    void aQuestionFailsWhenTheConnectionEnds() {
        BrowserWorld world = world();
        long traveller = traveller();

        world.disconnected();

        assertThat(news(world, traveller)).isEqualTo("NoSuchInstanceException;0");
    }

    @Test
    void aQuestionFailsAfterItsTime() {
        BrowserWorld world = world();
        long traveller = traveller();

        port.now = 5_000_000_000L;
        world.turn();

        assertThat(news(world, traveller)).isEqualTo("AskTimeoutException;0");
    }

    @Test
    void theServerReachesOneInstanceAndAll() {
        BrowserWorld world = world();
        long traveller = traveller();

        receive(world, 3, Envelope.MESSAGE, traveller, text("one"), 7);
        receive(world, 3, Envelope.MESSAGE, Id.bits(Id.EVERYWHERE, TRAVELLER, Id.ALL_SLOTS, 0), text("all"), 7);

        assertThat(news(world, traveller)).isEqualTo("one;all;0");
    }

    @Test
    void theServerLearnsWhyThereIsNoAnswer() {
        BrowserWorld world = world();
        long traveller = traveller();

        receive(world, 5, Envelope.QUESTION, traveller, number(1), Long.BYTES);
        receive(world, 5, Envelope.QUESTION, traveller + 1, number(2), Long.BYTES);
        receive(world, 99, Envelope.QUESTION, traveller, number(3), Long.BYTES);

        List<Sent> answers = port.sent.subList(port.sent.size() - 3, port.sent.size());
        assertThat(answers).extracting(answer -> answer.recipient() + ":" + answer.content().getByte(0))
                .containsExactly("1:" + Envelope.PANICKED, "2:" + Envelope.NO_INSTANCE, "3:" + Envelope.NO_INSTANCE);
        assertThat(port.failures).containsExactly("java.lang.IllegalStateException: lost");
    }

    @Test
    void whatTheServerDoesNotKnowIsNotSent() {
        new BrowserWorld(program((world, _) -> world.send(STATION, new Station.Announce("", "", Id.none()))), "",
                PageAddress.alone(), port).turn();

        assertThat(port.sent).isEmpty();
        assertThat(port.lines).singleElement().asString().contains(Station.Announce.class.getName());
    }

    @Test
    void aPageHasNoThreadsAndDoesNotCollect() {
        BrowserWorld world = world();
        Callable<Integer> work = () -> 1;

        world.run(inside -> {
            assertThatThrownBy(() -> inside.offload(work)).hasMessageStartingWith("A page has one thread");
            assertThatThrownBy(() -> inside.offload(() -> {
            })).hasMessageStartingWith("A page has one thread");
            assertThatThrownBy(() -> {
                var _ = inside.collect(STATION, new Station.Platforms(), Collectors.counting());
            }).hasMessageStartingWith("Actors in pages cannot collect");
        });
    }

    @Test
    void typesOfTheServerHaveNoAddressOfAll() {
        world().run(inside -> assertThatThrownBy(() -> inside.all(Station.class))
                .hasMessageStartingWith(Station.class.getName() + " does not live in pages"));
    }

    @Test
    void aWorldIsOfUseOnlyWhileItsCodeRuns() {
        World[] kept = new World[1];
        world().run(inside -> kept[0] = inside);

        assertThatThrownBy(() -> kept[0].send(STATION, new Station.Announce("", "", Id.none())))
                .isInstanceOf(IllegalStateException.class);
    }
}
