package io.kay.processor;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic;

import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;

import io.kay.internal.processor.check.ActorParts;
import io.kay.internal.processor.check.Check;
import io.kay.internal.processor.check.Findings;
import io.kay.internal.processor.check.NeverNull;
import io.kay.internal.processor.check.SourceIndex;
import io.kay.internal.processor.check.WaiverFiles;
import io.kay.internal.processor.check.code.AsynchronousCalls;
import io.kay.internal.processor.check.code.CallLambdaCheck;
import io.kay.internal.processor.check.code.ChangedParameterCheck;
import io.kay.internal.processor.check.code.CollectionClassCheck;
import io.kay.internal.processor.check.code.CopiedRandomCheck;
import io.kay.internal.processor.check.code.DroppedResultScanner;
import io.kay.internal.processor.check.code.DroppedResults;
import io.kay.internal.processor.check.code.EmitScanner;
import io.kay.internal.processor.check.code.EscapeScanner;
import io.kay.internal.processor.check.code.FinalValueCheck;
import io.kay.internal.processor.check.code.HandlerScopedTypes;
import io.kay.internal.processor.check.code.HiddenFlowScanner;
import io.kay.internal.processor.check.code.KeyedSpawnScanner;
import io.kay.internal.processor.check.code.LibraryCode;
import io.kay.internal.processor.check.code.MigrationParameterCheck;
import io.kay.internal.processor.check.code.NullTestCheck;
import io.kay.internal.processor.check.code.NullValueCheck;
import io.kay.internal.processor.check.code.PageCallScanner;
import io.kay.internal.processor.check.code.PublishScanner;
import io.kay.internal.processor.check.code.ReferenceCheck;
import io.kay.internal.processor.check.code.RefusalScanner;
import io.kay.internal.processor.check.code.RepeatedEffectCheck;
import io.kay.internal.processor.check.code.RepeatedHandlerCheck;
import io.kay.internal.processor.check.code.SharedObjectCheck;
import io.kay.internal.processor.check.code.ThreadValueCheck;
import io.kay.internal.processor.check.code.UnrepeatableCallScanner;
import io.kay.internal.processor.check.declaration.BackfillCheck;
import io.kay.internal.processor.check.declaration.BeanAnnotationCheck;
import io.kay.internal.processor.check.declaration.BrowserPlacement;
import io.kay.internal.processor.check.declaration.ConstraintCheck;
import io.kay.internal.processor.check.declaration.ConverterCheck;
import io.kay.internal.processor.check.declaration.EntityAnnotationCheck;
import io.kay.internal.processor.check.declaration.HiddenPlacement;
import io.kay.internal.processor.check.declaration.KeyPlacement;
import io.kay.internal.processor.check.declaration.NullableMarkCheck;
import io.kay.internal.processor.check.declaration.OverrideCheck;
import io.kay.internal.processor.check.declaration.PlacementCheck;
import io.kay.internal.processor.check.declaration.PublishesCheck;
import io.kay.internal.processor.check.declaration.SharedFieldCheck;
import io.kay.internal.processor.check.declaration.UniquePlacement;
import io.kay.internal.processor.check.declaration.UnsetStateCheck;
import io.kay.internal.processor.check.declaration.ValueConstraintCheck;
import io.kay.internal.processor.read.IndexReader;
import io.kay.internal.processor.read.PlainReader;
import io.kay.internal.processor.read.RequestReader;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/**
 * The list of all checks, in the order in which they run. A waiver such as {@code @SuppressWarnings("kay:unset-state")}
 * names one, so a name never changes. Checks that look for the same mistake at different stages share their name.
 * What a reader finds while it builds its model is no check: no code could be generated for it.
 */
final class Checks {

    /** When a check of declarations runs. */
    enum Stage {
        /** In each round, before code is generated for the classes of that round. */
        ROUND,
        /** Once, when all classes are known and code could be generated for them. */
        DECLARED,
        /** Once, when the code of the last class has been checked. Only javac gets there. */
        ANALYZED
    }

    private sealed interface Entry {}

    private record OfClasses(String name, Stage stage, Function<Findings, Check<List<TypeElement>>> make)
            implements Entry {}

    /** It runs for each top-level class once javac has attributed it. A controller too can misuse an actor. */
    private record OfCode(String name, BiFunction<SourceIndex, Findings, Check<TreePath>> make) implements Entry {}

    private final Mirrors mirrors;
    private final Sources sources;
    private final Findings findings;
    private final ActorParts parts;
    private final List<Entry> all;

    Checks(Mirrors mirrors, Diagnostics diagnostics, Sources sources, ProcessingEnvironment environment) {
        this.mirrors = mirrors;
        this.sources = sources;
        this.findings = new Findings(mirrors, sources, environment);
        this.parts = new ActorParts(mirrors);
        this.all = list(diagnostics,
                !"ignore".equals(environment.getOptions().get(UnrepeatableCallScanner.OPTION)));
    }

    private List<Entry> list(Diagnostics diagnostics, boolean warnsOfClocks) {
        NeverNull neverNull = new NeverNull(mirrors, parts);
        HandlerScopedTypes scoped = new HandlerScopedTypes(mirrors);
        AsynchronousCalls later = new AsynchronousCalls(mirrors.elements(), mirrors.types());
        DroppedResults dropped = new DroppedResults(mirrors);
        RepeatedEffectCheck effects = new RepeatedEffectCheck(mirrors, parts, new LibraryCode(mirrors));
        return List.of(
                round("browser-placement", _ -> true, _ -> new BrowserPlacement(mirrors, diagnostics)),
                round("key-placement", _ -> true, _ -> new KeyPlacement(mirrors, diagnostics)),
                round("call-placement", _ -> true, _ -> new PlainReader(mirrors, diagnostics, sources)::checkPlacement),
                round("hidden-placement", _ -> true, _ -> new HiddenPlacement(mirrors, diagnostics, sources)),
                round("index-placement", _ -> true,
                        _ -> new IndexReader(mirrors, diagnostics, sources)::checkPlacement),
                round("unique", _ -> true, found -> new UniquePlacement(mirrors, diagnostics, found)),
                round("backfill", _ -> true, _ -> new BackfillCheck(mirrors, diagnostics)),
                round("request-placement", _ -> true, _ -> new RequestReader(mirrors, diagnostics)::checkPlacement),
                new OfClasses("publishes", Stage.ROUND, _ -> new PublishesCheck(mirrors, diagnostics, sources)),
                round("nullable-mark", parts::isPlainOrKeyed, found -> new NullableMarkCheck(mirrors, parts, found)),
                round("final-field", this::hasState, found -> new SharedFieldCheck(mirrors, sources, found)),
                round(UnsetStateCheck.NAME, this::hasState,
                        found -> new UnsetStateCheck(mirrors, sources, parts, found)),
                round("bean-annotation", this::hasHandlers, found -> new BeanAnnotationCheck(mirrors, found)),
                round("entity-annotation", this::hasHandlers,
                        found -> new EntityAnnotationCheck(mirrors, sources, found)),
                round("constraint", this::hasHandlers, found -> new ConstraintCheck(mirrors, found)),

                ofActorTypes("converter", found -> new ConverterCheck(mirrors, found)),
                ofActorTypes("override", found -> new OverrideCheck(mirrors, found)),
                new OfClasses("constraint", Stage.DECLARED, found -> new ValueConstraintCheck(mirrors, found)),
                new OfClasses("placement", Stage.DECLARED, found -> new PlacementCheck(mirrors, found)),

                new OfCode("dropped-result", (_, found) -> new DroppedResultScanner(trees(), dropped, found)),
                new OfCode("unrepeatable",
                        (_, found) -> warnsOfClocks ? new UnrepeatableCallScanner(trees(), scoped, later, found)
                                : _ -> {}),
                new OfCode("escape", (_, _) -> new EscapeScanner(trees(), scoped, later, this::error)),
                new OfCode("page-call", (_, _) -> new PageCallScanner(trees(), mirrors, this::error)),
                new OfCode("keyed-spawn", (_, _) -> new KeyedSpawnScanner(trees(), mirrors, this::error)),
                new OfCode("refusal", (_, _) -> new RefusalScanner(trees(), mirrors, this::error)),
                new OfCode("emit", (_, _) -> new EmitScanner(trees(), mirrors, this::error)),
                new OfCode("publishes", (_, _) -> new PublishScanner(trees(), mirrors, this::error)),
                new OfCode("null-test", (code, found) -> new NullTestCheck(mirrors, code, parts, neverNull, found)),
                new OfCode("null-value", (code, found) -> new NullValueCheck(mirrors, code, parts, neverNull, found)),
                new OfCode("final-field", (code, found) -> new FinalValueCheck(mirrors, code, parts, found)),
                new OfCode("copied-random", (code, found) -> new CopiedRandomCheck(mirrors, code, parts, found)),
                new OfCode(ActorParts.COLLECTION_CLASS,
                        (code, found) -> new CollectionClassCheck(mirrors, code, parts, found)),
                new OfCode("changed-parameter", (code, found) -> new ChangedParameterCheck(code, parts, found)),
                new OfCode("changed-parameter", (code, found) -> MigrationParameterCheck.ofAll(mirrors, code, found)),
                new OfCode("hidden-flow", (_, found) -> new HiddenFlowScanner(trees(), mirrors, parts, found)),
                new OfCode("shared-object", (code, found) -> new SharedObjectCheck(mirrors, code, parts, found)),
                new OfCode("reference", (code, found) -> new ReferenceCheck(mirrors, code, parts, found)),
                new OfCode("repeated-call",
                        (code, found) -> new RepeatedHandlerCheck(mirrors, code, parts, later, found, warnsOfClocks)),
                new OfCode("repeated-effect", (code, found) -> type -> effects.check(code, type, later, found)),
                new OfCode("call-lambda", (code, found) -> new CallLambdaCheck(mirrors, code, found)),

                new OfClasses("thread-value", Stage.ANALYZED, found -> new ThreadValueCheck(effects, found)));
    }

    private static Entry round(String name, Predicate<TypeElement> applies,
            Function<Findings, Check<TypeElement>> make) {
        return ofEach(name, Stage.ROUND, applies, make);
    }

    private Entry ofActorTypes(String name, Function<Findings, Check<TypeElement>> make) {
        return ofEach(name, Stage.DECLARED, type -> mirrors.has(type, Names.ACTOR_TYPE), make);
    }

    private static Entry ofEach(String name, Stage stage, Predicate<TypeElement> applies,
            Function<Findings, Check<TypeElement>> make) {
        return new OfClasses(name, stage,
                found -> types -> types.stream().filter(applies).forEach(make.apply(found)::check));
    }

    /** Whether a class is an actor type, or shows by its key that plain classes in other builds will extend it. */
    private boolean hasState(TypeElement type) {
        return mirrors.has(type, Names.ACTOR_TYPE) || parts.isPlainOrKeyed(type);
    }

    private boolean hasHandlers(TypeElement type) {
        return hasState(type) || mirrors.has(type, Names.ACTOR_TRAIT);
    }

    /** The handlers of a plain class that generated code must keep from a missing instance, with their refusals. */
    Map<ExecutableElement, String> refusalsOfMissing(TypeElement actor) {
        return new UnsetStateCheck(mirrors, sources, parts, findings.of(UnsetStateCheck.NAME)).refusalsOfMissing(actor);
    }

    WaiverFiles waivers() {
        return findings.files();
    }

    void run(Stage stage, List<TypeElement> types) {
        if (stage == Stage.ROUND) {
            types.stream().filter(parts::isPlainOrKeyed).forEach(parts::add);
            types.stream().filter(this::hasState).forEach(parts::addOfEitherStyle);
        }
        for (Entry entry : all) {
            if (entry instanceof OfClasses(String name, Stage when, var make) && when == stage) {
                make.apply(findings.of(name)).check(types);
            }
        }
    }

    /** Checks the code of a top-level class. */
    void run(TreePath type) {
        SourceIndex code = new SourceIndex(trees(), type);
        for (Entry entry : all) {
            if (entry instanceof OfCode(String name, var make)) {
                make.apply(code, findings.of(name)).check(type);
            }
        }
    }

    private Trees trees() {
        return Objects.requireNonNull(mirrors.trees());
    }

    /** Reports code that fails whenever it runs, at each place, and without a waiver. */
    private void error(TreePath where, String text) {
        trees().printMessage(Diagnostic.Kind.ERROR, text, where.getLeaf(), where.getCompilationUnit());
    }
}
