package io.kay.engine;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.kay.PanicScope;
import io.kay.failure.FailurePolicy;
import io.kay.failure.OnFailure;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.route.Registry;
import io.kay.internal.route.TypeNames;
import io.kay.internal.storage.start.Persistence;

/**
 * Which actor types undo the calls that fail, and what a panic pauses.
 *
 * @param usual the policy of the types that have none of their own
 * @param undoing the names of the types that undo
 * @param ordered those of them that keep the order of their messages
 * @param insisting those of them that need the policy or have it as their own, and not by the setting for all
 */
record FailurePolicies(FailurePolicy usual, SortedSet<String> undoing, Set<String> ordered,
        SortedSet<String> insisting, Function<String, PanicScope> panicScopes) {

    /** The settings as users write them. One thread. */
    static final class Builder {

        private @Nullable FailurePolicy ofAll;
        private final SequencedMap<String, FailurePolicy> policies = new LinkedHashMap<>();
        private final SequencedMap<String, Boolean> orders = new LinkedHashMap<>();
        private PanicScope scopeOfAll = PanicScope.SYSTEM;
        private final SequencedMap<String, PanicScope> scopes = new LinkedHashMap<>();

        void panicScope(PanicScope scope) {
            scopeOfAll = scope;
        }

        void panicScope(String type, PanicScope scope) {
            scopes.putLast(type, scope);
        }

        void policy(FailurePolicy policy) {
            ofAll = Objects.requireNonNull(policy, "failurePolicy");
        }

        /** The last call for a type counts, however the name is written. */
        void policy(String type, FailurePolicy policy) {
            policies.putLast(type, Objects.requireNonNull(policy, "failurePolicy"));
        }

        void keepOrder(String type, boolean keep) {
            orders.putLast(type, keep);
        }

        /**
         * The policies of the types. A setting for one type overrides its annotation, and that the setting for all,
         * which does not apply to a type that needs undo.
         *
         * @throws UnknownActorTypeException if a setting names another type
         */
        FailurePolicies of(Collection<ActorTypeDefinition<?>> types) {
            FailurePolicy usual = Objects.requireNonNullElse(ofAll,
                    isPanicImplied(types) ? FailurePolicy.PANIC : FailurePolicy.UNDO);
            List<String> names = types.stream().map(ActorTypeDefinition::name).sorted().toList();
            Map<String, FailurePolicy> policyOf = byExactName("A failure policy", policies, names);
            Map<String, Boolean> orderOf = byExactName("keepOrder", orders, names);
            Map<String, PanicScope> scopeOf = byExactName("A panic scope", scopes, names);
            PanicScope otherwise = scopeOfAll;
            FailurePolicies found = new FailurePolicies(usual, new TreeSet<>(), new TreeSet<>(), new TreeSet<>(),
                    type -> scopeOf.getOrDefault(type, otherwise));
            for (ActorTypeDefinition<?> type : types) {
                OnFailure declared = type.type().getAnnotation(OnFailure.class);
                String name = type.name();
                Optional<String> need = UndoNeeds.of(type, types);
                if (policyOf.getOrDefault(name,
                        declared != null ? declared.value() : need.isPresent() ? FailurePolicy.UNDO : usual)
                        == FailurePolicy.UNDO) {
                    found.undoing.add(name);
                    if (orderOf.getOrDefault(name, declared != null && declared.keepOrder())) {
                        found.ordered.add(name);
                    }
                    if (policyOf.containsKey(name) || declared != null || need.isPresent()) {
                        found.insisting.add(name);
                    }
                } else if (need.isPresent()) {
                    throw new IllegalArgumentException(name + " " + need.get() + ", which needs the failure policy"
                            + " undo; remove its policy panic, from " + (policyOf.containsKey(name)
                                    ? "kay.failures.types." + name + ".policy (builder: failurePolicy)"
                                    : "its @OnFailure"));
                }
            }
            return found;
        }

        /** Whoever sets a scope expects that a failure pauses it. Unless some type has the policy panic, that means all. */
        private boolean isPanicImplied(Collection<ActorTypeDefinition<?>> types) {
            return (scopeOfAll != PanicScope.SYSTEM || !scopes.isEmpty())
                    && !policies.containsValue(FailurePolicy.PANIC)
                    && types.stream()
                            .map(type -> type.type().getAnnotation(OnFailure.class))
                            .noneMatch(declared -> declared != null && declared.value() == FailurePolicy.PANIC);
        }

        private static <V> Map<String, V> byExactName(String setting, Map<String, V> written, List<String> names) {
            Map<String, V> values = new HashMap<>();
            written.forEach((name, value) -> {
                String type = TypeNames.find(name, names);
                if (type == null) {
                    throw new UnknownActorTypeException(setting, name, names);
                }
                values.put(type, value);
            });
            return values;
        }
    }

    /** Whether any type has the policy {@link FailurePolicy#UNDO}. */
    boolean any() {
        return !undoing.isEmpty();
    }

    /** Tells each type its policy. Before its partitions are made. */
    void applyTo(Registry registry) {
        registry.types()
                .stream()
                .filter(type -> undoing.contains(type.name()))
                .forEach(type -> type.undoFailures(ordered.contains(type.name())));
    }

    /** Refuses a start that must replay the journal of an earlier run, if a type cannot do without undo meanwhile. */
    void requireNoReplay(@Nullable Persistence persistence) {
        if (!insisting.isEmpty() && persistence != null && persistence.needsReplay()) {
            throw new IllegalArgumentException("The directory " + persistence.settings().directory() + " has a journal"
                    + " to replay, but " + insisting + " have the failure policy undo. The replay would undo sends that"
                    + " the recorded run has delivered. Start once with kay.failures.types." + insisting.first()
                    + ".policy=panic (builder: failurePolicy) for each of these types, and stop in order; then remove"
                    + " that setting");
        }
    }
}
