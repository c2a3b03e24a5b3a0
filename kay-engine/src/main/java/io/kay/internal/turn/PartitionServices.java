package io.kay.internal.turn;

import java.util.List;

import io.kay.internal.door.Ingress;
import io.kay.internal.emit.Feeds;
import io.kay.internal.lifecycle.TimeSource;
import io.kay.internal.memory.ChunkStorage;
import io.kay.internal.panic.Panics;
import io.kay.internal.reply.AskExpiry;
import io.kay.internal.reply.Diagnosis;
import io.kay.internal.reply.PendingReplies;
import io.kay.internal.route.DeadLetters;
import io.kay.internal.route.Routing;
import io.kay.internal.timer.Timers;

/**
 * The parts of a system that its partitions use. Only {@code Partition} names it, and hands each of its own parts what
 * that part needs.
 *
 * @param storage memory for instances
 * @param routing finds the recipients of answers and dead letters
 * @param deadLetters gets the messages to dead instances
 * @param panics the unresolved panics
 * @param timers cancelled if their recipient is dead
 * @param replies the replies that partitions wait for, by lane
 * @param expiry fails asks that a panic concerns
 * @param diagnoses explains why replies are late
 * @param sender holds the messages of external senders, and takes the marks of grace periods
 * @param turns the turns of all workers
 * @param firstAsk where the numbers of questions begin
 * @param parking takes the one-way messages that could not be handled
 * @param feeds takes what handlers emit
 */
public record PartitionServices(ChunkStorage storage, Routing routing, DeadLetters deadLetters, Panics panics,
        Timers timers,
        List<PendingReplies> replies, AskExpiry expiry, Diagnosis.Source diagnoses, Ingress sender,
        BirthWaitlist.TurnsUnderWay turns, TurnExecution execution, TimeSource time,
        long firstAsk, Parking parking, Feeds feeds) {}
