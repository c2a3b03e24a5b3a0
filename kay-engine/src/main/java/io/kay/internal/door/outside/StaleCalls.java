package io.kay.internal.door.outside;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.kay.internal.door.Input;
import io.kay.internal.reply.AskFuture;

/** Asks another domain by a call instead of a stream, which a question that allows a stale answer may do. Any thread. */
public interface StaleCalls {

    boolean canCall(int domain);

    AskFuture askStale(@Nullable Input birth, Input question, Duration staleness, Duration patience);
}
