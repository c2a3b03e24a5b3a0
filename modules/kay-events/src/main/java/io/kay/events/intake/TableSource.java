package io.kay.events.intake;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import javax.sql.DataSource;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.function.SingletonSupplier;

import io.kay.KayException;
import io.kay.events.TransactionalSender;
import io.kay.events.inbound.Addressed;
import io.kay.events.inbound.Inboxes;
import io.kay.events.inbound.StoredMessages;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.Reasons;

/** The rows of the table that this version can send. It marks the others. Any thread. */
public final class TableSource implements Source {

    private static final Log logger = LogFactory.getLog(TransactionalSender.class);

    private final Supplier<OutgoingTable> table;
    private final StoredMessages messages;
    private final EventsRuntime runtime;
    private final Inboxes inboxes;
    /** Volatile, but only to keep the log short. */
    private volatile String logged = "";

    /** Nothing is asked of the database before the first use. */
    public TableSource(Supplier<DataSource> dataSource, StoredMessages messages, EventsRuntime runtime,
            Inboxes inboxes) {
        this.table = SingletonSupplier.of(() -> new OutgoingTable(dataSource.get()))::obtain;
        this.messages = messages;
        this.runtime = runtime;
        this.inboxes = inboxes;
    }

    OutgoingTable table() {
        return table.get();
    }

    @Override
    public Intake.Pulled pull(String name, List<Long> sentIds, List<Long> sentTokens, boolean read) {
        try {
            table().delete(sentIds, sentTokens);
            Intake.Pulled pulled = read && hasRoom() ? read(name)
                    : new Intake.Pulled(List.of(), false, "");
            logged = "";
            return pulled;
        } catch (RuntimeException e) {
            String reason = Reasons.of(NestedExceptionUtils.getMostSpecificCause(e));
            if (!reason.equals(logged)) {
                logged = reason;
                logger.warn("The messages in kay_outgoing wait, as the table cannot be used: " + reason);
            }
            return Intake.Pulled.failed(reason);
        }
    }

    /** Whether kay takes further messages. If not, they stay in the table until a later wake. */
    private boolean hasRoom() {
        return runtime.isRunning() && !inboxes.areFull() && !inboxes.refuse(Intake.Pulled.class);
    }

    private Intake.Pulled read(String name) {
        OutgoingTable.Batch batch = table().ready(name, inboxes.batchSize(OutgoingTable.BATCH));
        List<Row> rows = new ArrayList<>();
        Set<String> heldUp = new HashSet<>();
        for (Row row : batch.rows()) {
            if (heldUp.contains(row.message().recipient())) {
                continue;
            }
            Addressed message;
            try {
                message = row.read(messages);
            } catch (RuntimeException e) {
                markFailed(row, Reasons.of(e), heldUp.isEmpty());
                heldUp.add(row.message().recipient());
                continue;
            }
            if (inboxes.refuse(message.message().getClass())) { // it and the later rows wait for the next look
                return new Intake.Pulled(rows, false, "");
            }
            rows.add(row);
        }
        return new Intake.Pulled(rows, batch.full() && wake(name), "");
    }

    private boolean wake(String name) {
        try {
            runtime.system().send(new Intake.Open(name), new Intake.Wake());
            return true;
        } catch (KayException _) { // kay is full or stops; the pods go on looking at the table
            return false;
        }
    }

    private void markFailed(Row row, String failure, boolean isFirst) {
        table().markFailed(row, failure);
        if (isFirst) {
            logger.warn("Row " + row.id() + " of kay_outgoing cannot be sent. It and the later ones to its recipient"
                    + " wait for a version that can read it, or for an operator: " + failure);
        }
    }

    private boolean isReadable(Row row) {
        try {
            var _ = row.read(messages);
            return true;
        } catch (RuntimeException _) {
            return false;
        }
    }

    /** Makes the rows ready again that another version has marked, and that this one can read. Otherwise it only reads. */
    void retryReadable(String name) {
        OutgoingTable.Batch batch = table().failedAfter(name, Long.MIN_VALUE);
        while (true) {
            var _ = table().retry(name,
                    batch.rows().stream().filter(this::isReadable).map(Row::id).toList());
            if (!batch.full()) {
                return;
            }
            batch = table().failedAfter(name, batch.rows().getLast().id());
        }
    }
}
