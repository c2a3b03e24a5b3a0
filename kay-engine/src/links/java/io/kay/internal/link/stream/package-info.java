/**
 * Carries messages between domains as numbered frames in streams. Their transport is in kay-cluster.
 *
 * <p><b>Streams.</b> Two lead from one domain to another: one for user messages and one for essential ones. The number
 * of a frame counts the messages that precede it, and small blocks that wait together become one frame. A trace context
 * is a frame of its own before that of its block. The receiver delivers the next frame, ignores those that it has, and
 * closes the connection at a gap. A confirmation also allows more bytes, up to 4 MiB of user messages at a time. While
 * its inboxes are full, the receiver confirms but allows no more. Essential messages need no allowance.
 *
 * <p>A journal of an earlier release has each frame that arrived, with its number, and its replay counts them again.
 * But what replayed handlers send is in new frames, so messages can repeat.
 *
 * <p><b>Breaks and moves.</b> The sender opens its streams again, the receiver answers with the number that it expects,
 * and the sender continues there. Each move raises the domain's <em>epoch</em>, and frames of an older epoch are
 * refused.
 *
 * <p><b>Crashes.</b> A domain that resumes from an older state is a new <em>incarnation</em>, whose numbers start
 * again. The frames in its snapshot are sent again under their old numbers, so the receiver knows those that it has. If
 * the receiver has resumed from an older state, the sender may no longer have what is missing, and the receiver counts
 * that. A frame names the run that first sent it, and the receiver counts each run apart. It remembers 8 incarnations
 * with 64 runs each.
 *
 * <p><b>Cluster snapshots.</b> Each domain <em>holds</em> its streams from just before its own cut until all domains
 * have made theirs: it sends nothing and confirms nothing. So no snapshot contains a message that was sent after its
 * sender's cut, and a message that the receiver's snapshot lacks is still unconfirmed in the sender's. The domains tell
 * each other through the cluster's table how far they are, so links need no markers.
 *
 * <p><b>Calls</b> travel between the frames of streams, in pieces of 64 KiB. One is repeated only if no service has
 * seen it.
 */
@NullMarked
package io.kay.internal.link.stream;

import org.jspecify.annotations.NullMarked;
