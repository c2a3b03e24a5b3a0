/**
 * The threads that run turns: choosing the next partition, stealing, idling, safepoints, and watching for slow handlers.
 *
 * <p>Workers share nothing for a single message: they hand over blocks. With W workers, a model says that each spends
 * {@code (t + f * (s + 8 * c / m)) * (n + W - 1) / n} on a message, where:
 * <ul>
 * <li>t is the time of a message that stays with its worker, while all workers are busy;
 * <li>f is the share of messages that go to another worker;
 * <li>s is the time to read a message of 24 bytes that another core wrote;
 * <li>c is the time to move one cache line to another core. A block moves about eight: counters, queues, flags and its
 *     head;
 * <li>m is the number of messages in a block: those of a turn, divided among the partitions that they go to, and at
 *     most 680 of this size;
 * <li>n is the number of blocks under way. The last factor is the time that workers wait for one, as in a closed
 *     network of equal queues.
 * </ul>
 *
 * <p>{@code kay-benchmarks/run scaling} measures t, s and c. For messages to random instances, one partition for each
 * worker and t = 120 ns, the model predicts that 16 workers are 14 times and 64 workers 48 times as fast as one, if a
 * million messages are under way. With 4,096 messages it predicts 10 and 6 times. It leaves out the bandwidth of
 * memory, which limits broadcasts, and the longer ways between two sockets.
 */
@Internal
@NullMarked
package io.kay.worker;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
