package io.kay.processor;

import java.util.Set;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.annotation.processing.SupportedAnnotationTypes;
import javax.annotation.processing.SupportedOptions;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic.Kind;

import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.check.code.UnrepeatableCallScanner;
import io.kay.internal.processor.write.page.PageFiles;
import io.kay.internal.processor.write.page.PagePermissions;
import io.kay.internal.processor.write.page.PageProgramWriter;

/**
 * The annotation processor of kay, found by compilers as a service. It looks at all classes, because messages carry no
 * annotation, and claims none.
 *
 * <p>Each file that it writes has one originating element. Nevertheless Gradle is not told that the processor is
 * incremental. Gradle wraps the environment of incremental processors, and the checks of method bodies need javac's.
 * Code that is generated without those checks is marked, and the engine keeps no state for it.
 */
@SupportedAnnotationTypes("*")
@SupportedOptions({PageFiles.OPTION, PagePermissions.OPTION, PageProgramWriter.OPTION, UnrepeatableCallScanner.OPTION})
public final class KayProcessor extends AbstractProcessor {

    private static final int OLDEST = 25;

    private @Nullable Compilation compilation;

    /** For the compiler. */
    public KayProcessor() {}

    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latestSupported();
    }

    @Override
    public synchronized void init(ProcessingEnvironment environment) {
        super.init(environment);
        int version = version(environment.getSourceVersion());
        if (version >= OLDEST) {
            compilation = new Compilation(environment);
        } else {
            environment.getMessager()
                    .printMessage(Kind.ERROR, "kay needs Java " + OLDEST + ", but this is compiled for Java " + version
                            + "; set the property maven.compiler.release (or java.version) in Maven, or the"
                            + " toolchain in Gradle, to " + OLDEST + " or later");
        }
    }

    private static int version(SourceVersion source) {
        return Integer.parseInt(source.name().substring("RELEASE_".length()));
    }

    @Override
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
        if (compilation != null && round.processingOver()) {
            compilation.finish();
        } else if (compilation != null) {
            compilation.process(round);
        }
        return false;
    }
}
