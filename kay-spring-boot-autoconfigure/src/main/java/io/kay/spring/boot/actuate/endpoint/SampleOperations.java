package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.inspect.DeadLettersView;
import io.kay.inspect.DueView;
import io.kay.inspect.FlowView;
import io.kay.inspect.HandlersView;
import io.kay.inspect.Inspector;
import io.kay.inspect.Party;
import io.kay.inspect.RatePoint;
import io.kay.inspect.TypeView;
import io.kay.spring.boot.health.ShownTypes;

/** Describes the views of the engine's sampler for {@link KayEndpoint}. */
record SampleOperations(Inspector inspector, StateSanitizer sanitizer, Waiting waiting) {

    private static final int DEFAULT_SECONDS = 10;

    RatesDescriptor rates() {
        List<RatePoint> points = inspector.sampler().rates();
        int workers = workers();
        return new RatesDescriptor(points.stream().map(RatePoint::time).toList(),
                ShownTypes.listed(inspector.types())
                        .stream()
                        .map(type -> RatesDescriptor.Series.of(type.name(), points, workers))
                        .toList());
    }

    FlowDescriptor flow(@Nullable Integer seconds) {
        FlowView flow = inspector.sampler().flow(window(seconds));
        Map<String, Double> ages = new HashMap<>();
        inspector.types().forEach(type -> ages.put(type.name(), millis(type.counters().oldestMessageAge())));
        return new FlowDescriptor(seconds(flow.covered()), flow.edges()
                .stream()
                .map(edge -> new FlowDescriptor.Edge(edge.from(), edge.to(), edge.kind().name(), edge.message(),
                        edge.messages(), edge.bytes(), perSecond((double) edge.messages(), flow.covered()),
                        edge.estimated(), edge.to().kind() == Party.Kind.ACTOR ? ages.get(edge.to().type()) : null))
                .toList());
    }

    /** The handlers of one type, or of all for null. */
    HandlersDescriptor handlers(@Nullable String type, @Nullable Integer seconds) {
        HandlersView view = inspector.sampler().handlers(window(seconds));
        int workers = workers();
        return new HandlersDescriptor(seconds(view.covered()), view.handlers()
                .stream()
                .filter(each -> type == null || type.equals(each.type()))
                .map(each -> new HandlersDescriptor.Handler(each.type(), each.kind().name(), each.message(),
                        each.calls(), perSecond((double) each.calls(), view.covered()), each.estimated(),
                        (double) each.total().toNanos() / each.calls(), each.p50().toNanos(), each.p99().toNanos(),
                        each.max().toNanos(), millis(each.waited()),
                        Math.min(1, perSecond(seconds(each.total()), view.covered()) / workers)))
                .toList());
    }

    DeadLettersDescriptor deadLetters(@Nullable Integer limit, boolean show) {
        int most = NumberParameter.LIMIT.orDefault(limit, KayEndpoint.DEFAULT_LIMIT);
        DeadLettersView view = inspector.sampler().deadLetters();
        List<DeadLettersDescriptor.Letter> last = new ArrayList<>();
        List<DeadLettersDescriptor.Group> groups = new ArrayList<>();
        for (DeadLettersView.Group group : view.groups()) {
            List<DeadLettersDescriptor.Sample> samples =
                    group.samples().stream().map(sample -> describe(group.type(), sample, show)).toList();
            groups.add(new DeadLettersDescriptor.Group(group.type(), group.message(), group.count(), samples));
            samples.forEach(sample -> last.add(
                    new DeadLettersDescriptor.Letter(sample.time(), group.type(), sample.recipient(),
                            group.message())));
        }
        last.sort(Comparator.comparing(DeadLettersDescriptor.Letter::time).reversed());
        return new DeadLettersDescriptor(view.total(), view.notCounted(), groups, last.stream().limit(most).toList());
    }

    private DeadLettersDescriptor.Sample describe(String type, DeadLettersView.Sample sample, boolean show) {
        return new DeadLettersDescriptor.Sample(sample.time(),
                sample.recipient() == null ? null : sample.recipient().toString(),
                sample.key() == null ? null : key(type, sample.key(), show),
                sanitizer.message(type, sample.message(), show));
    }

    /** A key is masked under the name of its field too. */
    private @Nullable Object key(String type, String key, boolean show) {
        String field = type + "." + inspector.type(type).map(TypeView::key).orElse("key");
        return sanitizer.sanitize(sanitizer.hides(field, key, show) ? field : type + ".key", key, show);
    }

    DueDescriptor due(@Nullable Integer seconds, boolean show) {
        Duration timeout = seconds == null ? waiting.timeout() : window(seconds);
        DueView view = waiting.await(inspector.sampler().due(), timeout);
        return new DueDescriptor(view.within().stream().map(Duration::toSeconds).toList(),
                view.groups().stream().map(group -> describe(group, show)).toList());
    }

    private DueDescriptor.Group describe(DueView.Group group, boolean show) {
        if (group.kind() == DueView.Kind.ALARM
                && sanitizer.hides(group.type() + "." + group.name(), Instant.EPOCH, show)) {
            return new DueDescriptor.Group(group.type(), group.kind().name(), group.name(), null, null, null);
        }
        return new DueDescriptor.Group(group.type(), group.kind().name(), group.name(), group.count(),
                group.next() == null ? null : group.next().toMillis(), group.due());
    }

    private int workers() {
        return Math.max(1, inspector.workers().size());
    }

    private static Duration window(@Nullable Integer seconds) {
        return Duration.ofSeconds(NumberParameter.SECONDS.orDefault(seconds, DEFAULT_SECONDS));
    }

    /** One message in the first millisecond is not a thousand a second. */
    private static double perSecond(double amount, Duration covered) {
        return amount / Math.max(1, seconds(covered));
    }

    private static double seconds(Duration time) {
        return time.toNanos() / 1e9;
    }

    private static double millis(Duration time) {
        return time.toNanos() / 1e6;
    }
}
