package io.kay.spring.boot.actuate.endpoint;

import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.kay.AnswerPage;
import io.kay.engine.Engine;
import io.kay.inspect.ColumnSweep;
import io.kay.inspect.RowReader;
import io.kay.spring.boot.actuate.endpoint.DataRequest.Events;
import io.kay.spring.boot.actuate.endpoint.DataRequest.Masked;
import io.kay.spring.boot.actuate.endpoint.DataRequest.Swept;

/** Answers the {@link DataRequest}s to the domains of this machine. No masked value leaves it. Any thread. */
final class DomainService {

    static final String NAME = "the endpoint kay, data/1";

    record Call(DataRequest<?> request, Viewer viewer) {}

    /** The header of the answer, or why there is none. */
    record Outcome(@Nullable Object header, @Nullable ProblemDescriptor problem) {}

    private final KayEndpoint own;
    private final Predicate<Viewer> sees;
    private final OpenWatches watches = new OpenWatches();
    private final SharedSweeps<Packet<Swept>> sweeps =
            new SharedSweeps<>(System::nanoTime, swept -> swept.header().nanos(), swept -> swept.bytes().length);

    DomainService(KayEndpoint own, Predicate<Viewer> sees) {
        this.own = own;
        this.sees = sees;
    }

    KayEndpoint own() {
        return own;
    }

    /** For a call over the links. */
    byte[] serve(Engine system, byte[] bytes) {
        Call call = Json.MAPPER.readValue(bytes, Call.class);
        try {
            Packet<?> answer = answer(own.of(system), call.request, call.viewer);
            return new Packet<>(new Outcome(answer.header(), null), answer.bytes()).encode();
        } catch (KayEndpointException e) {
            return Packet.of(new Outcome(null, ProblemDescriptor.of(e))).encode();
        } catch (IllegalArgumentException e) {
            return Packet.of(new Outcome(null, ProblemDescriptor.of(e))).encode();
        }
    }

    Packet<?> answer(KayEndpoint domain, DataRequest<?> request, Viewer viewer) {
        boolean show = sees.test(viewer);
        InstanceOperations instances = domain.instanceOperations();
        return switch (request) {
            case DataRequest.Masks(String type) -> Packet.of(new Masked(new FieldMasks(instances, type, show).all()));
            case DataRequest.Column column -> column(instances, column, show);
            case DataRequest.Watch watch -> watches.begin(domain, watch, show);
            case DataRequest.Poll(UUID watch) -> watches.poll(watch, instances.sanitizer(), show);
            case DataRequest.Unwatch(UUID watch) -> {
                watches.end(watch);
                yield Packet.of(new Events(true));
            }
        };
    }

    private Packet<Swept> column(InstanceOperations instances, DataRequest.Column column, boolean show) {
        RowReader reader = new RowReader(instances.inspector(), column.type());
        var query = QueryOperations.query(instances, column.type(), column.where());
        List<String> used = column.field() != null ? List.of(column.field()) : QueryOperations.compared(query);
        if (!used.isEmpty()) {
            FieldMasks.requireShown(used, new FieldMasks(instances, column.type(), show).all());
        }
        return sweeps.get(List.of(instances.inspector(), column), column.shared(), _ -> {
            ColumnSweep sweep = column.field() != null ? reader.column(column.field(), column.from(), column.to())
                    : reader.population(column.where() == null ? null : query.condition());
            for (long cursor = AnswerPage.START; cursor != AnswerPage.END;) {
                cursor = instances.waiting().await(reader.sweep(sweep, cursor));
            }
            return new Packet<>(
                    new Swept(sweep.runs(), sweep.instances(), sweep.lowest(), sweep.highest(), sweep.nanos(),
                            new DataRequest.Spread(sweep.values(), sweep.unset(), sweep.quantiles())),
                    sweep.bytes());
        });
    }
}
