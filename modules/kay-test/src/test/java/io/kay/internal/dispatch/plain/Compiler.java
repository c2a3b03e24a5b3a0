package io.kay.internal.dispatch.plain;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.eclipse.jdt.core.compiler.batch.BatchCompiler;

/** Compiles sources with kay-processor, as a build does. */
enum Compiler {
    JAVAC, ECLIPSE;

    private static final String IMPORTS = """
            package app;
            import io.kay.*; import io.kay.annotation.*; import java.math.*; import java.time.*; import java.util.*;
            import java.util.function.*; import java.util.stream.*;
            """;

    /** Returns what the compiler prints. The source's package is {@code app} by default; its first class
     * names its file. */
    String compile(Path out, List<Path> libraries, String source, String... options) throws IOException {
        Path sources = Files.createDirectories(out.resolveSibling(out.getFileName() + "-sources"));
        Path file = Files.createDirectories(sources.resolve("app"))
                .resolve(source.replaceFirst("(?s).*?(?:class|interface) (\\w+).*", "$1.java"));
        // Lombok would be found as a service, so it takes part only where the options name it.
        boolean withLombok = String.join(" ", options).contains("lombok");
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> withLombok || !entry.contains("projectlombok"))
                .collect(Collectors.joining(File.pathSeparator));
        List<String> arguments = new ArrayList<>(List.of(options));
        arguments.addAll(this == JAVAC ? List.of("-Xlint:all,-processing,-path") : List.of("-25", "-nowarn"));
        arguments.addAll(List.of("-d", Files.createDirectories(out).toString(), "-s", sources.toString(),
                "-processorpath", classPath, "-cp",
                libraries.stream().map(library -> library + File.pathSeparator).collect(Collectors.joining())
                        + classPath,
                Files.writeString(file, source.startsWith("package ") ? source : IMPORTS + source).toString()));
        StringWriter printed = new StringWriter();
        try (PrintWriter writer = new PrintWriter(printed)) {
            if (this == JAVAC) {
                ToolProvider.findFirst("javac").orElseThrow().run(writer, writer, arguments.toArray(String[]::new));
            } else {
                BatchCompiler.compile(arguments.toArray(String[]::new), writer, writer, null);
            }
        }
        return printed.toString();
    }

    static Class<?> load(String name, Path... classes) throws IOException, ClassNotFoundException {
        URL[] places = new URL[classes.length];
        for (int i = 0; i < places.length; i++) {
            places[i] = classes[i].toUri().toURL();
        }
        return new URLClassLoader(places, Compiler.class.getClassLoader()).loadClass("app." + name);
    }
}
