package io.kay.spring.boot.actuate.endpoint;

/** Tells why {@link KayEndpoint} cannot carry out an operation whose arguments are valid. */
public final class KayEndpointException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /** What stands in the way of an operation. */
    public enum Reason {
        /** There is no such type, instance, panic or snapshot. */
        NOT_FOUND,
        /** The answer would reveal values that are not shown. */
        FORBIDDEN,
        /** The system did not answer in time, or does not run. */
        UNAVAILABLE
    }

    private final Reason reason;

    private KayEndpointException(Reason reason, String message) {
        super(message);
        this.reason = reason;
    }

    static KayEndpointException notFound(String message) {
        return new KayEndpointException(Reason.NOT_FOUND, message);
    }

    static KayEndpointException dead() {
        return notFound("There is no such instance on this machine, or it has died");
    }

    static KayEndpointException noCluster() {
        return notFound("This system is not part of a cluster; set kay.cluster.enabled");
    }

    static KayEndpointException forbidden(String message) {
        return new KayEndpointException(Reason.FORBIDDEN, message);
    }

    static KayEndpointException unavailable(String message) {
        return new KayEndpointException(Reason.UNAVAILABLE, message);
    }

    /** The reason. */
    public Reason reason() {
        return reason;
    }
}
