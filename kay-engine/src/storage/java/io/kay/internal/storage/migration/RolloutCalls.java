package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.route.HandlerLists;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.route.Registry;
import io.kay.internal.storage.file.SnapshotReader;

/** Finds the calls that fail between this version and the one that wrote a snapshot, by the {@link VersionRules}. */
final class RolloutCalls {

    private static final String TO_OLD = "from a new pod to an old one";
    private static final String TO_NEW = "from an old pod to a new one";

    private final List<String> failures = new ArrayList<>();
    private final List<String> changed = new ArrayList<>();
    private final List<String> changedAnswers = new ArrayList<>();

    RolloutCalls(SnapshotReader snapshot, Registry registry) {
        List<Signature> stored = StoredCalls.signatures(snapshot);
        List<Signature> own = StoredCalls.signatures(registry);
        Map<String, String> entries = new LinkedHashMap<>();
        snapshot.manifest().messageTypes().forEach(entry -> entries.put(entry.className(), entry.schema()));
        for (Signature mine : own) {
            Signature old = partner(mine, own, stored);
            if (old == null) {
                fails(mine, TO_OLD, "because it is new", "call it only after the rollout");
                changed.add(shown(mine));
            } else {
                compare(old, mine);
                handlers(old, entries, mine, registry);
            }
        }
        for (Signature old : stored) {
            if (partner(old, stored, own) == null) {
                fails(old, TO_NEW, "because it is gone",
                        "keep it until no running version calls it, or give its successor @Formerly");
            }
        }
    }

    private static @Nullable Signature partner(Signature one, List<Signature> itsBuild, List<Signature> others) {
        Signature other = Versions.counterpart(one, others);
        return other != null && one.equals(Versions.counterpart(other, itsBuild)) ? other : null;
    }

    private void compare(Signature old, Signature mine) {
        boolean sameCall = old.name().equals(mine.name()) && old.schema().equals(mine.schema());
        boolean sameAnswer = old.answerSchema().isEmpty() || old.answerSchema().equals(mine.answerSchema());
        if (!sameCall) {
            changed.add(shown(mine));
        }
        if (!mine.requestId().isEmpty() && !(sameAnswer && old.name().equals(mine.name()))) {
            changedAnswers.add(shown(mine));
        }
        if (!old.isSameAs(mine)) {
            obstacles(mine, old, TO_OLD);
            obstacles(old, mine, TO_NEW);
        }
    }

    /** Both versions may know a message, while only one handles it in some actor type. */
    private void handlers(Signature old, Map<String, String> before, Signature mine, Registry registry) {
        Map<String, String> now = registry.messages().keys();
        for (RegisteredType<?> type : registry.types()) {
            boolean handles = HandlerLists.hasHandler(now, type.name(), mine.name());
            if (handles && HandlerLists.lacksHandler(before, type.name(), old.name())) {
                fails(mine, TO_OLD, "because it is new in " + type.name(), "send it there only after the rollout");
            } else if (!handles && HandlerLists.hasHandler(before, type.name(), old.name())) {
                fails(old, TO_NEW, "because it is gone from " + type.name(),
                        "keep it until no running version sends it");
            }
        }
    }

    private void obstacles(Signature sender, Signature receiver, String way) {
        for (VersionRules.Obstacle each : VersionRules.ofCall(sender, receiver, true).obstacles()) {
            fails(sender, way, (each.always() ? "because " : "if ") + each.reason(), each.remedy());
        }
        List<VersionRules.Obstacle> ofAnyAsker = VersionRules.ofAnswer(receiver, sender).obstacles();
        for (VersionRules.Obstacle each : VersionRules.ofAnswer(receiver, sender, true).obstacles()) {
            if (!ofAnyAsker.contains(each)) {
                fails(sender, way, "if a handler calls it and " + each.reason(), each.remedy());
            }
        }
        for (VersionRules.Obstacle each : ofAnyAsker) {
            fails(sender, way, each.always() ? "because " + each.reason()
                    : "if " + each.reason() + ". It may have taken effect then", each.remedy());
        }
    }

    private void fails(Signature call, String way, String when, String remedy) {
        failures.add(shown(call) + " fails " + way + " " + when + ". Remedy: " + remedy);
    }

    /** The name without its package, as {@code kay.snapshot.discard-messages} accepts it. */
    private static String shown(Signature call) {
        return call.name().substring(call.name().lastIndexOf('.') + 1).replace('$', '.');
    }

    /** A clause for each way in which a call fails. */
    List<String> failures() {
        return failures;
    }

    /** The calls that the old version lacks, or stores in another way. */
    List<String> changed() {
        return changed;
    }

    /** The same for the answers that request ids keep. */
    List<String> changedAnswers() {
        return changedAnswers;
    }
}
