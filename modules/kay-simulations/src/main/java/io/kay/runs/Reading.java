package io.kay.runs;

/**
 * One number that a run has {@linkplain RunBuilder#record recorded}.
 *
 * @param tick the tick after which it was taken; 0 before the first
 * @param series the name of the record, and for a part of a map or record its key or component, as {@code health.ILL}
 * @param value a {@code Long}, a {@code Double} or a {@code BigDecimal}
 */
public record Reading(long tick, String series, Number value) {}
