/**
 * The layout of an instance's state in a row: which field of which kind is at which offset, and how a value is read and
 * written. Nothing here knows about messages or where rows are kept.
 *
 * <p>A view of a growing list or map reads the row once in each method, and its writes are compiled apart
 * ({@code ElementWrites}). An iterator keeps the place of its elements until a list changes its size or a tail moves
 * ({@code RowCursor}). Lists of records, and maps with numbers or ids as keys, get generated view classes, in which
 * their codec is a constant.
 */
@NullMarked
package io.kay.internal.row;

import org.jspecify.annotations.NullMarked;
