package io.kay.internal.transaction;

import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.internal.guard.HiddenComponents;
import io.kay.internal.guard.UserCode;
import io.kay.internal.lifecycle.LogLimit;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.RegisteredType;
import io.kay.transaction.Transactions;

/** Tells a developer how the runs of a handler have differed. It names no value, as any may be hidden. Owner only. */
public final class Divergence {

    public static final String WAY_OUT =
            "A handler that calls runs several times; let it take the time and UUIDs from its"
                    + " World, not from a Clock or a Random, and all else from its state and arguments";

    private static final Logger LOG = LoggerFactory.getLogger(Transactions.class);
    private static final LogLimit.Rule WARNING = new LogLimit.Rule(1, Duration.ofHours(1), LOG::warn);

    private final Site site;

    Divergence(Site site) {
        this.site = site;
    }

    /** Compares the calls at one position of two runs; null stands for the end of a run. */
    Setback between(@Nullable Invocation before, @Nullable Invocation now) {
        String reason = "A handler of " + site.turn.type().name() + ", " + difference(before, now) + ",";
        // The next attempt often succeeds, so without a warning the fault would first show under load.
        warn(reason + " is repeated, and fails if that happens three times. " + WAY_OUT);
        return new Setback(Setback.Kind.DIVERGED, reason);
    }

    /** A run has made a call again, after it has caught the signal of that call. */
    void retried(Invocation call) {
        warn("A handler of " + site.turn.type().name() + " has retried its call of " + name(call)
                + ", as @Retryable does, although nothing has failed. A call ends the handler's run with an Error, and"
                + " each pause of a retry holds up other instances. Remove the retry, or limit it, as by"
                + " @Retryable(includes = RuntimeException.class)");
    }

    private void warn(String text) {
        site.routing.logLimit().write(WARNING, "{} more times: " + text, () -> LOG.warn("{}", text));
    }

    private String difference(@Nullable Invocation before, @Nullable Invocation now) {
        if (before == null || now == null) {
            Invocation only = before == null ? now : before;
            return only == null ? "which has thrown in one run and returned in the next"
                    : "which has called " + name(only) + " in only one of two runs";
        }
        if (!name(before).equals(name(now))) {
            return "which has called " + name(before) + " in one run and " + name(now) + " in the next";
        }
        RegisteredType<?> type = site.routing.registry().typeAnywhere(now.to());
        if (type != null && type.type() == Claim.class) {
            return "which has set another unique value in each run";
        }
        boolean sameRecipient = before.to() == now.to() && Arrays.equals(before.suffix(), now.suffix());
        String parameters = UserCode.call(() -> parameters(before.message(), now.message())).value();
        return "whose call of " + name(now) + " differed in " + (!sameRecipient ? "its recipient"
                : parameters == null || parameters.isEmpty() ? "its arguments" : "the parameter " + parameters);
    }

    private String parameters(@Nullable EncodedMessage before, @Nullable EncodedMessage now) {
        if (before == null || now == null) {
            return "";
        }
        Object one = before.decode(site.routing.blocks());
        Object other = now.decode(site.routing.blocks());
        return HiddenComponents.partsOf(one.getClass())
                .stream()
                .filter(part -> !Objects.deepEquals(part.of(one), part.of(other)))
                .map(HiddenComponents.Part::name)
                .collect(Collectors.joining(" and "));
    }

    private String name(Invocation call) {
        EncodedMessage message = call.message();
        return site.routing.registry().typeAnywhere(call.to())
                + (message == null ? "" : "." + message.type().codec().type().getSimpleName());
    }
}
