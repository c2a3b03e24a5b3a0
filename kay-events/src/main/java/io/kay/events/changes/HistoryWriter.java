package io.kay.events.changes;

import java.util.ArrayList;
import java.util.List;

import org.springframework.context.event.EventListener;
import org.springframework.transaction.annotation.Transactional;

import io.kay.events.KayListener;
import io.kay.events.history.Change;
import io.kay.spring.boot.actuate.repair.CorrectionBegins;

/** Writes the history as any transactional listener would. Not final, as Spring makes a proxy of it. */
class HistoryWriter {

    private final HistoryTable table;

    HistoryWriter(HistoryTable table) {
        this.table = table;
    }

    @KayListener("kay.history")
    @Transactional
    public void write(List<Changed> changes) {
        List<Changed> kept = new ArrayList<>();
        for (Changed change : changes) {
            if (change.kind() == Change.Kind.ERASED) {
                kept.removeIf(earlier -> earlier.instance().equals(change.instance())
                        && earlier.type().equals(change.type()));
                table.delete(change.type(), change.instance());
            }
            if (!change.fields().isEmpty()) {
                kept.add(change);
            }
        }
        table.insert(kept);
    }

    @EventListener
    public void note(CorrectionBegins correction) {
        table.insert(correction);
    }
}
