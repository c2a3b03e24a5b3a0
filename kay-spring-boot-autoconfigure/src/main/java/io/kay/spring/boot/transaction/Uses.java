package io.kay.spring.boot.transaction;

import java.util.EnumSet;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * What a {@link UseScan} has found in a piece of code. The change, the write and the calls are only those that the code
 * makes within its own transaction, so an error may rest on them.
 *
 * @param change a method by which it changes an actor, such as "Account.book"; null if none is found
 * @param write a method by which it writes to a store that has transactions; null if none is found
 * @param calls how often it calls actors at least, in each run that does not throw
 */
record Uses(Set<Kind> kinds, @Nullable String change, @Nullable String write, int calls) {

    static final Uses NOTHING = new Uses(Set.of(), null, null, 0);

    enum Kind {
        /** It has code that uses actors, which may also run later or on another thread. */
        ACTORS_SOMEWHERE,
        /** It uses actors within its transaction. */
        ACTORS,
        /** It reads or writes a store that has transactions. */
        STORE,
        /** It calls code that the scan does not follow, and that may use actors or a store. */
        UNKNOWN,
        /** It does what a transaction of kay refuses, such as to suspend that transaction. */
        OUTSIDE
    }

    static Uses of(Kind... kinds) {
        return new Uses(Set.of(kinds), null, null, 0);
    }

    boolean has(Kind kind) {
        return kinds.contains(kind);
    }

    /** Whether it uses nothing but actors, if anything. */
    boolean needsNoOtherManager() {
        return !has(Kind.STORE) && !has(Kind.UNKNOWN) && !has(Kind.OUTSIDE);
    }

    /** Whether the transaction of another manager would refuse it. */
    boolean needsKay() {
        return change != null || calls > 1;
    }

    Uses and(Uses more) {
        Set<Kind> all = EnumSet.noneOf(Kind.class);
        all.addAll(kinds);
        all.addAll(more.kinds);
        return new Uses(all, change == null ? more.change : change, write == null ? more.write : write,
                Math.min(2, calls + more.calls));
    }

    Uses withCallsAtMost(int most) {
        return new Uses(kinds, change, write, Math.min(calls, most));
    }

    /** What remains known if the code may never run, or may run outside the transaction. */
    Uses perhaps() {
        return of(kinds.stream().filter(kind -> kind != Kind.ACTORS).toArray(Kind[]::new));
    }
}
