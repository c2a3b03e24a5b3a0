package io.kay;

/**
 * The machine that ran the instance has left the cluster without an answer, or a domain has moved before all its instances
 * had answered a question to all. The question may have been handled or not.
 */
public final class DomainLostException extends KayException {

    private static final long serialVersionUID = 1L;

    /**
     * Made by kay.
     *
     * @param message what was lost
     */
    public DomainLostException(String message) {
        super(message);
    }

    /** {@return true} Only the lost machine knew how far it got. */
    @Override
    public boolean mayTakeEffect() {
        return true;
    }
}
