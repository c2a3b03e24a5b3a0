package io.kay.internal.dispatch.plain;

import org.jspecify.annotations.Nullable;

import io.kay.internal.dispatch.plain.MethodFinder.Finding;

/**
 * Remembers what {@link LambdaScan} has found out about one class of lambdas, so that most are scanned only once.
 *
 * <p>A lambda that hands its stand-in to other code, such as {@code wallet -> command.applyTo(wallet)}, may run other
 * code at each use. So each of its calls that has a result is checked. Any thread: two that race find the same.
 */
final class LambdaCheck {

    private static final ClassValue<LambdaCheck> OF_CONSUMERS = checks(false);
    private static final ClassValue<LambdaCheck> OF_FUNCTIONS = checks(true);

    private enum Known {
        NOTHING, RIGHT, DELEGATES
    }

    private final Class<?> lambda;
    private final boolean asks;
    private volatile Known known = Known.NOTHING;
    /** What is wrong in the lambda's own code. A broadcast may use that lambda a million times. */
    private volatile @Nullable String mistake;

    private LambdaCheck(Class<?> lambda, boolean asks) {
        this.lambda = lambda;
        this.asks = asks;
    }

    private static ClassValue<LambdaCheck> checks(boolean asks) {
        return new ClassValue<>() {
            @Override
            protected LambdaCheck computeValue(Class<?> lambda) {
                return new LambdaCheck(lambda, asks);
            }
        };
    }

    /** @param asks whether the lambda must return the result of its call */
    static LambdaCheck of(Class<?> lambda, boolean asks) {
        return (asks ? OF_FUNCTIONS : OF_CONSUMERS).get(lambda);
    }

    boolean isRight() {
        return known == Known.RIGHT;
    }

    /**
     * Returns the refusal of the lambda that is calling its stand-in on this thread; null if there is no reason.
     *
     * @param runner the type whose method runs the lambda
     */
    @Nullable
    IllegalArgumentException refusal(StandIn standIn, Class<?> message, Class<?> runner) {
        Known before = known;
        if (before == Known.RIGHT || (before == Known.DELEGATES && !standIn.hasResult(message))) {
            return null;
        }
        String found = mistake;
        if (found == null) {
            found = scan(new LambdaScan(standIn, lambda, asks, runner), before == Known.NOTHING);
        }
        return found == null ? null : standIn.misused(found, null);
    }

    private @Nullable String scan(LambdaScan scan, boolean isFirst) {
        try {
            if (isFirst && scan.checkBody()) {
                known = Known.RIGHT;
                return null;
            }
        } catch (Finding finding) {
            mistake = finding.getMessage();
            return finding.getMessage();
        }
        try {
            scan.checkCallers();
            known = Known.DELEGATES;
            return null;
        } catch (Finding finding) {
            return finding.getMessage();
        }
    }
}
