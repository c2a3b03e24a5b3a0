package io.kay.internal.query;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.internal.link.DomainCalls;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.query.filter.Batch;
import io.kay.internal.query.filter.Filters;
import io.kay.internal.query.heap.HeapAccount;
import io.kay.internal.query.pass.EarlierRow;
import io.kay.internal.query.pass.QueryProtocol;
import io.kay.internal.query.pass.ValueBytes;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.Sink;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.row.FieldAccess;
import io.kay.internal.row.StateBefore;
import io.kay.internal.transaction.DomainQueries;
import io.kay.query.InvalidQueryException;

/** Runs a plan on one instance that a transaction has locked, with that transaction's changes. Its owner only. */
record LockedRows(Queries queries) implements DomainQueries.Rows {

    @Override
    public byte[] run(RegisteredType<?> type, byte[] request, DomainQueries.Seen instance) {
        Filters filters = queries.queries(type).rows().filters();
        try {
            List<?> values = ValueBytes.read(request);
            byte[] ownFields = QueryProtocol.ifForOtherFields(values, queries.queries(type).rows().version().get());
            return ownFields != null ? ownFields : run(filters, QueryProtocol.plan(filters.schema(), values), instance);
        } catch (InvalidQueryException e) {
            return Queries.refusal(Queries.otherVersion(filters.schema(), e));
        } catch (RuntimeException e) {
            return Queries.refusal(e);
        }
    }

    private byte[] run(Filters filters, Plan plan, DomainQueries.Seen instance) {
        Sink sink = Sink.of(filters, plan, new HeapAccount(queries.host().budget.openApart()));
        Batch batch = new Batch(1);
        batch.heap = sink.heap;
        int[] offset = {show(instance, batch)};
        int matches = filters.of(plan.scope().where()).select(batch, offset, 1);
        sink.accept(batch, offset, matches);
        sink.rowsRead = 1;
        // The response shares a call between domains with other notes.
        return QueryProtocol.response(new Partial(matches, sink, AnswerPage.END), List.of(),
                new ValueBytes(DomainCalls.MAX_BYTES / 2, null));
    }

    @Override
    public @Nullable Object value(String field, DomainQueries.Seen instance) {
        Batch batch = new Batch(1);
        int offset = show(instance, batch);
        return FieldAccess.value(batch.tails, batch.chunk, offset,
                instance.store()
                        .layout()
                        .fields()
                        .stream()
                        .filter(each -> each.name().equals(field))
                        .findFirst()
                        .orElseThrow());
    }

    /** Points a batch at the instance, and returns its offset. */
    private static int show(DomainQueries.Seen instance, Batch batch) {
        InstanceStore store = instance.store();
        StateBefore.Image changed = instance.changed();
        if (changed != null) {
            EarlierRow.show(store, instance.id(), instance.row(), changed, batch);
            int row = instance.row();
            batch.externals = field -> row != InstanceStore.NONE && Objects.equals(true,
                    FieldAccess.value(store.tails(), store.chunk(row), store.offset(row), field));
            return 0;
        }
        batch.chunk = store.chunk(instance.row());
        batch.tails = store.tails();
        return Math.toIntExact(store.offset(instance.row()));
    }
}
