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
 * <p>Further workers therefore pay off only while many messages are under way. The model leaves out the bandwidth of
 * memory, which limits broadcasts, and the longer ways between two sockets.
 *
 * <p><b>Scheduling.</b> A producer that finds a partition idle puts it into the queue of its home worker. If a turn
 * sends to an idle partition, the same worker runs that one next. It also does so if a turn sends to its own partition
 * and no other one waits. The data is then still in the cache, no thread must be woken, and the block bypasses the
 * queue. Every 16th turn goes to another waiting partition, if there is one.
 *
 * <p><b>Waiting.</b> Waking a thread takes far longer than handling a message, so a worker looks for work before it
 * sleeps. At most half of the workers do, as more would be in the way of those who bring it. Whoever enqueues a
 * partition wakes a sleeping worker only if none is looking; an external thread first gives those that are awake a
 * moment to end their turn. A worker that finds something wakes the next one if more is waiting. A worker is woken
 * after its sender has released the outbox, or it might run in the sender's place and find the outbox locked. Nobody
 * yields the processor unless several threads of the system want it: Linux counts a yield as the rest of the time
 * slice, so beside a busy process each one costs milliseconds.
 *
 * <p><b>Safepoints.</b> A worker checks for one after each message, and during a broadcast about every 0.2 ms. It
 * publishes all that it has sent before it stops there.
 *
 * <p><b>Substitutes.</b> A worker that can no longer run turns is replaced. One that is blocked by a continuation which
 * stops the system leaves its partition, and a substitute takes over its queue. The turn of one in {@code System.exit}
 * is ended on its behalf: the instance is rolled back as after a panic, what the turn has sent is published, and other
 * workers handle the rest.
 */
@NullMarked
package io.kay.internal.worker;

import org.jspecify.annotations.NullMarked;
