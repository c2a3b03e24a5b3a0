package io.kay.internal.query;

import org.jspecify.annotations.Nullable;

import io.kay.internal.query.pass.DomainRows;
import io.kay.query.QuerySource.Scope;

/** Why a query does not do within a transaction what its author may expect. Each is logged once for a place. */
enum QueryWarning {

    UNGUARDED("locks nothing, and its transaction has locked nothing before it. So others can change the result before"
            + " the commit. First call the instance that the rule belongs to, as a member before you count her loans;"
            + " or query by key, id or unique value; or query before the transaction"),
    UNGUARDED_READ("gains nothing from its read-only transaction: others can change"
            + " instances between it and the next read. If that is harmless, as for most lists, query without a"
            + " transaction; in a transactional class, give the method propagation = Propagation.SUPPORTS. To read at"
            + " one moment, call the instances, or query by key, id or unique value"),
    NOT_LOCKED("reads only what is committed, so others can change its result, because "),
    IN_HANDLER("takes no part in the transaction of its handler: it locks nothing, may miss the handler's changes, and"
            + " runs again when the handler does. Call the instance by world.of, or query in world.offload");

    private final String text;

    QueryWarning(String text) {
        this.text = text;
    }

    static String nameOf(DomainRows rows, Scope scope) {
        return scope.caller().isEmpty() ? "A query of " + rows.type().name() : "The query " + scope.caller();
    }

    void log(DomainRows rows, Scope scope, @Nullable String reason) {
        String query = nameOf(rows, scope);
        rows.host().warnings.warn(name() + query + reason, () -> query + " " + text + reason);
    }
}
