package io.kay.gateway;

/** Why a message of a page was refused. The page reads the number. */
public enum PageRefusal {

    /** No instance that the page can reach has the address and understands the message. */
    NOBODY(0),
    /** No page may send the message, or not this user, or not to this instance. */
    FORBIDDEN(1),
    /** An id in the message names what the page must not name. */
    FOREIGN_ID(2),
    /** The inbox of the recipient is full. */
    FULL(3),
    /** A value or the key exceeds a limit. */
    INVALID(4);

    private final byte number;

    PageRefusal(int number) {
        this.number = (byte) number;
    }

    byte number() {
        return number;
    }
}
