package io.kay.engine;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.Id;
import io.kay.Instance;
import io.kay.KeyedSpawning;
import io.kay.Spawning;
import io.kay.internal.dispatch.plain.CallChecks;
import io.kay.internal.dispatch.plain.CallingActors;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.engine.DomainParts;
import io.kay.internal.route.RegisteredType;
import io.kay.query.Query;
import io.kay.query.QuerySource;

/** The actors of one type, for users. Any thread. */
final class TypedActors<A> extends CallingActors<A> implements QuerySource.Provider, DomainParts.Provider {

    private final ActorSystem system;
    private final Supplier<List<Assembly>> shown;
    private final RegisteredType<A> registered;
    private final Supplier<QuerySource> queries;

    TypedActors(ActorSystem system, Supplier<List<Assembly>> shown, RegisteredType<A> registered,
            Supplier<QuerySource> queries, CallChecks checks) {
        this(system, shown, registered, queries, system, checks::checked);
    }

    private TypedActors(ActorSystem system, Supplier<List<Assembly>> shown, RegisteredType<A> registered,
            Supplier<QuerySource> queries, ActorSystem way, Consumer<Object> check) {
        super(way, check);
        this.system = system;
        this.shown = shown;
        this.registered = registered;
        this.queries = queries;
    }

    @Override
    public Actors<A> callingThrough(ActorSystem way, Consumer<Object> check) {
        return new TypedActors<>(system, shown, registered, queries, way, check);
    }

    @Override
    public DomainParts domainParts() {
        return ((DomainParts.Provider) system).domainParts();
    }

    @Override
    protected boolean isWorker() {
        return shown.get().stream().anyMatch(domain -> domain.workers.isCurrent());
    }

    @Override
    public QuerySource querySource() {
        return queries.get();
    }

    @Override
    public Class<A> type() {
        return registered.type();
    }

    @Override
    public String name() {
        return registered.name();
    }

    @Override
    public Id<A> all() {
        return system.all(type());
    }

    @Override
    public Id<A> here() {
        return system.here(type());
    }

    @Override
    public Id<A> parse(String text) {
        return system.parse(type(), text);
    }

    @Override
    public Id<A> spawn(Spawning<A> spawning) {
        return system.spawn(spawning);
    }

    @Override
    public CompletableFuture<Id<A>> trySpawn(Spawning<A> spawning) {
        return system.trySpawn(spawning);
    }

    @Override
    public CompletableFuture<Optional<Id<A>>> find(Object key) {
        return system.find(key(key));
    }

    @Override
    public CompletableFuture<Id<A>> findOrSpawn(KeyedSpawning<A> spawning) {
        return system.findOrSpawn(spawning);
    }

    @Override
    public CompletableFuture<Id<A>> trySpawn(KeyedSpawning<A> spawning) {
        return system.trySpawn(spawning);
    }

    @Override
    public long count() {
        List<Assembly> here = shown.get();
        if (here.size() == 1 && here.getFirst().registry.isAlone()) {
            return countHere();
        }
        if (isWorker()) {
            throw new IllegalStateException("A handler cannot wait until all domains have counted their " + name()
                    + ". Use countHere() for those of this process, or count outside the handler");
        }
        try {
            return OpenTransaction.within(null, () -> Query.from(this).inspecting().count().join());
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    @Override
    public long countHere() {
        long all = all().bits();
        return shown.get()
                .stream()
                .mapToLong(domain -> Objects.requireNonNull(domain.registry.typeAnywhere(all)).count())
                .sum();
    }

    @Override
    public CompletableFuture<Optional<Instance<A>>> inspect(Id<A> id) {
        if (Id.type(id.bits()) != Id.type(all().bits())) {
            return CompletableFuture.failedFuture(new IllegalArgumentException(id + " is not an id of " + name()));
        }
        return shown.get()
                .stream()
                .filter(domain -> domain.registry.isHere(id.bits()))
                .findFirst()
                .map(domain -> domain.inspection.instance(id))
                .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    }

    @Override
    public String toString() {
        return "Actors<" + name() + ">";
    }
}
