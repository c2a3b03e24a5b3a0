package io.kay.internal.turn.run;

import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.kay.internal.extension.Throttle;
import io.kay.internal.timer.HandlerTimers;
import io.kay.internal.turn.BirthWaitlist;
import io.kay.internal.turn.PartitionServices;
import io.kay.internal.turn.TurnState;
import io.kay.internal.turn.failure.FailedCalls;
import io.kay.internal.turn.request.Requests;
import io.kay.message.Block;

/**
 * What transactions use of the parts that run a partition.
 *
 * @param loop handles the message in a block at once, whatever is locked, and releases the block
 * @param admit lets limits act on the running call, which sends a message of a class
 * @param isInBroadcast whether a broadcast has yet to reach some instances, before the inbox is read on
 */
public record TurnParts(TurnState turn, PartitionServices services, FirstUse firstUse, Requests requests,
        FailedCalls failures, BirthWaitlist waitlist, Consumer<Block> loop,
        Supplier<HandlerTimers> timers, Supplier<UUID> uuids, Supplier<Throttle> throttle, Consumer<Class<?>> admit,
        BooleanSupplier isInBroadcast) {}
