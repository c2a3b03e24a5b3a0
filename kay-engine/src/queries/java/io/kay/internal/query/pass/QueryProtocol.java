package io.kay.internal.query.pass;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.kay.ActorSystemStoppedException;
import io.kay.AnswerPage;
import io.kay.Id;
import io.kay.InspectionException;
import io.kay.KayException;
import io.kay.PanickedException;
import io.kay.internal.link.DomainCallException;
import io.kay.internal.panic.PanicSummary;
import io.kay.internal.query.heap.Shortage;
import io.kay.internal.query.result.Partial;
import io.kay.internal.query.result.Plan;
import io.kay.internal.query.result.Sink;
import io.kay.internal.transaction.ReadView;
import io.kay.query.Condition;
import io.kay.query.Condition.AllOf;
import io.kay.query.Condition.AnyOf;
import io.kay.query.Condition.Comparison;
import io.kay.query.Condition.Not;
import io.kay.query.InvalidQueryException;
import io.kay.query.Operator;
import io.kay.query.Ordering;
import io.kay.query.QuerySchema;
import io.kay.query.QuerySource.InTransaction;
import io.kay.query.QuerySource.Scope;

/** Plans and their results between domains, as lists of values. */
@SuppressWarnings("unchecked") // each reader stands beside its writer
public final class QueryProtocol {

    public static final String SERVICE = "query/2";
    /** The same for all domains in the request. */
    public static final String SERVICE_OF_MACHINE = "query-machine/2";

    private static final int TERMS_INDEX = 9;
    private static final int STALENESS_INDEX = 12;
    private static final int COUNTS_INDEX = 13;
    private static final int DOMAINS_INDEX = 14;
    private static final int TRANSACTION_INDEX = 15;
    private static final int VERSION_INDEX = 16;
    private static final int SIGHT_INDEX = 17;
    private static final String OTHER_FIELDS = "other fields";
    /** The values of a response that has found something. */
    private static final int FOUND_VALUES = 7;

    /**
     * How much heap the other domain may take.
     *
     * @param lease the number of the query's lease, which counts if both domains are in one process
     * @param serial as in {@link Attempt}
     * @param responseBytes the most that the asker has room for
     */
    public record Terms(long lease, boolean serial, int responseBytes) {}

    private QueryProtocol() {}

    /** The version is the fingerprint of the {@link TypeVersion} for which it is meant. */
    public static byte[] request(String type, Plan plan, Sight sight, Terms terms, List<Integer> domains,
            long version) {
        Scope scope = plan.scope();
        return ValueBytes.of(Arrays.asList(type, plan.kind().name(), tree(scope.where()),
                scope.inspecting(), scope.timeout(),
                plan.keys().stream().map(key -> List.of(key.field(), key.descending())).toList(), plan.fields(),
                plan.after(), plan.limit(), terms.lease, terms.serial, terms.responseBytes, scope.staleness(),
                scope.counts(), domains, scope.transaction() != null, version,
                Arrays.asList(sight.step().name(), sight.view(), sight.cost().name(), sight.owners())));
    }

    /** The sight of a request that has arrived at a sequence number. */
    public static Sight sight(List<?> request, long now) {
        List<?> values = (List<?>) request.get(SIGHT_INDEX);
        return new Sight(Sight.Step.valueOf((String) values.get(0)), (Long) values.get(1),
                ReadView.Cost.valueOf((String) values.get(2)), (List<Long>) values.get(3), now);
    }

    /** The response to a request that is meant for other fields; null for any other request. */
    public static byte @Nullable [] ifForOtherFields(List<?> request, TypeVersion own) {
        return (Long) request.get(VERSION_INDEX) != own.fingerprint()
                ? ValueBytes.of(List.of(OTHER_FIELDS, own.values()))
                : null;
    }

    /** The fields in such a response; null for any other response. */
    public static @Nullable TypeVersion versionIn(byte[] response) {
        ByteBuffer in = ByteBuffer.wrap(response);
        return ValueBytes.enterList(in) == 2 && OTHER_FIELDS.equals(ValueBytes.read(in))
                ? TypeVersion.of((List<?>) Objects.requireNonNull(ValueBytes.read(in)))
                : null;
    }

    public static Terms terms(List<?> request) {
        return new Terms((Long) request.get(TERMS_INDEX), (Boolean) request.get(TERMS_INDEX + 1),
                (Integer) request.get(TERMS_INDEX + 2));
    }

    public static List<Integer> domains(List<?> request) {
        return (List<Integer>) request.get(DOMAINS_INDEX);
    }

    /** The response that has the asker call each domain by itself. */
    public static byte[] oneByOne() {
        return ValueBytes.of(List.of("one by one"));
    }

    public static String type(List<?> request) {
        return (String) request.getFirst();
    }

    /** Checks the plan against this machine's version of the type. */
    public static Plan plan(QuerySchema schema, List<?> request) {
        Iterator<?> next = request.listIterator(1);
        return new Plan(Plan.Kind.valueOf((String) next.next()),
                new Scope(schema.checked(condition(next.next())), Id.HERE, (Boolean) next.next(),
                        (Duration) next.next(), (Duration) request.get(STALENESS_INDEX),
                        (Boolean) request.get(COUNTS_INDEX), "",
                        (Boolean) request.get(TRANSACTION_INDEX) ? InTransaction.ELSEWHERE : null),
                ((List<List<?>>) next.next()).stream()
                        .<Ordering<?>>map(key -> new Ordering<>((String) key.get(0), (Boolean) key.get(1)))
                        .toList(),
                (List<String>) next.next(), (List<@Nullable Object>) next.next(), (Integer) next.next());
    }

    public static List<?> tree(Condition<?> condition) {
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

    /**
     * Empties the sink as it goes.
     *
     * @param report as {@link Sight#report}
     */
    public static byte[] response(Partial part, List<Long> report, ValueBytes out) {
        out.beginList(FOUND_VALUES);
        out.write("found");
        out.write(report);
        out.write(part.total());
        out.beginList(part.found().size());
        part.found().drain(out::write);
        out.write(part.next());
        out.write(part.found().rowsRead);
        out.write(part.found().scanned);
        return out.toArray();
    }

    public static byte[] nothingFound() {
        return ValueBytes.of(List.of("found", List.of(), 0L, List.of(), AnswerPage.END, 0L, false));
    }

    public static byte[] response(Throwable failure) {
        return ValueBytes.of(switch (failure) {
            case ActorSystemStoppedException _ -> List.of("stopped");
            case PanickedException panicked -> List.of("panicked", PanicSummary.of(panicked.panic()));
            case InvalidQueryException wrong -> Arrays.asList("invalid", wrong.getMessage(), wrong.field());
            case Shortage shortage when shortage.isOfView() ->
                List.of(shortage.kind == Shortage.Kind.OUTRUN ? "outrun" : "overtaken");
            case Shortage shortage -> Arrays.asList(shortage.isPassing() ? "busy" : "large", shortage.getMessage());
            case KayException known -> Arrays.asList("failed", known.getMessage());
            default -> List.of("failed", failure.getClass().getName() + "; see the log of its machine");
        });
    }

    /** What a domain has found; throws its failure. The sink counts each tuple, through a target, before the next is read. */
    public static Partial partial(int domain, byte[] bytes, Sink sink, Sink.Target tuples,
            Consumer<List<Long>> report) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        var _ = ValueBytes.enterList(in);
        if (!"found".equals(ValueBytes.read(in))) {
            throw failure(domain, ValueBytes.read(bytes));
        }
        report.accept((List<Long>) Objects.requireNonNull(ValueBytes.read(in)));
        long total = (Long) Objects.requireNonNull(ValueBytes.read(in));
        for (int left = ValueBytes.enterList(in); left > 0; left--) {
            tuples.add((List<@Nullable Object>) Objects.requireNonNull(ValueBytes.read(in)));
        }
        long next = (Long) Objects.requireNonNull(ValueBytes.read(in));
        sink.rowsRead = (Long) Objects.requireNonNull(ValueBytes.read(in));
        sink.scanned = Objects.equals(ValueBytes.read(in), true);
        return new Partial(total, sink, next);
    }

    static RuntimeException failure(int domain, List<?> response) {
        return switch ((String) response.getFirst()) {
            case "overtaken" -> Shortage.ofView();
            case "outrun" -> Shortage.outrun();
            case "busy" -> Shortage.busy(response.get(1) + ", on the machine of domain " + domain);
            case "large" -> Shortage.tooLarge("in domain " + domain + ", " + response.get(1));
            case "one by one" ->
                new DomainCallException(DomainCallException.Reason.UNSUPPORTED, "The domains cannot answer together");
            case "stopped" -> DomainCallException.notRunning(domain);
            case "panicked" -> PanicSummary.read(domain, (byte[]) response.get(1));
            case "invalid" -> new InvalidQueryException((String) response.get(1), (String) response.get(2));
            default -> new InspectionException("Domain " + domain + " cannot run the query: " + response.get(1));
        };
    }
}
