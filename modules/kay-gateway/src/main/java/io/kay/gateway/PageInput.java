package io.kay.gateway;

import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.LimitExceededException;
import io.kay.internal.dispatch.plain.CallChecks;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.link.guest.Guest;
import io.kay.internal.link.guest.Guest.Outcome;
import io.kay.internal.message.BlockCheck;
import io.kay.internal.message.BrowserCodec;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MalformedMessageException;
import io.kay.internal.message.MessageCodec.Kind;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.form.TextBounds;
import io.kay.message.Block;

/**
 * Checks what one page sends, record by record, and passes it on. Nothing is trusted: the engine writes envelopes of its
 * own. What the page may not do is refused. Bytes that no page writes are a violation. One thread at a time
 * reads; the {@link PageBacklog} may deliver on another.
 */
final class PageInput {

    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

    private static final int MOST_SHOWN = 1000;
    private static final long SECOND = 1_000_000_000;
    private static final byte[] NOTHING = {};

    private final Guest page;
    private final PageTypes types;
    private final PageKeys keys;
    private final PageBacklog backlog;
    private final PageRights rights;
    private final PageIds ids;
    private final PageOutput output;
    private final OpenAsks asks;
    private final PageTraffic traffic;
    private final RateLimit rate;
    private final BlockPool memory;
    private final CallChecks checks;
    private final int messageBytes;
    private long panicked;

    /**
     * The input of one page.
     *
     * @param output tells the page what was refused
     * @param asks the questions of the page that wait for answers
     * @param traffic counts what arrives, and what is refused
     * @param rate limits the number of records
     * @param backlog keeps deliveries in order
     */
    PageInput(Guest page, Gateway gateway, PageRights rights, PageOutput output, OpenAsks asks,
            PageTraffic traffic, RateLimit rate, PageBacklog backlog) {
        this.page = page;
        this.types = gateway.types();
        this.keys = gateway.keys();
        this.backlog = backlog;
        this.rights = rights;
        this.ids = new PageIds(types, page);
        this.output = output;
        this.asks = asks;
        this.traffic = traffic;
        this.rate = rate;
        this.memory = gateway.host().blocks();
        this.checks = gateway.host().checks();
        this.messageBytes = gateway.messageBytes();
    }

    /**
     * Reads a frame.
     *
     * @param end its length
     * @param now the time in nanoseconds
     * @return whether the page asks for a heartbeat
     * @throws MalformedMessageException if no page writes such bytes
     * @throws ClosingException if the connection ends for another reason
     */
    boolean read(Block frame, int end, long now) {
        boolean pinged = false;
        int next;
        for (int at = 0; at < end; at = next) {
            next = at + WireRecord.length(frame, at, end);
            if (!rate.take(1, now)) {
                throw new ClosingException(CloseCode.RATE);
            }
            traffic.received(next - at);
            byte kind = Envelope.kind(frame, at);
            switch (kind) {
                case WireRecord.MESSAGE, WireRecord.MESSAGE_BY_KEY -> message(frame, at, next, now);
                case WireRecord.QUESTION, WireRecord.QUESTION_BY_KEY -> question(frame, at, next, now);
                case WireRecord.ANSWER -> answer(frame, at, next);
                case WireRecord.PANIC -> panic(frame, at + WireRecord.HEADER, next, now);
                case WireRecord.BYE -> throw new ClosingException(CloseCode.BYE);
                case WireRecord.UNKNOWN_TAGS -> unknownTags(frame, at + WireRecord.HEADER, next);
                case WireRecord.RECEIVED -> received(Envelope.recipient(frame, at));
                case WireRecord.PING -> pinged = true;
                default -> throw new MalformedMessageException("record", "a page sends none of kind " + kind);
            }
        }
        return pinged;
    }

    /**
     * A message or question of the page.
     *
     * @param to the recipient as the page wrote it
     * @param number that of a question
     */
    private record Call(MessageType type, long to, long number) {

        boolean isQuestion() {
            return type.codec().kind() == Kind.QUESTION;
        }
    }

    private void message(Block frame, int at, int end, long now) {
        Call call = new Call(type(Envelope.tag(frame, at), Kind.MESSAGE), Envelope.recipient(frame, at), 0);
        pass(call, Envelope.kind(frame, at) == WireRecord.MESSAGE_BY_KEY, frame, at + WireRecord.HEADER, end, now);
    }

    private void question(Block frame, int at, int end, long now) {
        int from = BlockCheck.bytes(at + WireRecord.HEADER, end, Long.BYTES, "question");
        long number = Envelope.number(frame, at);
        if (!asks.begin(number, now)) {
            traffic.refused(PageRefusal.FULL);
            output.rejected(number, new PageRefusedException(PageRefusal.FULL,
                    "the page has as many open questions as kay.browser.asks allows; wait for answers"));
            return;
        }
        Call call = new Call(type(Envelope.tag(frame, at), Kind.QUESTION), Envelope.recipient(frame, at), number);
        pass(call, Envelope.kind(frame, at) == WireRecord.QUESTION_BY_KEY, frame, from, end, now);
    }

    /** Checks what needs no recipient, and has the call delivered in its turn. */
    private void pass(Call call, boolean byKey, Block frame, int from, int end, long now) {
        try {
            BrowserCodec codec = permitted(call);
            if (backlog.isFull()) {
                throw new PageRefusedException(PageRefusal.FULL, "too much waits for keys to be looked up; send less");
            }
            PageKey.Read key = byKey ? keys.of(call.to()).read(frame, from, end) : null;
            byte[] payload = accepted(codec, frame, key == null ? from : key.end(), end);
            if (key == null) {
                backlog.run(end - from, () -> deliver(call, call::to, payload));
            } else {
                backlog.runInBackground(end - from, () -> deliver(call, () -> keys.find(key.address(), now), payload));
            }
        } catch (PageRefusedException e) {
            refuse(call, e);
        }
    }

    private void deliver(Call call, LongSupplier recipient, byte[] payload) {
        try {
            long to = recipient.getAsLong();
            if (!rights.maySend(call.type().codec().type(), to)) {
                throw new PageRefusedException(PageRefusal.FORBIDDEN);
            }
            requireValid(call.type(), payload);
            Outcome outcome = call.isQuestion() ? page.ask(to, call.type(), call.number(), payload)
                    : page.send(to, call.type(), payload);
            requireSent(outcome);
            if (outcome == Outcome.PANICKED) {
                asks.end(call.number());
                output.noAnswer(call.number(), WireRecord.PANICKED);
            }
        } catch (PageRefusedException e) {
            refuse(call, e);
        }
    }

    private void requireValid(MessageType type, byte[] payload) {
        if (!checks.covers(type.codec().type()) && !TextBounds.areWithin(type.codec().type())) {
            return;
        }
        try {
            var _ = checks.checked(TextBounds.checked(EncodedMessage.checked(type, payload).decode(memory)));
        } catch (LimitExceededException e) {
            throw new PageRefusedException(PageRefusal.INVALID, String.valueOf(e.getMessage()));
        } catch (RuntimeException e) { // a record's constructor or a validator has thrown; its text is not for pages
            LOG.debug("{} of page {} cannot be validated: {}", type.codec().name(), page.domain(), e.getClass());
            throw new PageRefusedException(PageRefusal.INVALID, "its arguments cannot be validated");
        }
    }

    private void refuse(Call call, PageRefusedException reason) {
        traffic.refused(reason.refusal());
        if (call.isQuestion()) {
            asks.end(call.number());
            output.rejected(call.number(), reason);
        } else {
            output.refused(call.type().tag(), call.to(), reason);
        }
    }

    private MessageType type(short tag, Kind kind) {
        MessageType type = types.message(tag);
        if (type == null || type.codec().kind() != kind) {
            throw new MalformedMessageException("record", "the tag " + tag + " belongs to no " + kind);
        }
        return type;
    }

    private static void requireSent(Outcome outcome) {
        if (outcome == Outcome.FULL) {
            throw new PageRefusedException(PageRefusal.FULL);
        } else if (outcome == Outcome.NOBODY) {
            throw new PageRefusedException(PageRefusal.NOBODY);
        }
    }

    /** The codec of a call that the annotations allow. */
    private BrowserCodec permitted(Call call) {
        BrowserCodec codec = call.type().codec().browser();
        if (codec == null || !has(codec.authority()) || !has(types.authority(call.to(), call.type()))) {
            throw new PageRefusedException(PageRefusal.FORBIDDEN);
        }
        return codec;
    }

    /** The checked payload, with the name of the user if it belongs there. */
    private byte[] accepted(BrowserCodec codec, Block frame, int from, int end) {
        if (end - from > messageBytes) {
            throw new PageRefusedException(PageRefusal.INVALID,
                    "it takes " + (end - from) + " bytes, and kay.max-message-size allows " + messageBytes);
        }
        String caller = codec.callerLength() == 0 ? "" : rights.name();
        if (caller == null) {
            throw new PageRefusedException(PageRefusal.FORBIDDEN, "it has a @Caller, and nobody is signed in");
        }
        if (caller.length() > codec.callerLength()) {
            throw new PageRefusedException(PageRefusal.FORBIDDEN,
                    "the user's name exceeds the @MaxLength(" + codec.callerLength() + ") of its @Caller");
        }
        Block copy = memory.acquire(end - from + Block.stringBound(caller));
        try {
            byte[] payload = new byte[codec.accept(frame, from, end, ids, caller, copy, 0)];
            copy.copyTo(0, payload, 0, payload.length);
            return payload;
        } catch (MalformedMessageException e) {
            throw e.exceedsLimit() ? new PageRefusedException(PageRefusal.INVALID, String.valueOf(e.getMessage())) : e;
        } finally {
            memory.release(copy);
        }
    }

    private boolean has(@Nullable String authority) {
        return authority != null && rights.has(authority);
    }

    /** An answer counts once, and only if this page was asked. */
    private void answer(Block frame, int at, int end) {
        int from = BlockCheck.bytes(at + WireRecord.HEADER, end, 1, "answer");
        long number = Envelope.recipient(frame, at);
        MessageType asked = page.asked(number);
        BrowserCodec codec = asked == null ? null : asked.codec().browser();
        if (codec == null) {
            return; // it may be late
        }
        byte outcome = frame.getByte(from - 1);
        byte[] value = NOTHING;
        byte told = outcome == WireRecord.NOBODY ? Envelope.NO_INSTANCE : Envelope.UNKNOWN;
        if (outcome == WireRecord.ANSWERED) {
            try {
                if (codec.checkAnswer(frame, from, end, ids) != end) {
                    throw new MalformedMessageException("answer", "bytes are left over");
                }
                value = new byte[end - from];
                frame.copyTo(from, value, 0, value.length);
                told = Envelope.ANSWERED;
            } catch (PageRefusedException e) {
                LOG.debug("An answer of page {} names an id that it must not name", page.domain(), e);
            } catch (MalformedMessageException e) {
                if (!e.exceedsLimit()) {
                    throw e;
                }
                LOG.debug("An answer of page {} exceeds a limit", page.domain(), e);
            }
        }
        deliverAnswer(number, told, value);
    }

    private void deliverAnswer(long number, byte outcome, byte[] value) {
        if (backlog.isFull()) { // an answer cannot be refused
            throw new ClosingException(CloseCode.RATE);
        }
        backlog.run(value.length, () -> page.answer(number, outcome, value));
    }

    /** What a stranger says about an error. At most one a second is logged, without its text: that may quote values. */
    private void panic(Block frame, int from, int end, long now) {
        int message = BlockCheck.text(frame, from, end, "type");
        int error = BlockCheck.text(frame, message, end, "message");
        BlockCheck.text(frame, error, end, "error");
        traffic.panicked();
        if (LOG.isDebugEnabled() && (panicked == 0 || now - panicked > SECOND)) {
            panicked = now;
            frame.seek(from);
            LOG.debug("An actor in page {} failed: {} on {}; its console says why", page.domain(), shown(frame),
                    shown(frame));
        }
    }

    private static String shown(Block frame) {
        String text = frame.nextString();
        return text.substring(0, Math.min(MOST_SHOWN, text.length())).replaceAll("\\p{Cntrl}", "?");
    }

    private void unknownTags(Block frame, int from, int end) {
        int count = BlockCheck.count(frame, from, end, Short.BYTES, "tags");
        for (int i = 0; i < count; i++) {
            short tag = frame.getShort(from + Integer.BYTES + i * Short.BYTES);
            if (types.message(tag) != null) {
                output.ignore(tag);
            }
        }
    }

    private void received(long frames) {
        if (!output.confirm(frames)) {
            throw new MalformedMessageException("frames", "the page has received more than there were");
        }
    }
}
