package io.kay.repository;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.springframework.core.ResolvableType;
import org.springframework.data.domain.Limit;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;
import org.springframework.data.repository.query.parser.Part;
import org.springframework.data.repository.query.parser.PartTree;
import org.springframework.util.ClassUtils;

import io.kay.Actors;
import io.kay.Id;
import io.kay.LimitExceededException;
import io.kay.dispatch.KeyDefinition;
import io.kay.query.Condition;
import io.kay.query.FieldPath;
import io.kay.query.InvalidQueryException;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.Query;
import io.kay.query.QuerySchema;
import io.kay.state.FieldKind;

/** The condition and the order that the name and the parameters of a method mean. Immutable. */
final class DerivedQuery<A> {

    private static final List<Class<?>> SPECIAL = List.of(Pageable.class, Sort.class, Limit.class, Class.class);

    private final Actors<A> actors;
    private final MethodNames names;
    private final PartTree tree;
    private final List<Class<?>> parameters;
    private final Query<A> ordered;
    private final boolean byKey;
    private final List<List<Criterion>> alternatives = new ArrayList<>();

    DerivedQuery(Actors<A> actors, MethodNames names, Method method, Class<?> repository) {
        if (method.getName().matches("(save|delete|remove|update|insert)(\\p{Lu}.*)?")) {
            throw new IllegalArgumentException("A repository only reads; send a message to change an instance");
        }
        this.actors = actors;
        this.names = names;
        this.tree = names.parse(method.getName());
        this.parameters = List.of(method.getParameterTypes());
        this.ordered = sorted(Query.from(actors), tree.getSort());
        if (tree.isDistinct()) {
            throw new IllegalArgumentException("Distinct is not supported, and no instance comes twice; remove it, or"
                    + " use query().countBy for the values of a field");
        }
        List<ResolvableType> values = IntStream.range(0, parameters.size())
                .filter(this::isValue)
                .mapToObj(i -> ResolvableType.forMethodParameter(method, i, repository))
                .toList();
        int needed = tree.getParts().stream().mapToInt(Part::getNumberOfArguments).sum();
        if (values.size() != needed) {
            throw new IllegalArgumentException("It has " + values.size() + " parameters besides Pageable, Sort, Limit"
                    + " and Class; declare the " + needed + " that its name needs");
        }
        byKey = needed == 1 && isLookup(tree.getParts().toList(), values.getFirst().toClass());
        if (!byKey) {
            Iterator<ResolvableType> next = values.iterator();
            for (PartTree.OrPart parts : tree) {
                alternatives.add(parts.stream().map(part -> new Criterion(schema(), field(part), part, next)).toList());
            }
        }
    }

    private boolean isValue(int parameter) {
        return SPECIAL.stream().noneMatch(special -> special.isAssignableFrom(parameters.get(parameter)));
    }

    private String field(Part part) {
        return names.field(part.getProperty().toDotPath());
    }

    /** As elsewhere in Spring Data, {@code ById} means the key, whatever its name. */
    private boolean isLookup(List<Part> parts, Class<?> parameter) {
        KeyDefinition key = names.key();
        Part part = parts.getFirst();
        if (key == null || parts.size() > 1 || part.getType() != Part.Type.SIMPLE_PROPERTY
                || part.shouldIgnoreCase() != Part.IgnoreCaseType.NEVER) {
            return false;
        }
        boolean byId = field(part).equals(QuerySchema.ID.name());
        boolean fits = ClassUtils.isAssignable(key.type(), parameter);
        if (byId && !fits && parameter != Id.class) {
            throw new IllegalArgumentException("It takes a " + parameter.getSimpleName() + "; use "
                    + key.type().getSimpleName() + ", the key of " + actors.name() + ", or its Id");
        }
        return fits && (byId || field(part).equals(key.name()));
    }

    QuerySchema schema() {
        return ordered.schema();
    }

    PartTree tree() {
        return tree;
    }

    boolean takes(Class<?> special) {
        return parameters.stream().anyMatch(special::isAssignableFrom);
    }

    static <T> Optional<T> argument(Object[] arguments, Class<T> special) {
        return Stream.of(arguments).filter(special::isInstance).map(special::cast).findFirst();
    }

    /** The query for a call. It is there at once, unless a key must be looked up. */
    CompletableFuture<Query<A>> bind(Object[] arguments) {
        Query<A> query = sorted(ordered, argument(arguments, Sort.class).orElse(Sort.unsorted())
                .and(argument(arguments, Pageable.class).map(Pageable::getSort).orElse(Sort.unsorted())));
        Iterator<Object> values =
                IntStream.range(0, arguments.length).filter(this::isValue).mapToObj(i -> arguments[i]).iterator();
        if (byKey) {
            return find(values.next())
                    .thenApply(id -> query
                            .where(Condition.of(QuerySchema.INSTANCE_ID, Operator.IN, id.stream().toArray())));
        }
        return CompletableFuture.completedFuture(query.where(alternatives.stream()
                .map(all -> all.stream().map(one -> one.<A>bind(values)).reduce(Condition.always(), Condition::and))
                .reduce(Condition::or)
                .orElse(Condition.always())));
    }

    private CompletableFuture<Optional<Id<A>>> find(Object key) {
        try {
            return actors.find(key);
        } catch (LimitExceededException _) { // nobody has a key that is too long
            return CompletableFuture.completedFuture(Optional.empty());
        }
    }

    private Query<A> sorted(Query<A> query, Sort sort) {
        Query<A> sorted = query;
        for (Sort.Order order : sort) {
            FieldPath field = query.schema().single(names.field(order.getProperty()));
            Sort.NullHandling reversed =
                    order.isDescending() ? Sort.NullHandling.NULLS_LAST : Sort.NullHandling.NULLS_FIRST;
            if ((order.isIgnoreCase() && field.isText())
                    || (order.getNullHandling() == reversed && field.kind() == FieldKind.ALARM)) {
                throw new InvalidQueryException("The order by " + field.name() + " can neither ignore case nor move"
                        + " nulls; use a plain one", field.name());
            }
            sorted = sorted.orderBy(new Ordering<>(field.name(), order.isDescending()));
        }
        return sorted;
    }
}
