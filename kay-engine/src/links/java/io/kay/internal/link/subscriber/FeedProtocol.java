package io.kay.internal.link.subscriber;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.kay.internal.emit.EmittedClass;
import io.kay.internal.emit.FeedEvent;
import io.kay.internal.route.EncodedMessage;
import io.kay.message.Block;
import io.kay.subscription.SubscriptionLostException.Reason;

/**
 * The bytes of the calls for feeds. A response to a fetch is a sequence of events; all others are empty.
 *
 * <pre>
 * request  | step: byte | feed: long | domain of the subscribers: int | numbers: [long] |
 * event    | kind: byte | its components |
 * class    | index: int | at the first use of the index: name, schema, count: int, former names |
 * </pre>
 */
final class FeedProtocol {

    static final String SERVICE = "kay.feed.1";

    private static final byte OPENED = 0;
    private static final byte MISSING = 1;
    private static final byte VALUE = 2;
    private static final byte UNWRITTEN = 3;
    private static final byte DIED = 4;
    private static final byte INTERRUPTED = 5;
    private static final byte DROPPED = 7;

    /** The most bytes of an event or a request without its texts and numbers. */
    private static final int HEAD_BYTES = 32;

    /** What a request asks for. The numbers of all but {@code OPEN} are subscriptions to close. */
    enum Step {
        FIRST_FETCH(0), FETCH(1), OPEN(2), CLOSE(3), LEAVE(4);

        private final byte code;

        Step(int code) {
            this.code = (byte) code;
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Request(Step step, long feed, int from, long... numbers) {

        byte[] bytes() {
            byte[] bytes = new byte[HEAD_BYTES + numbers.length * Long.BYTES];
            Block block = open(bytes);
            block.putByte(step.code);
            block.putLong(feed);
            block.putInt(from);
            block.putLongs(numbers);
            return Arrays.copyOf(bytes, block.cursor());
        }

        static Request read(byte[] bytes) {
            Block block = open(bytes);
            byte code = block.nextByte();
            Step step = Arrays.stream(Step.values()).filter(each -> each.code == code).findFirst().orElseThrow();
            return new Request(step, block.nextLong(), block.nextInt(), block.nextLongs());
        }
    }

    private FeedProtocol() {}

    private static Block open(byte[] bytes) {
        Block block = EncodedMessage.open(bytes);
        block.seek(0);
        return block;
    }

    static byte[] write(List<FeedEvent> events) {
        byte[] bytes = new byte[bound(events)];
        Block block = open(bytes);
        Map<EmittedClass, Integer> classes = new HashMap<>();
        for (FeedEvent event : events) {
            switch (event) {
                case FeedEvent.Opened opened -> {
                    begin(block, OPENED, opened.subscription());
                    block.putLong(opened.instance());
                }
                case FeedEvent.Missing missing -> begin(block, MISSING, missing.subscription());
                case FeedEvent.Value value -> {
                    begin(block, VALUE, value.instance());
                    write(block, value.type(), classes);
                    block.putString(value.text());
                }
                case FeedEvent.Unwritten value -> {
                    begin(block, UNWRITTEN, value.instance());
                    write(block, value.type(), classes);
                    block.putString(value.reason());
                }
                case FeedEvent.Died died -> begin(block, DIED, died.instance());
                case FeedEvent.Dropped dropped -> begin(block, DROPPED, dropped.instance());
                case FeedEvent.Lost lost -> {
                    block.putByte(INTERRUPTED);
                    block.putString(lost.message());
                }
            }
        }
        return Arrays.copyOf(bytes, block.cursor());
    }

    private static void begin(Block block, byte kind, long subject) {
        block.putByte(kind);
        block.putLong(subject);
    }

    private static void write(Block block, EmittedClass type, Map<EmittedClass, Integer> classes) {
        int next = classes.size();
        int index = classes.computeIfAbsent(type, _ -> next);
        block.putInt(index);
        if (index == next) {
            block.putString(type.name());
            block.putString(type.schema());
            block.putInt(type.formerNames().size());
            type.formerNames().forEach(block::putString);
        }
    }

    private static int bound(List<FeedEvent> events) {
        Set<EmittedClass> seen = new HashSet<>();
        int bytes = 0;
        for (FeedEvent event : events) {
            bytes += HEAD_BYTES + switch (event) {
                case FeedEvent.Value value -> bound(value.type(), seen) + Block.stringBound(value.text());
                case FeedEvent.Unwritten value -> bound(value.type(), seen) + Block.stringBound(value.reason());
                case FeedEvent.Lost lost -> Block.stringBound(lost.message());
                default -> 0;
            };
        }
        return bytes;
    }

    private static int bound(EmittedClass type, Set<EmittedClass> seen) {
        return !seen.add(type) ? 0
                : Block.stringBound(type.name()) + Block.stringBound(type.schema())
                        + type.formerNames().stream().mapToInt(Block::stringBound).sum();
    }

    /** Throws a runtime exception if the bytes are no events. */
    static List<FeedEvent> read(byte[] bytes) {
        Block block = open(bytes);
        List<EmittedClass> classes = new ArrayList<>();
        List<FeedEvent> events = new ArrayList<>();
        while (block.cursor() < bytes.length) {
            byte kind = block.nextByte();
            events.add(switch (kind) {
                case OPENED -> new FeedEvent.Opened(block.nextLong(), block.nextLong());
                case MISSING -> new FeedEvent.Missing(block.nextLong());
                case VALUE -> new FeedEvent.Value(block.nextLong(), read(block, classes), block.nextString());
                case UNWRITTEN -> new FeedEvent.Unwritten(block.nextLong(), read(block, classes), block.nextString());
                case DIED -> new FeedEvent.Died(block.nextLong());
                case INTERRUPTED -> new FeedEvent.Lost(Reason.INTERRUPTED, block.nextString());
                case DROPPED -> new FeedEvent.Dropped(block.nextLong());
                default -> throw new IllegalArgumentException("No event has the kind " + kind);
            });
        }
        return events;
    }

    private static EmittedClass read(Block block, List<EmittedClass> classes) {
        int index = block.nextInt();
        if (index == classes.size()) {
            String name = block.nextString();
            String schema = block.nextString();
            List<String> former = new ArrayList<>();
            for (int left = block.nextInt(); left > 0; left--) {
                former.add(block.nextString());
            }
            classes.add(new EmittedClass(name, List.copyOf(former), schema));
        }
        return classes.get(index);
    }
}
