package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.io.support.SpringFactoriesLoader;

import io.kay.Id;
import io.kay.Instance;
import io.kay.KayException;
import io.kay.SlowCall;
import io.kay.engine.Engine;
import io.kay.inspect.DeadLettersView;
import io.kay.inspect.RowReader;
import io.kay.internal.extension.DiagnosisPart;
import io.kay.internal.extension.Listing;
import io.kay.internal.guard.StoredName;
import io.kay.internal.inspect.diagnosis.InstanceProbe;
import io.kay.internal.inspect.diagnosis.InstanceView;
import io.kay.internal.inspect.diagnosis.Pause;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.storage.parking.ParkingLot;
import io.kay.parking.ParkedMessage;
import io.kay.parking.ParkedMessages;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.Alarm;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.DeadLetter;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.ParkedEntry;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.Subscriber;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.Timer;
import io.kay.spring.boot.actuate.endpoint.DiagnosisDescriptor.WaitingMessage;

/** Gathers what one domain knows about one instance, for one request. A part that fails does not fail the others. */
final class Diagnosis {

    private static final Logger LOG = LoggerFactory.getLogger(Diagnosis.class);
    private static final List<DiagnosisPart> OF_MODULES =
            SpringFactoriesLoader.loadFactories(DiagnosisPart.class, Diagnosis.class.getClassLoader());
    /** How long a wait goes on once a handler is known to be slow. */
    private static final Duration STEP = Duration.ofSeconds(1);

    private final InstanceOperations instances;
    private final StateSanitizer sanitizer;
    private final String type;
    private final boolean show;
    private final InstanceProbe probe;
    private final long begun = System.nanoTime();
    private final Map<String, Listing<?>> parts = new LinkedHashMap<>();
    /** Null if the owner of the partition has not answered. */
    private @Nullable InstanceView view;
    private String whyNoView = "";

    Diagnosis(InstanceOperations instances, Target.Diagnosis which, boolean show) {
        this.instances = instances;
        this.sanitizer = instances.sanitizer();
        this.type = which.type();
        this.show = show;
        this.probe = which.byKey() ? instances.inspector().probe(instances.key(type, which.name()))
                : instances.inspector().probe(instances.id(type, which.name()));
    }

    DiagnosisDescriptor read() {
        try {
            view = await(probe.look());
        } catch (KayEndpointException e) {
            probe.abandon();
            whyNoView = String.valueOf(e.getMessage());
        }
        Instant now = probe.time().now();
        Causes causes = new Causes(now, instances.system().domain());
        findPauses(causes);

        Instant started = instances.inspector().system().started();
        parts.put("waiting", ofView(seen -> seen.waiting().map(one -> describe(one, started, now))));
        Listing<ParkedEntry> parked = attempt(() -> parked(now));
        causes.parked(parked);
        parts.put("parked", parked);
        parts.put("answers", ofView(InstanceView::answers));
        OF_MODULES.forEach(part -> add(part, causes, now));
        parts.put("alarms", ofView(seen -> alarms(seen.instance())));
        parts.put("timers",
                attempt(() -> byIdAndKey(probe.timers()).map(timer -> new Timer(StoredName.of(timer.message()),
                        timer.due(), timer.period().isZero() ? null : timer.period().toMillis()))));
        Listing<Subscriber> subscribers = Listing.of(probe.subscribers())
                .map(one -> new Subscriber(Long.toString(one.subscription()), one.domain(), one.present()));
        if (subscribers.found() > 0) {
            parts.put("subscribers", subscribers);
        }
        parts.put("deadLetters", attempt(() -> deadLetters(now)));

        Causes.Conclusion conclusion = causes.conclude(type, view, parts, probe.nextDomain() != null);
        return new DiagnosisDescriptor(conclusion.verdict(), conclusion.summary(), type,
                probe.id().isNone() ? null : probe.id().toString(), key(),
                conclusion.verdict() == DiagnosisDescriptor.Verdict.ABSENT ? probe.nextDomain() : null, now,
                causes.all(), parts);
    }

    private void findPauses(Causes causes) {
        for (Pause pause : probe.pauses()) {
            causes.panic(pause, !probe.id().isNone() && pause.panic().id().equals(probe.id()),
                    sanitizer.sanitize(pause.panic().type() + ".panic.exceptionMessage", pause.exceptionMessage(),
                            show));
        }
        if (view != null) {
            causes.seen(view);
            return;
        }
        List<SlowCall> slow = instances.inspector().slowCalls();
        Optional<SlowCall> near =
                slow.stream()
                        .filter(call -> call.type().equals(type) && call.partition() == probe.partition())
                        .findAny();
        near.or(() -> slow.stream().max(Comparator.comparing(SlowCall::running)))
                .ifPresent(call -> causes.slow(call, near.isPresent()));
    }

    /** It passes the sanitizer as a key, and as the field or fields that hold it. */
    private @Nullable Object key() {
        String key = probe.key();
        String field = instances.inspector().type(type).map(known -> known.key()).orElse(null);
        if (key == null || field == null) {
            return null;
        }
        boolean masked = new FieldMasks(instances, type, show).byName()
                .stream()
                .anyMatch(name -> name.equals(field) || name.startsWith(field + "."));
        return sanitizer.sanitize(type + ".key", sanitizer.sanitize(type + "." + field, key, show), show && !masked);
    }

    /** Waits until the timeout of the whole request, but not for a handler that is known to be slow. */
    private <T> T await(CompletableFuture<T> future) {
        Duration left = instances.waiting().timeout().minusNanos(System.nanoTime() - begun);
        try {
            for (; left.compareTo(STEP) > 0; left = left.minus(STEP)) {
                try {
                    return future.get(STEP.toMillis(), TimeUnit.MILLISECONDS);
                } catch (TimeoutException _) {
                    if (!instances.inspector().slowCalls().isEmpty()) {
                        future.cancel(false);
                        throw KayEndpointException.unavailable("No worker has answered while a slow handler runs");
                    }
                }
            }
        } catch (InterruptedException _) {
            throw Waiting.interrupted();
        } catch (ExecutionException _) {
            // The wait below puts it into words.
        }
        return instances.waiting().await(future, left.isPositive() ? left : Duration.ofMillis(100));
    }

    private <T> Listing<T> ofView(Function<InstanceView, Listing<T>> part) {
        InstanceView seen = view;
        return seen == null ? Listing.unread(whyNoView) : attempt(() -> part.apply(seen));
    }

    private static <T> Listing<T> attempt(Supplier<Listing<T>> part) {
        try {
            return part.get();
        } catch (KayEndpointException | KayException e) {
            return Listing.unread(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            LOG.warn("A part of the diagnosis of an instance has failed", e);
            return Listing.unread("Reading it threw " + e.getClass().getName() + "; see the log");
        }
    }

    /** Only the owner of the partition knows which id goes with which key. */
    private <T> Listing<T> byIdAndKey(Listing<T> found) {
        boolean keyed = instances.inspector().type(type).map(known -> known.key()).isPresent();
        return view != null || !keyed || found.unknown() != null ? found
                : new Listing<>(found.total(), found.entries(),
                        "Those sent by " + (probe.id().isNone() ? "id" : "key") + " are missing. " + whyNoView);
    }

    private WaitingMessage describe(InstanceView.Waiting one, Instant started, Instant now) {
        return new WaitingMessage(one.message().type(), one.kind().name(), one.byKey(), age(one.since(), now),
                one.since().isBefore(started), message(one.message().shown()));
    }

    /** A text stands for a message that cannot be decoded, and no function would know its key. */
    private @Nullable Object message(@Nullable Object message) {
        return message instanceof String ? null : sanitizer.message(type, message, show);
    }

    private static long age(Instant since, Instant now) {
        return Math.max(0, Duration.between(since, now).toMillis());
    }

    private boolean isIt(@Nullable Id<?> id, @Nullable String key) {
        return (id != null && !id.isNone() && id.equals(probe.id())) || (key != null && key.equals(probe.key()));
    }

    private Listing<ParkedEntry> parked(Instant now) {
        List<ParkingLot> lots = instances.system() instanceof Engine engine ? engine.parkingLots() : List.of();
        if (lots.isEmpty() || lots.getFirst().counts().getOrDefault(type, 0L) == 0) {
            return Listing.of(List.of());
        }
        ParkedMessages all = lots.getFirst().messages();
        Predicate<ParkedMessage> own =
                one -> one.type().equals(type) && isIt(one.recipient().orElse(null), one.key().orElse(null));
        List<ParkedMessage> oldest = await(all.list(own, Listing.MAX_ENTRIES));
        long total = oldest.size() < Listing.MAX_ENTRIES ? oldest.size() : await(all.count(own));
        return byIdAndKey(new Listing<>(Math.max(total, oldest.size()), oldest, null))
                .map(one -> new ParkedEntry(one.id(), one.messageClass(), age(one.firstFailure(), now), one.attempts(),
                        one.nextRetry().orElse(null), one.causeClass(),
                        sanitizer.sanitize(type + ".panic.exceptionMessage", one.causeMessage(), show),
                        message(one.message().orElse(null))));
    }

    private Listing<Alarm> alarms(@Nullable Instance<?> instance) {
        List<Alarm> alarms = new ArrayList<>();
        if (instance != null) {
            var masked = new FieldMasks(instances, type, show).byName();
            for (StateField field : new RowReader(instances.inspector(), type).fields()) {
                Object due = instance.state().get(field.name());
                boolean hidden = masked.contains(field.name());
                if (field.kind() == FieldKind.ALARM && (hidden || due instanceof Instant)) {
                    alarms.add(new Alarm(field.name(), Objects.requireNonNullElse(
                            sanitizer.sanitize(type + "." + field.name(), due, show && !hidden), "")));
                }
            }
        }
        return Listing.of(alarms);
    }

    /** Of the last five of each class, which the domain keeps. */
    private Listing<DeadLetter> deadLetters(Instant now) {
        List<DeadLetter> found = new ArrayList<>();
        for (DeadLettersView.Group group : instances.inspector().sampler().deadLetters().groups()) {
            for (DeadLettersView.Sample one : group.samples()) {
                if (group.type().equals(type) && isIt(one.recipient(), one.key())) {
                    found.add(new DeadLetter(group.message(), age(one.time(), now), message(one.message())));
                }
            }
        }
        found.sort(Comparator.comparingLong(DeadLetter::ageMillis));
        return byIdAndKey(Listing.of(found));
    }

    private void add(DiagnosisPart part, Causes causes, Instant now) {
        if (instances.handles(type).noneMatch(handle -> part.appliesTo(instances.system(), handle.type()))) {
            return;
        }
        parts.put(part.name(), ofView(seen -> {
            Instance<?> instance = seen.instance();
            if (instance == null) {
                return Listing.of(List.of());
            }
            DiagnosisPart.Finding finding = await(part.read(new DiagnosisPart.Subject(instances.system(), type,
                    instance, now, (key, value) -> sanitizer.sanitize(key, value, show))));
            if (finding.trouble() != null) {
                causes.ofModule(finding.trouble(), finding.since());
            }
            return finding.entries();
        }));
    }
}
