package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Compiles a source whose comments say what the compiler is to report. */
final class MarkedLines {

    private static final String ADVICE = "advice: ";

    private MarkedLines() {}

    /**
     * A line with a comment must get one error that has the comment's parts in their order, and any other line nothing.
     * A comment that begins with {@code advice:} expects a warning instead.
     */
    static void assertFindings(Path directory, String source, Path... libraries) throws IOException {
        Path own = Files.createTempDirectory(directory, "build");
        String output = Compiler.JAVAC.compile(own.resolve("out"), List.of(libraries),
                "import org.jspecify.annotations.Nullable; " + source);
        String file = source.replaceFirst("(?s).*?class (\\w+).*", "$1.java");
        List<String> lines = Files.readAllLines(own.resolve("out-sources/app/" + file));
        assertThat(output.lines().filter(line -> line.matches(".*(error:|xception (has|in)).*")))
                .allMatch(line -> line.contains(file + ":"));
        assertSoftly(softly -> {
            for (int i = 0; i < lines.size(); i++) {
                String mark = file + ":" + (i + 1) + ": ";
                List<String> found = output.lines().filter(line -> line.contains(mark)).toList();
                String[] parts = lines.get(i).split("// ");
                softly.assertThat(found).as(lines.get(i)).hasSize(parts.length - 1);
                if (parts.length > 1) {
                    found.forEach(finding -> softly.assertThat(finding)
                            .contains(mark + (parts[1].startsWith(ADVICE) ? "warning" : "error"))
                            .containsSubsequence(parts[1].replace(ADVICE, "").split(" … ")));
                }
            }
        });
    }
}
