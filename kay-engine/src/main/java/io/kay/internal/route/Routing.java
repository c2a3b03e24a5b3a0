package io.kay.internal.route;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.plain.CallChecks;
import io.kay.internal.inbox.BlockPool;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.sample.Sampling;

/**
 * What every outbox of a system writes to.
 *
 * @param registry finds the recipients of a message
 * @param blocks lends the blocks that carry messages
 * @param operations keeps the operations under way
 * @param unrouted gets the messages that no partition of this system can take
 * @param sampling gets samples while somebody looks
 * @param tracing null unless contexts travel with messages
 * @param refusals converts the records of remembered refusals
 * @param logLimit bounds the log lines of the whole system about failures
 * @param checks refuse calls with invalid arguments
 */
public record Routing(Registry registry, BlockPool blocks, Operations operations, MisdirectedMessages unrouted,
        Sampling sampling, @Nullable Tracing tracing, PayloadConverter refusals, LogLimit logLimit,
        CallChecks checks) {}
