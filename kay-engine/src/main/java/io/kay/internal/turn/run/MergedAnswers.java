package io.kay.internal.turn.run;

import org.jspecify.annotations.Nullable;

import io.kay.KayException;
import io.kay.MergingQuestion;
import io.kay.PanickedException;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.route.EncodedMessage;

/** Merges the answers of a partition and passes on one. */
final class MergedAnswers implements BroadcastPass.Answers {

    private final EncodedMessage encoded;
    private final BlockPool blocks;
    private final BroadcastPass.Answers answers;
    /** Decoded during the pass, which tells the asker if that throws. */
    private @Nullable MergingQuestion<?, Object> question;
    private @Nullable Object merged;

    private MergedAnswers(EncodedMessage encoded, BlockPool blocks, BroadcastPass.Answers answers) {
        this.encoded = encoded;
        this.blocks = blocks;
        this.answers = answers;
    }

    /** Who receives the answers to a question on behalf of another one; that one itself if the question merges nothing. */
    static BroadcastPass.Answers of(EncodedMessage question, BlockPool blocks, BroadcastPass.Answers answers) {
        return MergingQuestion.class.isAssignableFrom(question.type().codec().type())
                ? new MergedAnswers(question, blocks, answers)
                : answers;
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // the question gets only answers to itself, and none is null
    public void accept(@Nullable Object answer) {
        if (question == null) {
            question = (MergingQuestion<?, Object>) encoded.decode(blocks);
        }
        if (answer != null) {
            merged = merged == null ? answer : question.merge(merged, answer);
        }
    }

    @Override
    public void leftOut(PanickedException reason) {
        answers.leftOut(reason);
    }

    @Override
    public boolean cancelled() {
        return answers.cancelled();
    }

    @Override
    public void finished() {
        if (merged != null) {
            answers.accept(merged);
        }
        answers.finished();
    }

    @Override
    public void failed(KayException reason) {
        answers.failed(reason);
    }

    @Override
    public void abandon(Throwable reason) {
        answers.abandon(reason);
    }
}
