package io.kay.internal.transaction;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.IntPredicate;

import org.jspecify.annotations.Nullable;

import io.kay.internal.turn.CallReport;
import io.kay.internal.turn.Watches;
import io.kay.message.TraceContext;

/** What watches and traces learn of the calls of one branch, once its end is known. It is never stored. Owner only. */
final class BranchReports {

    private record Entry(int call, boolean hasEffects, CallReport report) {}

    private final Watches watches;
    private final List<Entry> calls = new ArrayList<>();
    private final IdentityHashMap<byte[], TraceContext> traces = new IdentityHashMap<>(2);

    BranchReports(Watches watches) {
        this.watches = watches;
    }

    void add(int call, boolean hasEffects, CallReport report) {
        calls.add(new Entry(call, hasEffects, report));
    }

    void sendIn(TraceContext trace, WriteSet writes) {
        writes.letters.forEach(letter -> traces.put(letter, trace));
    }

    @Nullable
    TraceContext traceOf(byte[] letter) {
        return traces.get(letter);
    }

    /** Whether a report has the change of an instance. */
    boolean explains(long instance) {
        return calls.stream().anyMatch(entry -> entry.hasEffects && entry.report.instance() == instance);
    }

    /** Marks calls as rolled back. One without effects stays as it is, as a reader never learns the decision. */
    void undo(IntPredicate undone) {
        calls.replaceAll(entry -> entry.hasEffects && undone.test(entry.call)
                ? new Entry(entry.call, false, entry.report.undone(new CallReport.RolledBack()))
                : entry);
    }

    void show(boolean committed) {
        undo(_ -> !committed);
        calls.forEach(entry -> watches.show(entry.report));
    }
}
