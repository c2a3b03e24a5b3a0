/**
 * Where instances are stored: chunks of off-heap memory, dense rows in them, the slot map from id to row, and the
 * reservation of slots for new instances. A store belongs to one partition and only its owner touches it; storage and
 * reservations are shared.
 *
 * <p><b>Ids and keys.</b> The slots of dead instances return to the spawners in batches of 256. Whoever spawns an
 * instance with a key gives it a free id of the key's partition; if the key is taken, the id is kept for later. The
 * entries and rows for up to 64 messages by key are fetched from memory together ({@code KeyedRows}).
 *
 * <p><b>Chunks.</b> All are mapped, so that they are segments of one class: large ones individually, small ones as
 * parts of a mapped piece, and those of a snapshot from its files. Each has a guard, a byte that belongs to the owner.
 * At a cut it becomes pending, unless the chunk is unchanged since it was last saved. Every writer checks the guard
 * first ({@code Chunks.touch}): once for a message, or once for up to 16,384 rows of a broadcast. A write to a pending
 * chunk first keeps the words that it replaces ({@code ReplacedWords}). When the snapshot asks for the chunk, the owner
 * copies it between two turns, and puts these words back into the copy. The chunk is copied at once if they would exceed
 * a quarter of it, or if a broadcast is about to write all its rows. A
 * saved chunk stays clean until it is written, and the next snapshot links clean chunks.
 *
 * <p><b>Unused bytes are zero.</b> Whoever frees or shortens a tail, a text or the body of a timer clears it, after the
 * undo has saved it. What lies behind the last element is not saved, so a chunk that has lost elements is not linked.
 *
 * <p><b>Indexes.</b> An index holds SipHash hashes or eight bytes of each value, and filters test each candidate. So a collision
 * costs only time, and commits, moves, upgrades and erasure need not know of indexes. An {@code IndexTable} has 16
 * bytes for each row, in pages that add at most a quarter. It counts the rows of each hash, so a query knows at once
 * whether a scan is cheaper. {@code KeyIndex} would not do, as it probes through all equal hashes. Setters, births,
 * rollbacks and the row that moves after a death all mark their row. The mark is in the setter because what the
 * processor finds in a handler is only a hint. Rows beyond the table need no mark, so a start, a conversion and a bulk
 * load are one case. The end of a turn indexes a slice if 64 rows wait, and a query indexes the rest first.
 */
@NullMarked
package io.kay.internal.memory;

import org.jspecify.annotations.NullMarked;
