/**
 * What all parts of a partition share during a turn: its instances, the effects of the running call, and the messages
 * that wait for a birth or a resume. It knows its worker only as a {@link io.kay.internal.turn.Runner}.
 *
 * <p><b>Watermarks.</b> A turn raises the {@code CommitWatermark} unless it only answers questions, changes no byte and
 * has no other effect. It also raises it if the last commit contains unread messages of the partition, as a restore
 * would handle them again and might decide otherwise. A panic raises the watermarks of all partitions.
 */
@NullMarked
package io.kay.internal.turn;

import org.jspecify.annotations.NullMarked;
