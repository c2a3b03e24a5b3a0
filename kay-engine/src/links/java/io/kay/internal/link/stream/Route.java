package io.kay.internal.link.stream;

/**
 * How a stream reaches its receiver. When any part changes, the stream is opened again.
 *
 * @param connection by which it goes
 * @param source where the sending domain runs
 * @param target where the receiving domain runs
 */
record Route(Openings connection, Location source, Location target) {}
