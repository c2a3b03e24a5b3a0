package io.kay.browser;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.NoSuchInstanceException;
import io.kay.RefusedException;
import io.kay.UnknownMessageException;
import io.kay.internal.message.Envelope;
import io.kay.internal.message.MessageType;
import io.kay.message.Block;

/**
 * Reads the messages, questions and answers that a page receives, and puts them into its inboxes. The server has checked
 * their bytes.
 */
final class PageInput {

    private final PageMail mail;
    private final PageOutput output;
    private final PageReplies replies;

    PageInput(PageMail mail, PageOutput output, PageReplies replies) {
        this.mail = mail;
        this.output = output;
        this.replies = replies;
    }

    void read(Block frame) {
        for (int at = 0; at < frame.end();) {
            int end = at + Envelope.length(frame, at);
            int payload = at + PageOutput.HEADER;
            MessageType type = output.type(Envelope.tag(frame, at));
            long to = Envelope.recipient(frame, at);
            switch (Envelope.kind(frame, at)) {
                case Envelope.MESSAGE -> message(type, to, frame, payload, end);
                case Envelope.QUESTION -> question(type, to, frame, payload, end);
                default -> answer(to, frame, payload);
            }
            at = end;
        }
    }

    private void message(@Nullable MessageType type, long to, Block frame, int payload, int end) {
        if (type != null && mail.isUnderstood(to, type)) {
            mail.copy(Envelope.MESSAGE, to, 0, type, frame, payload, end - payload);
        }
    }

    private void question(@Nullable MessageType type, long to, Block frame, int payload, int end) {
        long number = frame.getLong(payload);
        int start = payload + Long.BYTES;
        if (type != null && mail.isUnderstood(to, type)) {
            mail.copy(Envelope.QUESTION, to, number, type, frame, start, end - start);
        } else {
            output.noAnswer(number, Envelope.NO_INSTANCE);
        }
    }

    private void answer(long number, Block frame, int payload) {
        MessageType question = replies.question(number);
        if (question == null) {
            return; // too late
        }
        String name = question.codec().name();
        switch (frame.getByte(payload)) {
            case Envelope.ANSWERED -> replies.succeed(number, question.question().readAnswer(frame, payload + 1));
            case Envelope.NO_INSTANCE -> replies.fail(number,
                    new NoSuchInstanceException("The instance asked for " + name + " is dead"));
            case Envelope.PANICKED -> replies.fail(number, PagePanics.exception("The server", Id.none(), name,
                    new IllegalStateException("The server tells pages no reason")));
            case Envelope.REFUSED -> {
                frame.seek(payload + 1);
                replies.fail(number, new RefusedException(frame.nextString()));
            }
            default -> replies.fail(number, new UnknownMessageException("The server refused " + name));
        }
    }
}
