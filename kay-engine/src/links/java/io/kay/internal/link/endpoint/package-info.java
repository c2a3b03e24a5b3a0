/**
 * Takes in what other domains send to this one, and forwards it.
 *
 * <p>A domain that receives a question adds the number of the sending domain to the asker's lane, by which the answer
 * finds its way back. {@code collect} asks each other domain once. Its partitions send their answers one by one, or one
 * each for a {@code MergingQuestion}. The asking side folds them on a thread for callbacks, as collectors are user
 * code. A forwarded question is not transient, even in the domain that has asked it.
 *
 * <p>Arriving messages of one class and length that follow one another share the checks of their envelope; each payload
 * is checked. A frame with a message that this build cannot read stays with its sender, and the receiver allows no more
 * bytes until either end runs elsewhere.
 *
 * <p>A message by key has the hash of the key, so each domain finds the partition in its own way. If it spawns an
 * instance, the domain gives it an id when it arrives. A journal contains that id, so a replay spawns the instance
 * under it again. For each forwarded message, the next domain keeps a bit until a snapshot of the forwarder no longer
 * has the message. While a message waits for its stamp to be on disk, later frames of its stream wait behind it.
 */
@NullMarked
package io.kay.internal.link.endpoint;

import org.jspecify.annotations.NullMarked;
