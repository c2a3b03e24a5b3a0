package io.kay.spring.boot.actuate.endpoint;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/** Leads a request that reads to the operation of one system. */
final class SystemRoutes {

    private SystemRoutes() {}

    static OperationResponseBody read(KayEndpoint delegate, Target target, QueryParameters query, boolean show) {
        if (target instanceof Target.OfType part) {
            delegate.requireType(part.type()); // tells of an unknown type before it tells of a wrong parameter
        }
        return switch (target) {
            case Target.Types() -> delegate.types();
            case Target.Type(String type) -> TypeWithFields.of(delegate, type, show);
            case Target.Slot(String type, String slot) -> delegate.instanceOperations().inSlot(type, slot, show);
            case Target.Root() -> delegate.system(show);
            case Target.Pages() -> delegate.pages(query.limitNumber());
            case Target.Instances(String type) -> delegate.instances(type, query.cursor(), query.limitNumber(), show);
            case Target.Instance(String type, String id) -> delegate.instance(type, id, show);
            case Target.Keyed(String type, String key) -> delegate.instanceWithKey(type, key, show);
            case Target.Diagnosis which -> new Diagnosis(delegate.instanceOperations(), which, show).read();
            case Target.Watch(String type, String id) ->
                delegate.watch(type, id, query.secondsNumber(), query.eventsNumber(), show);
            case Target.Statistics(String type, String field) ->
                delegate.statistics(type, field, query.bucketsNumber(), query.secondsNumber(), show);
            case Target.Top(String type, String field) ->
                delegate.top(type, field, query.kNumber(), query.orderName(), query.secondsNumber(), show);
            case Target.Queue(String type, String partition) ->
                delegate.queues(type, number(partition), query.messagesNumber(), show);
            case Target.Memory() -> MemoryDescriptor.of(delegate.instanceOperations().inspector().memory());
            case Target.Rates() -> delegate.samples().rates();
            case Target.Flow() -> delegate.samples().flow(query.secondsNumber());
            case Target.Handlers() -> delegate.samples().handlers(null, query.secondsNumber());
            case Target.HandlersOfType(String type) ->
                delegate.samples().handlers(delegate.requireType(type).name(), query.secondsNumber());
            case Target.DeadLetters() -> delegate.samples().deadLetters(query.limitNumber(), show);
            case Target.Due() -> delegate.samples().due(query.secondsNumber(), show);
            case Target.Migrations() -> MigrationsDescriptor.of(delegate.instanceOperations(), show);
            case Target.Timers() -> delegate.timers(query.cursor(), query.limitNumber(), show);
            case Target.Timer(String name) -> delegate.timer(name, show);
            case Target.Panics() -> delegate.panics(show);
            case Target.Panic(long number) -> delegate.panic(number, show);
            case Target.AllParked which -> delegate.parked(which).page(which, query.limitNumber(), show);
            case Target.Parked(String id) -> delegate.parked().one(id, show);
            case Target.Repair path -> new GroupOperations(delegate).list(path, query, show);
            case Target.Snapshots() -> SnapshotsWithProgress.of(delegate);
            case Target.Snapshot(String name) -> delegate.snapshot(name);
            case Target.Cluster() -> delegate.cluster();
            case Target.Domain _,Target.OfDomain _,Target.OfAll _ -> throw KayEndpointException.noCluster();
            case Target.Machine _,Target.Voters _,Target.Counts _ -> throw nothingToRead();
            case Target.Nothing() -> throw nothingToRead();
            case Target.NothingOfType(String _) -> throw nothingToRead();
        };
    }

    private static int number(String partition) {
        try {
            return Integer.parseInt(partition);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("partition must be a number", e);
        }
    }

    private static KayEndpointException nothingToRead() {
        return KayEndpointException.notFound("There is nothing at this path; try types, types/{type},"
                + " types/{type}/instances, types/{type}/instances/{id}, types/{type}/instances/{id}/watch,"
                + " types/{type}/instances/{id}/diagnosis, types/{type}/keys/{key}/diagnosis,"
                + " types/{type}/find, types/{type}/groups/{field}, types/{type}/column/{field},"
                + " types/{type}/export.csv, types/{type}/export.jsonl, pages,"
                + " types/{type}/keys/{key}, types/{type}/statistics/{field}, types/{type}/top/{field}, timers,"
                + " hot, backlogged, large, each also below types/{type},"
                + " due, rates, memory, flow, handlers, types/{type}/handlers, dead-letters,"
                + " types/{type}/partitions/{n}/queue, panics, panics/{number}, parked, parked/{id},"
                + " repair, migrations,"
                + " parked/types/{type}, parked/classes/{class}, snapshots, snapshots/{name}, cluster,"
                + " cluster/panics, cluster/dead-letters, cluster/types/{type}/instances or cluster/domains/{number}");
    }
}
