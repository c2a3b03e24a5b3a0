package io.kay.internal.storage.migration;

/** An id or the handle of an answer as a leaf of a tree of values, since no text describes it. */
record HandleBits(long first, long second) {}
