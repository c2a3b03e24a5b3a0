package io.kay.internal.row.form;

/**
 * A form in two parts, such as an instant and its zone. In a row, {@code first} has the name of the field, and so gives
 * its order and its index; {@code rest} lies in a hidden field.
 */
public record Pair<F, R>(F first, R rest) {}
