package io.kay.internal.processor.check;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import javax.annotation.processing.Filer;
import javax.annotation.processing.Messager;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.tools.Diagnostic;
import javax.tools.StandardLocation;

import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/**
 * Carries the waivers of a class to the builds that have only its class file, which lacks {@code @SuppressWarnings}.
 *
 * <p>A file lies beside its class, because javac finds nothing in the {@code META-INF} of a jar. It is replaced whenever
 * the class is compiled. Each line names a field, a method or a parameter, and behind a blank the
 * check, unless all are waived. A class without any line gets no file. The Spring integration reads these files too.
 */
public final class WaiverFiles {

    private static final String SUFFIX = ".kay-waivers";
    /** The line of a class whose code has passed the checks of an actor's superclass. */
    private static final String JUDGED = "*judged";

    private final Mirrors mirrors;
    private final Filer filer;
    private final Messager messager;
    /** The lines of each class of this compilation, by the name of its file. */
    private final Map<String, Set<String>> compiled = new LinkedHashMap<>();

    WaiverFiles(Mirrors mirrors, ProcessingEnvironment environment) {
        this.mirrors = mirrors;
        this.filer = environment.getFiler();
        this.messager = environment.getMessager();
    }

    /** Notes the waivers of a class of this compilation. */
    public void compiles(TypeElement type) {
        if (Names.isOfPlain(type)) {
            return;
        }
        Set<String> lines = lines(type);
        for (Element member : type.getEnclosedElements()) {
            if (!(member instanceof TypeElement)) {
                note(member, lines);
            }
            if (member instanceof ExecutableElement method) {
                method.getParameters().forEach(parameter -> note(parameter, lines));
            }
        }
    }

    private void note(Element member, Set<String> lines) {
        Waivers.words(member).forEach(word -> lines.add(line(member) + (word.equals(Waivers.ALL) ? "" : " " + word)));
    }

    /** Spares later builds from guessing by the types of its fields what the code of this class has shown. */
    public void judged(TypeElement type) {
        lines(type).add(JUDGED);
    }

    public boolean wasJudged(TypeElement type) {
        return read(file(type)).contains(JUDGED);
    }

    /** Whether a member without source had a waiver. */
    boolean waives(Element member, String check) {
        List<String> lines = read(file(Waivers.classOf(member)));
        return Waivers.withEnclosing(member)
                .takeWhile(each -> !(each instanceof TypeElement))
                .map(this::line)
                .anyMatch(line -> lines.contains(line) || lines.contains(line + " " + Waivers.word(check)));
    }

    /** Writes the files after the last check. An outdated one is emptied, because not every compiler can delete it. */
    public void write() {
        compiled.forEach((file, lines) -> {
            if (!lines.isEmpty() || mirrors.compiled().readOutput(file).isPresent()) {
                try (OutputStream out =
                        filer.createResource(StandardLocation.CLASS_OUTPUT, "", file).openOutputStream()) {
                    out.write(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
                } catch (IOException e) {
                    messager.printMessage(Diagnostic.Kind.NOTE, file + " cannot be written (" + e.getMessage()
                            + "), so other builds will not know the waivers of this class");
                }
            }
        });
    }

    private List<String> read(String file) {
        return mirrors.compiled()
                .readOutput(file)
                .or(() -> mirrors.compiled().read(file))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8).lines().toList())
                .orElse(List.of());
    }

    /** A parameter goes by its position, as a class file may lack its name. */
    private String line(Element member) {
        if (member instanceof ExecutableElement method) {
            return method.getSimpleName() + method.getParameters()
                    .stream()
                    .map(parameter -> mirrors.display(mirrors.types().erasure(parameter.asType())))
                    .collect(Collectors.joining(",", "(", ")"));
        }
        return member.getEnclosingElement() instanceof ExecutableElement method
                ? line(method) + method.getParameters().indexOf(member)
                : member.getSimpleName().toString();
    }

    private Set<String> lines(TypeElement type) {
        return compiled.computeIfAbsent(file(type), _ -> new LinkedHashSet<>());
    }

    private String file(TypeElement type) {
        return mirrors.elements().getBinaryName(type).toString().replace('.', '/') + SUFFIX;
    }
}
