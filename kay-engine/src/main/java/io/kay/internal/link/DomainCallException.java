package io.kay.internal.link;

/** Tells why a {@linkplain DomainCalls call} of a domain has no response. Its text contains nothing of the request. */
public final class DomainCallException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** What became of a call. The ordinal travels, so new reasons come last. */
    public enum Reason {
        /** No service has seen the request: the domain does not run, or its machine is not connected. */
        UNREACHABLE,
        /** The domain has no such service, as its machine has another version or configuration of the application. */
        UNSUPPORTED,
        /** The service has failed, or its response did not come. */
        FAILED
    }

    private final Reason reason;

    public DomainCallException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    /** For a domain that is not where it was looked for. */
    public static DomainCallException notRunning(int domain) {
        return new DomainCallException(Reason.UNREACHABLE,
                "Domain " + domain + " starts, moves or waits for a machine. Try again");
    }

    public Reason reason() {
        return reason;
    }
}
