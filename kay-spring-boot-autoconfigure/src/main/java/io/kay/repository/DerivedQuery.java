package io.kay.repository;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.data.annotation.QueryAnnotation;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.data.repository.query.parser.Part;
import org.springframework.data.repository.query.parser.PartTree;
import org.springframework.util.ClassUtils;

import io.kay.Actors;
import io.kay.Id;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.KeyDefinition;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.internal.engine.SystemTransactions;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.IndexedType;
import io.kay.query.Condition;
import io.kay.query.FieldPath;
import io.kay.query.InvalidQueryException;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.QuerySchema;
import io.kay.stale.StaleReads;

/** The condition and the order that the name and the parameters of a method mean. Immutable. */
final class DerivedQuery<A> {

    private static final List<Class<?>> SPECIAL =
            List.of(Pageable.class, ScrollPosition.class, Sort.class, Limit.class, Class.class);

    private static final Set<Part.Type> RANGES = Set.of(Part.Type.LESS_THAN, Part.Type.LESS_THAN_EQUAL,
            Part.Type.GREATER_THAN, Part.Type.GREATER_THAN_EQUAL, Part.Type.BEFORE, Part.Type.AFTER, Part.Type.BETWEEN);

    /** Keys that are looked up at once. More could fill the inboxes. */
    private static final int LOOKUPS = 256;

    private final String name;
    private final Actors<A> actors;
    private final MethodNames names;
    private final PartTree tree;
    private final List<Class<?>> parameters;
    private final Query<A> ordered;
    private final Duration declaredStaleness;
    private final boolean byKey;
    private final boolean byKeys;
    private final List<List<Criterion>> alternatives = new ArrayList<>();
    /** The positions of the parameters that are values for the condition. */
    private final int[] valuePositions;
    /** Says for each parameter whether its argument may be null. */
    private final boolean[] takesNull;

    DerivedQuery(Actors<A> actors, MethodNames names, Method method, Class<?> repository) {
        if (method.getName().matches("(save|delete|remove|update|insert)(\\p{Lu}.*)?")) {
            throw new IllegalArgumentException("A repository only reads; send a message to change an instance");
        }
        if (MergedAnnotations.from(method).isPresent(QueryAnnotation.class)) {
            throw new IllegalArgumentException("kay runs no query of an annotation; remove it and let the name say the"
                    + " query, or write a default method that builds on query()");
        }
        this.name = method.getName();
        this.actors = actors;
        this.names = names;
        this.tree = names.parse(isFindAllById(method) ? "findAllByIdIn" : method.getName());
        this.parameters = List.of(method.getParameterTypes());
        this.ordered = sorted(Query.from(actors).calledBy(repository.getSimpleName() + "." + name),
                tree.isExistsProjection() ? alongIndex() : tree.getSort());
        this.declaredStaleness = KayRepositories.staleness(method, repository);
        if (tree.isDistinct()) {
            throw new IllegalArgumentException("Distinct is not supported, and no instance comes twice; remove it, or"
                    + " use query().countBy for the values of a field");
        }
        this.valuePositions = IntStream.range(0, parameters.size()).filter(this::isValue).toArray();
        List<ResolvableType> values = IntStream.of(valuePositions)
                .mapToObj(i -> ResolvableType.forMethodParameter(method, i, repository))
                .toList();
        int needed = tree.getParts().stream().mapToInt(Part::getNumberOfArguments).sum();
        if (values.size() != needed) {
            throw new IllegalArgumentException("It has " + values.size() + " parameters besides Pageable, Sort, Limit,"
                    + " ScrollPosition and Class; declare the " + needed + " that its name needs");
        }
        byKeys = needed == 1 && isLookupOfMany(tree.getParts().toList(), values.getFirst(), isFindAllById(method));
        byKey = needed == 1 && !byKeys && isLookup(tree.getParts().toList(), values.getFirst().toClass());
        if (!byKey && !byKeys) {
            Iterator<ResolvableType> next = values.iterator();
            for (PartTree.OrPart parts : tree) {
                alternatives.add(parts.stream().map(part -> new Criterion(schema(), field(part), part, next)).toList());
            }
        }
        this.takesNull = new boolean[parameters.size()];
        int value = 0;
        for (Criterion criterion : alternatives.stream().flatMap(List::stream).toList()) {
            for (int i = 0; i < criterion.arguments(); i++) {
                takesNull[valuePositions[value++]] = criterion.takesNull();
            }
        }
    }

    /** Any match shows that one exists, and an ordered index finds the first of a range without reading the others. */
    private Sort alongIndex() {
        if (tree.stream().count() != 1 || !(ActorTypeDefinitions.of(actors.type()) instanceof IndexedType indexed)) {
            return Sort.unsorted();
        }
        return tree.getParts()
                .stream()
                .filter(part -> RANGES.contains(part.getType()) && hasOwnOrder(indexed, field(part)))
                .findFirst()
                .map(part -> Sort.by(part.getProperty().toDotPath()))
                .orElse(Sort.unsorted());
    }

    private static boolean hasOwnOrder(IndexedType indexed, String field) {
        int index = indexed.indexedFields().indexOf(field);
        return index >= 0 && !indexed.indexOrders().isEmpty() && indexed.indexOrders().get(index).equals(field);
    }

    private boolean isValue(int parameter) {
        return SPECIAL.stream().noneMatch(special -> special.isAssignableFrom(parameters.get(parameter)));
    }

    private String field(Part part) {
        return names.field(part.getProperty().toDotPath());
    }

    /** As elsewhere in Spring Data, {@code ById} means the key, whatever its name. */
    private boolean isLookup(List<Part> parts, Class<?> parameter) {
        if (parameter == Record.class && name.equals("findById")) {
            return true;
        }
        KeyDefinition key = names.key();
        Part part = parts.getFirst();
        if (key == null || parts.size() > 1 || part.getType() != Part.Type.SIMPLE_PROPERTY
                || part.shouldIgnoreCase() != Part.IgnoreCaseType.NEVER) {
            return false;
        }
        boolean byId = field(part).equals(QuerySchema.ID.name());
        boolean fits = ClassUtils.isAssignable(key.type(), parameter);
        if (byId && !fits && parameter != Id.class) {
            throw wrongKey(key, parameter);
        }
        boolean namesKey = field(part).equals(key.name());
        return fits ? byId || namesKey : byId && namesKey; // a key called id leaves no field to compare an Id with
    }

    private static boolean isFindAllById(Method method) {
        return method.getName().equals("findAllById") && method.getParameterCount() > 0
                && Iterable.class.isAssignableFrom(method.getParameterTypes()[0]);
    }

    /** As {@link #isLookup}, for {@code findAllById} and {@code ByIdIn}. The latter gives way to a field named id. */
    private boolean isLookupOfMany(List<Part> parts, ResolvableType parameter, boolean findAllById) {
        KeyDefinition key = names.key();
        Part part = parts.getFirst();
        if (key == null || parts.size() > 1 || part.getType() != Part.Type.IN
                || part.shouldIgnoreCase() != Part.IgnoreCaseType.NEVER || !field(part).equals(QuerySchema.ID.name())
                || (!findAllById && schema().stored().contains(QuerySchema.ID.name()))) {
            return false;
        }
        Class<?> element = Criterion.elementOf(parameter).toClass();
        if (element != Id.class && !ClassUtils.isAssignable(key.type(), element)) {
            throw wrongKey(key, element);
        }
        return true;
    }

    private IllegalArgumentException wrongKey(KeyDefinition key, Class<?> given) {
        return new IllegalArgumentException("It takes a " + given.getSimpleName() + "; use "
                + key.type().getSimpleName() + ", the key of " + actors.name() + ", or its Id");
    }

    String name() {
        return name;
    }

    QuerySchema schema() {
        return ordered.schema();
    }

    /** The query in the order that the name states, without a condition. */
    Query<A> ordered() {
        return ordered;
    }

    MethodNames names() {
        return names;
    }

    PartTree tree() {
        return tree;
    }

    boolean takes(Class<?> special) {
        return parameters.stream().anyMatch(special::isAssignableFrom);
    }

    static <T> Optional<T> argument(Object[] arguments, Class<T> special) {
        for (Object argument : arguments) {
            if (special.isInstance(argument)) {
                return Optional.of(special.cast(argument));
            }
        }
        return Optional.empty();
    }

    /** Refuses null, except where it means {@code IsNull}. */
    void requireValues(@Nullable Object[] arguments) {
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] == null && !takesNull[i]) {
                throw nullArgument();
            }
        }
    }

    private IllegalArgumentException nullArgument() {
        return new IllegalArgumentException("An argument of " + name + " is null, which only Is and Not of a"
                + " nullable field, an alarm or an id accept; give a value,"
                + " Pageable.unpaged(), Sort.unsorted() or ScrollPosition.keyset()");
    }

    /**
     * The query for a call. It is there at once, unless a key must be looked up.
     *
     * @param prepared the {@link #ordered} query, with whatever else all calls have in common
     */
    CompletableFuture<Query<A>> bind(Query<A> prepared, Object[] arguments) {
        Duration staleness = StaleReads.allowed(declaredStaleness);
        Sort sort = argument(arguments, Sort.class).orElse(Sort.unsorted());
        Sort ofPage = argument(arguments, Pageable.class).map(Pageable::getSort).orElse(Sort.unsorted());
        for (Sort.Order order : sort.and(ofPage)) { // these may come from a client, unlike the order in a method's name
            String field = names.field(order.getProperty());
            if (prepared.schema().has(field) && names.isHidden(field)) {
                throw new InvalidQueryException(field + " is @Hidden, and the order of the result would show its"
                        + " values; sort by another field, or put OrderBy into the method's name", field);
            }
        }
        Query<A> query = sorted(sorted(prepared.mayBeStale(staleness), sort), ofPage);
        Iterator<Object> values = values(arguments);
        boolean inTransaction = OpenTransaction.current() != null || SystemTransactions.isInUndoableHandler();
        if ((byKey || byKeys) && inTransaction) { // the query itself must lock an absent key
            return CompletableFuture
                    .completedFuture(query.withKeys(byKey ? List.of(values.next()) : present(values.next())));
        }
        if (byKey) {
            return StaleReads.allow(staleness, () -> find(values.next()))
                    .thenApply(id -> query
                            .where(Condition.of(QuerySchema.INSTANCE_ID, Operator.IN, id.stream().toArray())));
        }
        if (byKeys) {
            return StaleReads.allow(staleness, () -> findAll(values.next()))
                    .thenApply(ids -> query.where(Condition.of(QuerySchema.INSTANCE_ID, Operator.IN, ids.toArray())));
        }
        Condition<A> any = null;
        for (List<Criterion> criteria : alternatives) {
            Condition<A> all = Condition.always();
            for (Criterion criterion : criteria) {
                all = all.and(criterion.bind(values));
            }
            any = any == null ? all : any.or(all);
        }
        return CompletableFuture.completedFuture(any == null ? query : query.where(any));
    }

    private Iterator<Object> values(Object[] arguments) {
        List<Object> values = new ArrayList<>(valuePositions.length);
        for (int position : valuePositions) {
            values.add(arguments[position]);
        }
        return values.iterator();
    }

    private List<Object> present(Object many) {
        List<Object> all = new ArrayList<>();
        for (Object one : Criterion.elements(many)) {
            if (one == null) {
                throw nullArgument();
            }
            all.add(one);
        }
        return all;
    }

    private CompletableFuture<Queue<Object>> findAll(Object many) {
        Queue<Object> ids = new ConcurrentLinkedQueue<>();
        Set<Object> keys = new LinkedHashSet<>();
        for (Object one : present(many)) {
            (one instanceof Id<?> ? ids : keys).add(one);
        }
        return findInBatches(keys.iterator(), ids);
    }

    /** The result derives from a lookup that is under way, so that it stays a future of the system. */
    private CompletableFuture<Queue<Object>> findInBatches(Iterator<Object> keys, Queue<Object> ids) {
        CompletableFuture<?> batch = null;
        for (int i = 0; i < LOOKUPS && keys.hasNext(); i++) {
            CompletableFuture<?> found = find(keys.next()).thenAccept(id -> id.ifPresent(ids::add));
            batch = batch == null ? found : both(batch, found);
        }
        return batch == null ? CompletableFuture.completedFuture(ids)
                : batch.thenCompose(_ -> findInBatches(keys, ids));
    }

    private static CompletableFuture<?> both(CompletableFuture<?> one, CompletableFuture<?> other) {
        return one.isDone() ? other.runAfterBoth(one, () -> {}) : one.runAfterBoth(other, () -> {});
    }

    private CompletableFuture<Optional<Id<A>>> find(Object key) {
        if (key instanceof Id<?> id) {
            return CompletableFuture.completedFuture(Optional.of(new Id<>(id.bits())));
        }
        return actors.find(key);
    }

    private Query<A> sorted(Query<A> query, Sort sort) {
        Query<A> sorted = query;
        for (Sort.Order order : sort) {
            FieldPath field = query.schema().single(names.field(order.getProperty()));
            // No id is below Id.none().
            boolean nullsLast = (field.mayBeAbsent() || field.kind() == FieldKind.ALARM) == order.isAscending();
            Sort.NullHandling reversed = nullsLast ? Sort.NullHandling.NULLS_FIRST : Sort.NullHandling.NULLS_LAST;
            boolean movesNulls = order.getNullHandling() == reversed;
            if ((order.isIgnoreCase() && field.isText())
                    || (movesNulls && !field.mayBeAbsent() && Criterion.hasOwnNull(field))) {
                throw new InvalidQueryException("The order by " + field.name() + " can neither ignore case nor move"
                        + " nulls; use a plain one", field.name());
            }
            if (movesNulls && field.mayBeAbsent()) {
                sorted = sorted.orderBy(new Ordering<>(QuerySchema.presenceOf(field.name()), order.isAscending()));
            }
            sorted = sorted.orderBy(new Ordering<>(field.name(), order.isDescending()));
        }
        return sorted;
    }
}
