package io.kay.inspect;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.message.Origin;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.sample.Second;

/**
 * A sender or recipient. Messages do not carry the id of their sender, so this names no instance.
 *
 * @param kind what it is
 * @param type name of the actor type; null if there is none, or it is not known
 * @param domain number of the other domain; null for other kinds
 */
public record Party(Kind kind, @Nullable String type, @Nullable Integer domain) {

    static final Party UNKNOWN = new Party(Kind.UNKNOWN, null, null);

    /** What a party is. */
    public enum Kind {
        /** An instance in this domain. */
        ACTOR,
        /** Code that is no handler. */
        OUTSIDE,
        /** A timer or an alarm. */
        TIMER,
        /** Anything in another domain. */
        DOMAIN,
        /** A page of a browser. */
        BROWSER,
        /** The message was sent before anybody looked, or has waited for a birth or a panic. */
        UNKNOWN
    }

    static Party sender(int origin, Registry registry) {
        return of(origin, typeName(Origin.type(origin), registry));
    }

    static Party recipient(Second.Edge edge, Registry registry) {
        return of(edge.to(), typeName(edge.toType(), registry));
    }

    static Party of(int origin, @Nullable String type) {
        return switch (origin) {
            case Origin.UNKNOWN -> UNKNOWN;
            case Origin.OUTSIDE -> new Party(Kind.OUTSIDE, null, null);
            case Origin.TIMER -> new Party(Kind.TIMER, null, null);
            case Origin.GUEST -> new Party(Kind.BROWSER, null, null);
            default -> Origin.type(origin) >= 0 ? new Party(Kind.ACTOR, type, null)
                    : new Party(Kind.DOMAIN, type, Origin.domain(origin));
        };
    }

    static @Nullable String typeName(int number, Registry registry) {
        RegisteredType<?> type = number < 0 ? null : registry.typeAnywhere(Id.bits(0, number, 0, 0));
        return type == null ? null : type.name();
    }
}
