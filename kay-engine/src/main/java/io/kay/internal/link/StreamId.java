package io.kay.internal.link;

/**
 * Names one stream: the messages of one channel from one domain to another.
 *
 * @param from number of the domain that sends
 * @param to number of the domain that receives
 */
public record StreamId(int from, int to, Channel channel) {}
