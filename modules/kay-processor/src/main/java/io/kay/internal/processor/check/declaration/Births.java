package io.kay.internal.processor.check.declaration;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;

import com.palantir.javapoet.ClassName;
import com.sun.source.util.Trees;

import io.kay.internal.processor.model.PlainField;
import io.kay.internal.processor.model.Reach;
import io.kay.internal.processor.read.PlainFieldReader;
import io.kay.internal.processor.read.PlainReader;
import io.kay.internal.processor.read.ReachScanner;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Tells by which methods an actor type gets instances: by its {@code @Spawn} methods, or else by the first call for a
 * key. A first call that only answers leaves no instance, as the engine's {@code FirstUse} takes its birth back.
 */
final class Births {

    private static final ClassName ON_FAILURE = ClassName.get("io.kay.failure", "OnFailure");
    private static final Pattern MAY_LIVE = Pattern.compile("\\breturn (?![\\w.]*\\bDIE;)");
    /** An effect keeps a new instance, and so does an answer with its id. */
    private static final Set<PlainField.Kind> KEEPING = Set.of(PlainField.Kind.WORLD, PlainField.Kind.OWN_ID);

    private final Mirrors mirrors;
    private final Trees trees;
    private final Members members;
    private final List<PlainField> fields;
    private final List<ExecutableElement> spawns;
    private final List<ExecutableElement> firstCalls;
    private final Map<ExecutableElement, Boolean> creates = new HashMap<>();

    Births(Mirrors mirrors, Trees trees, Members members) {
        this.mirrors = mirrors;
        this.trees = trees;
        this.members = members;
        this.spawns = members.all().stream().filter(method -> mirrors.has(method, Names.SPAWN)).toList();
        this.fields = isByFirstCall() ? PlainFieldReader.all(mirrors, members) : List.of();
        this.firstCalls = !isByFirstCall() ? List.of()
                : members.all()
                        .stream()
                        .filter(method -> members.isHandler(method) || PlainReader.isCall(mirrors, method, members))
                        .toList();
    }

    boolean hasSpawnMethod() {
        return !spawns.isEmpty();
    }

    private boolean isByFirstCall() {
        return spawns.isEmpty() && mirrors.isPlain(members.type()) && members.key().isPresent();
    }

    /** The methods that may leave a new instance. */
    List<ExecutableElement> creating() {
        return hasSpawnMethod() ? spawns : firstCalls.stream().filter(this::creates).toList();
    }

    /** The methods that may meet a new instance, but leave none. */
    List<ExecutableElement> visiting() {
        return firstCalls.stream().filter(method -> !creates(method)).toList();
    }

    /**
     * Whether all instances come from the creating methods, or from an earlier release. A class that only has methods
     * to read its state lacks something, unless a migration shows that its instances are older.
     */
    boolean areKnown() {
        return !creating().isEmpty() || (isByFirstCall()
                && members.all().stream().anyMatch(method -> mirrors.has(method, Names.MIGRATION)));
    }

    /** Whether a method passes {@code this} on, or runs code without source, so that more may happen than it shows. */
    boolean isOpaque(ExecutableElement method) {
        return !reach(method).complete();
    }

    private Reach reach(ExecutableElement method) {
        return new ReachScanner(trees, mirrors, members.type(), List.of(), fields).of(method);
    }

    private boolean creates(ExecutableElement handler) {
        return creates.computeIfAbsent(handler, _ -> {
            if (mirrors.is(handler.getReturnType(), Names.FATE)) {
                return trees.getTree(handler) == null || MAY_LIVE.matcher(trees.getTree(handler).toString()).find();
            }
            Reach reach = reach(handler);
            return handler.getReturnType().getKind() == TypeKind.VOID || members.isHandler(handler)
                    || !reach.readsOnly() || reach.used().contains(Reach.ID) || keepsEachFirstCall()
                    || fields.stream().anyMatch(it -> KEEPING.contains(it.kind()) && reach.used().contains(it.name()));
        });
    }

    /** A subscription needs its instance, and only the policy undo takes a birth back. */
    private boolean keepsEachFirstCall() {
        TypeElement actor = members.type();
        return mirrors.annotation(actor, ON_FAILURE)
                .filter(policy -> mirrors.value(policy, "value").getValue().toString().endsWith("PANIC"))
                .isPresent()
                || members.all().stream().anyMatch(method -> String.valueOf(trees.getTree(method)).contains(".emit("));
    }
}
