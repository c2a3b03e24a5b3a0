package io.kay;

/**
 * The question was sent, and the panic of another message has paused its recipient. The question stays in the queue:
 * unless it has been handled already, it is handled when the panic is resolved, and its answer is dropped. Under
 * {@link io.kay.failure.FailurePolicy#UNDO} it is not handled if it reaches an instance that is still paused.
 */
public final class QueuedBehindPanicException extends PanickedException {

    private static final long serialVersionUID = 1L;

    /**
     * Made by kay.
     *
     * @param panic the panic that holds the question up
     */
    public QueuedBehindPanicException(Panic panic) {
        super(describe(panic) + ". The question was sent and may be handled then", panic);
    }

    /** {@return true} A panic does not withdraw the question. */
    @Override
    public boolean mayTakeEffect() {
        return true;
    }
}
