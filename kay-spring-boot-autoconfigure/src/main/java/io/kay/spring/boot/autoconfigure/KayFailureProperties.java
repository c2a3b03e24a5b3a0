package io.kay.spring.boot.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

import io.kay.engine.ActorSystemBuilder;
import io.kay.failure.FailurePolicy;

/**
 * What happens when a handler throws.
 *
 * @param policy What happens when a handler throws, in types without the annotation OnFailure: undo, which rolls the
 *     call back, or panic, which pauses. Defaults to undo, or panic with a scope of panics.
 * @param types Overrides the annotation OnFailure for one type, as in kay.failures.types.Wallet.policy=panic. With
 *     kay.failures.types.Wallet.keep-order=true, no message overtakes a failed one.
 * @param park Message classes that are parked without calling their handlers, such as Report.Render. With @ and an id
 *     behind it, an entry applies to one instance.
 * @param stuck How long one handler call may run before kay halts the process, so that the next start parks its
 *     message. At least 1s. Needs commits. Defaults to off.
 */
@ConfigurationProperties(KayFailureProperties.PREFIX)
record KayFailureProperties(@Nullable FailurePolicy policy, @DefaultValue Map<String, OfType> types,
        @DefaultValue Set<String> park, @Nullable Duration stuck) {

    static final String PREFIX = "kay.failures";

    /**
     * The settings of one actor type.
     *
     * @param policy What happens when a handler of this type throws.
     * @param keepOrder Whether no message may overtake one that has failed.
     */
    record OfType(@Nullable FailurePolicy policy, @Nullable Boolean keepOrder) {}

    /** Binds the properties, and gives them to a builder. */
    static void apply(Environment environment, ActorSystemBuilder builder) {
        KayFailureProperties bound = Binder.get(environment).bindOrCreate(PREFIX, KayFailureProperties.class);
        builder.park(bound.park());
        if (bound.policy() != null) {
            builder.failurePolicy(bound.policy());
        }
        if (bound.stuck() != null) {
            builder.stuck(bound.stuck());
        }
        // Sources may spell one name differently. The source of highest precedence comes first, but the last call wins.
        for (Map.Entry<String, OfType> type : List.copyOf(bound.types().entrySet()).reversed()) {
            FailurePolicy policy = type.getValue().policy();
            Boolean keepOrder = type.getValue().keepOrder();
            if (policy != null) {
                builder.failurePolicy(type.getKey(), policy);
            }
            if (keepOrder != null) {
                builder.keepOrder(type.getKey(), keepOrder);
            }
        }
    }
}
