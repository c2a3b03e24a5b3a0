package io.kay.scan;

import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystemStoppedException;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.KayException;
import io.kay.PanickedException;
import io.kay.link.DomainCallException;
import io.kay.panic.PanicSummary;
import io.kay.query.Condition;
import io.kay.query.Condition.AllOf;
import io.kay.query.Condition.AnyOf;
import io.kay.query.Condition.Comparison;
import io.kay.query.Condition.Not;
import io.kay.query.InvalidQueryException;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource.Scope;

/** Plans and their results between domains, as lists of values. */
@SuppressWarnings("unchecked") // each reader stands beside its writer
final class QueryProtocol {

    /** A change of the bytes needs a new name. */
    static final String SERVICE = "query/1";

    private QueryProtocol() {}

    static byte[] request(QuerySchema schema, Plan plan) {
        Scope scope = plan.scope();
        return ValueBytes.of(List.of(schema.type(), plan.signature(schema), plan.kind().name(), tree(scope.where()),
                scope.inspecting(), scope.timeout(),
                plan.keys().stream().map(key -> List.of(key.field(), key.descending())).toList(), plan.fields(),
                plan.after(), plan.limit()));
    }

    static String type(List<?> request) {
        return (String) request.getFirst();
    }

    /** Checks the plan against this machine's version of the type. */
    static Plan plan(QuerySchema schema, List<?> request) {
        Iterator<?> next = request.listIterator(1);
        String signature = (String) next.next();
        Plan plan = new Plan(Plan.Kind.valueOf((String) next.next()),
                new Scope(schema.checked(condition(next.next())), Id.HERE, (Boolean) next.next(),
                        (Duration) next.next()),
                ((List<List<?>>) next.next()).stream()
                        .<Ordering<?>>map(key -> new Ordering<>((String) key.get(0), (Boolean) key.get(1)))
                        .toList(),
                (List<String>) next.next(), (List<@Nullable Object>) next.next(), (Integer) next.next());
        if (!plan.signature(schema).equals(signature)) {
            throw new InvalidQueryException("It has " + plan.signature(schema) + ", not " + signature, null);
        }
        return plan;
    }

    private static List<?> tree(Condition<?> condition) {
        return switch (condition) {
            case AllOf<?> all -> List.of("all", all.parts().stream().map(QueryProtocol::tree).toList());
            case AnyOf<?> any -> List.of("any", any.parts().stream().map(QueryProtocol::tree).toList());
            case Not<?> not -> List.of("not", tree(not.part()));
            case Comparison<?> one -> List.of(one.operator().name(), one.values(), one.field());
        };
    }

    private static Condition<Object> condition(Object tree) {
        List<?> node = (List<?>) tree;
        List<Object> content = (List<Object>) node.get(1);
        return switch ((String) node.getFirst()) {
            case "all" -> new AllOf<>(content.stream().map(QueryProtocol::condition).toList());
            case "any" -> new AnyOf<>(content.stream().map(QueryProtocol::condition).toList());
            case "not" -> new Not<>(condition(content));
            case String operator -> new Comparison<>((String) node.get(2), Operator.valueOf(operator), content);
        };
    }

    static byte[] response(Partial found) {
        return ValueBytes.of(List.of("found", found.total(), found.tuples(), found.next()));
    }

    static byte[] response(Throwable failure) {
        return ValueBytes.of(switch (failure) {
            case ActorSystemStoppedException _ -> List.of("stopped");
            case PanickedException panicked -> List.of("panicked", PanicSummary.of(panicked.panic()));
            case InvalidQueryException wrong -> Arrays.asList("invalid", wrong.getMessage(), wrong.field());
            case KayException known -> Arrays.asList("failed", known.getMessage());
            default -> List.of("failed", failure.getClass().getName() + "; see the log of its machine");
        });
    }

    /** What a domain has found; throws its failure. */
    static Partial partial(int domain, byte[] bytes) {
        List<?> response = ValueBytes.read(bytes);
        return switch ((String) response.getFirst()) {
            case "found" -> new Partial((Long) response.get(1), (List<List<@Nullable Object>>) response.get(2),
                    (Long) response.get(3));
            case "stopped" -> throw DomainCallException.notRunning(domain);
            case "panicked" -> throw PanicSummary.read(domain, (byte[]) response.get(1));
            case "invalid" -> throw new InvalidQueryException((String) response.get(1), (String) response.get(2));
            default -> throw new InspectionException("Domain " + domain + " cannot run the query: " + response.get(1));
        };
    }
}
