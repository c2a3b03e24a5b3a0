package io.kay.processor;

import java.util.Objects;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic;

import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.Trees;

/**
 * Checks the bodies of methods after the compiler has attributed them, when all processors are done. Only javac lets a
 * processor do so.
 */
final class MethodBodyCheck implements TaskListener {

    private final Trees trees;
    private final HandlerScopedTypes scopedTypes;
    private final AsynchronousCalls asynchronousCalls;
    private final DroppedResults dropped;
    private final Mirrors mirrors;
    private final boolean warnsOfUnrepeatable;
    private final PlainChecks plainChecks;
    private final Findings findings;
    private final Sources sources;

    private MethodBodyCheck(ProcessingEnvironment environment, Compilation compilation) {
        this.warnsOfUnrepeatable = !"ignore".equals(environment.getOptions().get(UnrepeatableCallScanner.OPTION));
        this.trees = Objects.requireNonNull(Javac.trees(environment));
        this.mirrors = new Mirrors(environment);
        this.dropped = new DroppedResults(mirrors);
        this.scopedTypes = new HandlerScopedTypes(mirrors);
        this.asynchronousCalls = new AsynchronousCalls(environment.getElementUtils(), environment.getTypeUtils());
        this.plainChecks = compilation.plainChecks();
        this.findings = compilation.findings();
        this.sources = compilation.sources();
    }

    /** Begins to listen to javac. */
    static void install(ProcessingEnvironment environment, Compilation compilation) {
        Javac.task(environment).addTaskListener(new MethodBodyCheck(environment, compilation));
    }

    @Override
    public void finished(TaskEvent event) {
        if (event.getKind() == TaskEvent.Kind.COMPILATION) {
            findings.files().write();
        }
        TypeElement type = event.getTypeElement();
        if (event.getKind() != TaskEvent.Kind.ANALYZE || type == null || Names.isGenerated(type)) {
            return;
        }
        TreePath path = trees.getPath(type);
        if (path != null && !EngineClasses.isRuntime(type, mirrors.elements(), sources)) {
            new DroppedResultScanner(trees, dropped, findings).scan(path, null);
            if (warnsOfUnrepeatable) {
                new UnrepeatableCallScanner(trees, scopedTypes, asynchronousCalls).check(path, this::warn);
            }
            new EscapeScanner(trees, scopedTypes, asynchronousCalls, this::refuse).scan(path, null);
            new PageCallScanner(trees, mirrors, this::refuse).scan(path, null);
            new KeyedSpawnScanner(trees, mirrors, this::refuse).scan(path, null);
            new RefusalScanner(trees, mirrors, this::refuse).scan(path, null);
            new EmitScanner(trees, mirrors, this::refuse).scan(path, null);
            new PublishScanner(trees, mirrors, this::refuse).scan(path, null);
            plainChecks.checkCode(trees, path, asynchronousCalls, warnsOfUnrepeatable);
        }
    }

    private void warn(TreePath where, String text) {
        trees.printMessage(Diagnostic.Kind.WARNING, text, where.getLeaf(), where.getCompilationUnit());
    }

    private void refuse(TreePath where, String text) {
        trees.printMessage(Diagnostic.Kind.ERROR, text, where.getLeaf(), where.getCompilationUnit());
    }
}
