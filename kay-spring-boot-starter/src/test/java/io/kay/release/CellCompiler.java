package io.kay.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles many cells in one run of javac, and tells what it has said of each. */
final class CellCompiler {

    private final Path folder;
    private final Map<String, List<String>> errors = new HashMap<>();
    private final Map<String, List<String>> warnings = new HashMap<>();
    private Path output;

    CellCompiler(Path folder) {
        this.folder = folder;
        this.output = folder;
    }

    /** Runs the processor until each cell has an error or none has. One cell's error hides the later checks of all. */
    void process(Collection<AnnotationCell> cells) throws IOException {
        List<AnnotationCell> left = new ArrayList<>(cells);
        while (!left.isEmpty() && !compile(left, "-proc:only")) {
            assertThat(left.removeIf(cell -> !errors(cell).isEmpty())).as("errors outside the cells: %s", errors)
                    .isTrue();
        }
    }

    /** Returns whether there was no error. */
    boolean compile(Collection<AnnotationCell> cells, String mode) throws IOException {
        output = Files.createTempDirectory(folder, "classes");
        warnings.clear();
        List<Path> files = new ArrayList<>(List.of(write("shared", "Code", AnnotationCell.SHARED)));
        for (AnnotationCell cell : cells) {
            files.add(write(cell.packageName(), "Thing", cell.source()));
        }
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> said = new DiagnosticCollector<>();
        try (StandardJavaFileManager manager = javac.getStandardFileManager(null, null, null)) {
            boolean success = javac.getTask(null, manager, said,
                    List.of(mode, "-parameters", "-Xmaxerrs", "9999", "-Xmaxwarns", "9999", "-d", output.toString(),
                            "-processor", "io.kay.processor.KayProcessor"),
                    null, manager.getJavaFileObjectsFromPaths(files)).call();
            said.getDiagnostics().forEach(this::note);
            return success;
        }
    }

    private void note(Diagnostic<? extends JavaFileObject> said) {
        String cell = said.getSource() == null ? said.getMessage(Locale.ROOT).replaceFirst("(?s).*?_(\\w+).*", "$1")
                : Path.of(said.getSource().toUri()).resolveSibling("").getFileName().toString();
        if (said.getKind() != Diagnostic.Kind.NOTE) {
            (said.getKind() == Diagnostic.Kind.ERROR ? errors : warnings).computeIfAbsent(cell, _ -> new ArrayList<>())
                    .add(said.getMessage(Locale.ROOT));
        }
    }

    private Path write(String packageName, String name, String source) throws IOException {
        return Files.writeString(Files.createDirectories(folder.resolve(packageName)).resolve(name + ".java"), source);
    }

    List<String> errors(AnnotationCell cell) {
        return errors.getOrDefault(cell.packageName(), List.of());
    }

    List<String> warnings(AnnotationCell cell) {
        return warnings.getOrDefault(cell.packageName(), List.of());
    }

    /** Where the last run has put its classes. */
    Path output() {
        return output;
    }

    /** The code that the last run has generated, without the cell's name and without what only repeats annotations. */
    String generated(AnnotationCell cell) throws IOException {
        Path own = Files.createDirectories(output.resolve(cell.packageName()));
        StringBuilder code = new StringBuilder();
        try (Stream<Path> files = Files.list(own)) {
            for (Path file : files.filter(each -> each.toString().endsWith(".java")).sorted().toList()) {
                code.append(Files.readString(file));
            }
        }
        return code.toString()
                .replace(cell.packageName(), "")
                .replaceAll("(?ms)@CompiledAgainst.*?^ *(?=(public |static |final )*class)", "")
                .replaceAll("@io\\.kay\\.[\\w.]+(\\([^)]*\\))?|(?m)^import .*|\\s", "")
                .replaceAll("-?\\d{10,}L", ""); // the hash by which pages know a message covers its package
    }
}
