package io.kay.internal.storage.parking;

/**
 * Tells a test that a message was parked.
 *
 * @param type the name of the recipient's actor type
 * @param message the record, or a text if it cannot be read
 */
public record ParkingReport(String type, Object message, Throwable cause) {}
