package io.kay.spring.boot.actuate.endpoint;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.Instance;
import io.kay.engine.Engine;
import io.kay.inspect.TypeView;
import io.kay.spring.boot.actuate.endpoint.DomainsDescriptor.Unanswered;

/**
 * Tells the keys of instances, so that a page can show them instead of ids. An id that is dead, or whose key is masked,
 * is left out. The reads overtake queued messages. Any thread.
 *
 * @param sees whether this machine shows values to a viewer of any machine
 */
record KeysOfIds(KayEndpoint own, Predicate<Viewer> sees) {

    /** A service of its own, so that a machine that lacks it says so and logs no failure. */
    static final String NAME = "the endpoint kay, keys of ids/1";
    /** So many fit into the 4 KiB that Netty allows for the line of a request. */
    static final int MAX_IDS = 100;

    record Keys(Map<String, Object> keys, List<Unanswered> unanswered) {}

    record Call(List<String> ids, Viewer viewer) {}

    /** The keys that one domain has read, and why it could not read all. */
    record Part(Map<String, Object> keys, @Nullable String problem) {}

    /** The field that is the key, for each type that has one. */
    Map<String, String> fields() {
        Map<String, String> fields = new TreeMap<>();
        for (TypeView type : own.instanceOperations().inspector().types()) {
            String key = type.key();
            if (key != null) {
                fields.put(type.name(), key);
            }
        }
        return fields;
    }

    /** Asks the domains of the ids at once. */
    Keys find(List<DomainClient> domains, Parameters parameters) {
        List<Id<?>> ids = parse(parameters.text("ids"));
        Map<DomainClient, Supplier<Part>> asked = new LinkedHashMap<>();
        for (DomainClient domain : domains) {
            List<String> its =
                    ids.stream().filter(id -> Id.domain(id.bits()) == domain.domain()).map(Id::toString).toList();
            if (!its.isEmpty()) {
                asked.put(domain, ask(domain.domain(), new Call(its, domain.viewer())));
            }
        }
        Map<String, Object> keys = new LinkedHashMap<>();
        List<Unanswered> unanswered = new ArrayList<>();
        asked.forEach((domain, answer) -> {
            Part part = answer.get();
            keys.putAll(part.keys);
            if (part.problem != null) {
                unanswered.add(
                        new Unanswered(domain.domain(), Objects.requireNonNullElse(domain.machine(), ""),
                                part.problem));
            }
        });
        return new Keys(keys, unanswered);
    }

    private static List<Id<?>> parse(@Nullable String text) {
        if (text == null) {
            throw new IllegalArgumentException("ids is missing; give some such as ids=0.1.17.1,0.1.18.1");
        }
        String[] ids = text.split(",", -1);
        if (ids.length > MAX_IDS) {
            throw new IllegalArgumentException(
                    "ids has " + ids.length + " ids; give at most " + MAX_IDS + " at a time");
        }
        return Stream.of(ids).<Id<?>>map(id -> Id.parse(id.strip())).distinct().toList();
    }

    private Supplier<Part> ask(int domain, Call call) {
        if (!own.isClustered()) {
            return () -> read(own.instanceOperations(), call);
        }
        CompletableFuture<byte[]> response =
                own.requireCluster().views().call(domain, NAME, Json.of(call), own.timeout().plus(DomainViews.BRIEFLY));
        return () -> {
            try {
                return Json.MAPPER.readValue(RemoteViews.await(response), Part.class);
            } catch (KayEndpointException e) {
                return new Part(Map.of(), e.getMessage());
            }
        };
    }

    /** For a call over the links. */
    byte[] serve(Engine system, byte[] request) {
        return Json.of(read(own.of(system).instanceOperations(), Json.MAPPER.readValue(request, Call.class)));
    }

    private record Read(TypeView type, CompletableFuture<Optional<Instance<?>>> instance) {}

    /** After one read has timed out, only those that are done are taken: a stuck handler costs one timeout. */
    private Part read(InstanceOperations instances, Call call) {
        Map<String, Object> keys = new LinkedHashMap<>();
        Map<String, Boolean> masked = new HashMap<>();
        String problem = null;
        for (Read read : sees.test(call.viewer) ? begin(instances, call.ids) : List.<Read>of()) {
            Waiting waiting = problem == null ? instances.waiting() : new Waiting(Duration.ZERO);
            try {
                Instance<?> instance = waiting.await(read.instance).orElse(null);
                if (instance != null && masked.putIfAbsent(read.type.name(), true) == null) {
                    // If the masks cannot be read, the type stays masked and is not waited for again.
                    masked.put(read.type.name(), isMasked(instances, read.type));
                }
                if (instance != null && !masked.getOrDefault(read.type.name(), true)) {
                    key(instances.sanitizer(), read.type, instance)
                            .ifPresent(key -> keys.put(instance.id().toString(), key));
                }
            } catch (KayEndpointException e) {
                problem = problem == null ? e.getMessage() : problem;
            }
        }
        return new Part(keys, problem);
    }

    private static List<Read> begin(InstanceOperations instances, List<String> ids) {
        Map<Integer, TypeView> keyed = keyedTypes(instances);
        List<Read> reads = new ArrayList<>();
        for (String text : ids) {
            Id<?> id = Id.parse(text);
            TypeView type = keyed.get(Id.type(id.bits()));
            if (type != null && !id.isAll() && Id.version(id.bits()) != 0) {
                reads.add(new Read(type, instances.inspector().instance(id)));
            }
        }
        return reads;
    }

    /** The types that have a key, by their number in ids. */
    private static Map<Integer, TypeView> keyedTypes(InstanceOperations instances) {
        Map<Integer, TypeView> types = new HashMap<>();
        for (TypeView type : instances.inspector().types()) {
            if (type.key() != null) {
                instances.handles(type.name()).forEach(handle -> types.put(Id.type(handle.all().bits()), type));
            }
        }
        return types;
    }

    /** A key that is a record is masked if any of its components is. */
    private static boolean isMasked(InstanceOperations instances, TypeView type) {
        return new FieldMasks(instances, type.name(), true).all()
                .stream()
                .anyMatch(field -> field.equals(type.key()) || field.startsWith(type.key() + "."));
    }

    /** Empty if a function changes it, under the name of its field or under the one that it has in a queue. */
    private static Optional<Object> key(StateSanitizer sanitizer, TypeView type, Instance<?> instance) {
        Object key = instance.state().get(type.key());
        String field = type.name() + "." + type.key();
        return sanitizer.changes(field, key) || sanitizer.changes(type.name() + ".key", key) ? Optional.empty()
                : Optional.ofNullable(sanitizer.sanitize(field, key, true));
    }
}
