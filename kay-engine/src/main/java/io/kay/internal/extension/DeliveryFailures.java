package io.kay.internal.extension;

/**
 * Tells a test that a listener, task or schedule has thrown. kay would only try again later, and the test would pass. It
 * is here because {@code kay-events} and {@code @KayTest} do not know each other.
 */
@FunctionalInterface
public interface DeliveryFailures {

    /** Notes a failure. The text names the call, as in {@code The listener "mail" failed on OrderPaid}. */
    void report(String what, Throwable cause);
}
