package io.kay.processor;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import javax.lang.model.element.TypeElement;

import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.source.EngineClasses;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;

/**
 * Has the code of each class checked after the compiler has attributed it, when all processors are done. Only javac
 * lets a processor do so.
 */
final class AnalysisListener implements TaskListener {

    private final Mirrors mirrors;
    private final Sources sources;
    private final Checks checks;
    /** The user's top-level classes that javac has yet to attribute; null until it has done the first. */
    private @Nullable Set<TypeElement> remaining;
    private boolean ended;

    AnalysisListener(Mirrors mirrors, Sources sources, Checks checks) {
        this.mirrors = mirrors;
        this.sources = sources;
        this.checks = checks;
    }

    @Override
    public void finished(TaskEvent event) {
        TypeElement type = event.getTypeElement();
        if (event.getKind() == TaskEvent.Kind.COMPILATION) {
            end();
            checks.waivers().write();
        } else if (event.getKind() == TaskEvent.Kind.ANALYZE && type != null && !Names.isGenerated(type)) {
            TreePath path = Objects.requireNonNull(mirrors.trees()).getPath(type);
            if (path != null && !EngineClasses.isRuntime(type, mirrors.elements(), sources)) {
                checks.run(path);
            }
            count(type);
        }
    }

    /** Ends with the last class, because javac counts its errors before it announces the end of the compilation. */
    private void count(TypeElement type) {
        if (remaining == null) {
            remaining = new HashSet<>(sources.topLevel(mirrors));
        }
        if (remaining.remove(type) && remaining.isEmpty()) {
            end();
        }
    }

    private void end() {
        if (!ended) {
            ended = true;
            checks.run(Checks.Stage.ANALYZED, List.of());
        }
    }
}
