package io.kay.internal.turn;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.RowImage;

/** A birth that is taken back while its first call waits. Its initializers may have drawn values, so they do not run again. */
public record UndoneBirth(long id, RowImage state, UndoableCall.@Nullable Held effects) {}
