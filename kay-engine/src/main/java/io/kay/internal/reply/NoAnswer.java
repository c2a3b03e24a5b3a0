package io.kay.internal.reply;

import org.jspecify.annotations.Nullable;

import io.kay.DomainLostException;
import io.kay.Id;
import io.kay.KayException;
import io.kay.KeyTakenException;
import io.kay.NoSuchInstanceException;
import io.kay.UnknownMessageException;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.message.Envelope;
import io.kay.internal.panic.PanicSummary;
import io.kay.internal.route.OtherDomains;
import io.kay.internal.route.PayloadConverter;
import io.kay.message.Block;

/** Reads why a question has no answer. */
public final class NoAnswer {

    private NoAnswer() {}

    /**
     * The reason in the answer that begins at the offset.
     *
     * @param asked class of the question or birth
     * @param askedOf bits of the id of the instance that was asked
     * @param refusals converts the record of a refusal; null to take only one with the same schema
     */
    public static KayException reason(Class<?> asked, long askedOf, Block block, int offset,
            @Nullable PayloadConverter refusals) {
        KayException reason = read(asked, askedOf, block, offset, refusals);
        // A guest may leave, or its actor may fail, after the handler has run.
        return OtherDomains.isGuest(Id.domain(askedOf)) ? KayException.inDoubt(reason) : reason;
    }

    private static KayException read(Class<?> asked, long askedOf, Block block, int offset,
            @Nullable PayloadConverter refusals) {
        String question = asked.getSimpleName();
        int outcome = offset + Envelope.size(Envelope.ANSWER);
        byte[] description = new byte[offset + Envelope.length(block, offset) - outcome - 1];
        block.copyTo(outcome + 1, description, 0, description.length);
        HandlerFailedException failure = FailureSummary.read(description);
        if (failure != null) {
            return FailureSummary.forAsker(failure);
        }
        return switch (block.getByte(outcome)) {
            case Envelope.PANICKED -> PanicSummary.read(Id.domain(askedOf), description);
            case Envelope.KEY_TAKEN -> {
                InstanceOutcome outcomeOfBirth = InstanceOutcome.read(block, offset);
                yield new KeyTakenException(outcomeOfBirth.text(), outcomeOfBirth.id());
            }
            case Envelope.REFUSED -> InstanceOutcome.refusal(description, asked, refusals);
            case Envelope.UNKNOWN -> {
                boolean handled = description.length > 0; // an unreadable answer follows
                UnknownMessageException unknown = unknown(question, Id.domain(askedOf), handled);
                yield handled ? KayException.inDoubt(unknown) : unknown;
            }
            case Envelope.INTERRUPTED -> new DomainLostException("Domain " + Id.domain(askedOf)
                    + " has stopped and resumed before all its instances had answered " + question + "; ask again");
            default -> new NoSuchInstanceException("The instance asked for " + question + " is dead");
        };
    }

    private static UnknownMessageException unknown(String question, int domain, boolean handled) {
        if (handled && !OtherDomains.isGuest(domain)) {
            return new UnknownMessageException("The machine of domain " + domain + " may have handled " + question
                    + ", but has another version of it, whose answer this one cannot read. It may contain a new"
                    + " constant. Repeat the call only if it changes nothing, or has a request id");
        }
        return new UnknownMessageException(OtherDomains.isGuest(domain)
                ? "The page of a browser with domain " + domain + " did not answer " + question
                        + ": it does not know the question, or its actor failed"
                : "The machine of domain " + domain + " does not know " + question
                        + ", or has another version of it; update its application");
    }
}
