package io.kay.processor;

import javax.lang.model.element.TypeElement;

import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;

/** Runs the checks for code that does something else in a plain actor class than in an ordinary object. */
final class PlainChecks {

    private final Mirrors mirrors;
    private final Sources sources;
    private final Findings findings;
    private final ActorParts parts;
    private final NeverNull neverNull;
    private final RepeatedEffectCheck repeatedEffects;

    PlainChecks(Mirrors mirrors, Sources sources, Findings findings) {
        this.mirrors = mirrors;
        this.sources = sources;
        this.findings = findings;
        this.parts = new ActorParts(mirrors);
        this.neverNull = new NeverNull(mirrors, parts);
        this.repeatedEffects = new RepeatedEffectCheck(mirrors, parts, new LibraryCode(mirrors), findings);
    }

    /** Whether a class is a plain one, or shows by its key that plain classes in other builds will extend it. */
    boolean appliesTo(TypeElement type) {
        return parts.isPlainOrKeyed(type);
    }

    /** Checks what every compiler shows of a plain class. */
    void checkDeclarations(TypeElement actor) {
        parts.add(actor);
        new NullableMarkCheck(mirrors, parts, findings).check(actor);
    }

    /** Checks the fields of an actor type in either style, or of a base class. */
    void checkFields(TypeElement type) {
        if (mirrors.has(type, Names.ACTOR_TYPE) || appliesTo(type)) {
            parts.addOfEitherStyle(type);
            new SharedFieldCheck(mirrors, sources, findings).check(type);
            new UnsetStateCheck(mirrors, sources, parts, findings).check(type);
        }
    }

    /** Checks the code of any top-level class, since a controller too can test the result of a getter for null. */
    void checkCode(Trees trees, TreePath type, AsynchronousCalls asynchronous, boolean warnsOfUnrepeatable) {
        SourceIndex source = new SourceIndex(trees, type);
        new NullTestCheck(mirrors, source, parts, neverNull, findings).check(type);
        new NullValueCheck(mirrors, source, parts, neverNull, findings).check();
        new FinalValueCheck(mirrors, source, parts, findings).check();
        new CopiedRandomCheck(mirrors, source, parts, findings).check(type);
        new CollectionClassCheck(mirrors, source, parts, findings).check();
        new ChangedParameterCheck(source, parts, findings).check();
        MigrationParameterCheck.check(mirrors, source, type, findings);
        new HiddenFlowScanner(trees, mirrors, parts, findings).scan(type, null);
        new SharedObjectCheck(mirrors, source, parts, findings).check(type);
        new ReferenceCheck(mirrors, source, parts, findings).check(type);
        new RepeatedHandlerCheck(mirrors, source, parts, asynchronous, findings, warnsOfUnrepeatable).check(type);
        repeatedEffects.check(source, type, asynchronous);
        new CallLambdaCheck(mirrors, source, findings).check(type);
    }
}
