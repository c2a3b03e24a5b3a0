package io.kay.internal.dispatch;

/**
 * An alarm of an actor type.
 *
 * @param name as in {@code @OnAlarm}
 * @param offset of its field in the row
 * @param period in microseconds: how often it repeats, or the idle time; 0 if it fires once
 * @param idle whether it is the hidden alarm of {@code @ExpireWhenIdle}
 */
public record AlarmDefinition(String name, int offset, long period, boolean idle) {}
