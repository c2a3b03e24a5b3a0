package io.kay.processor;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares what the compiler says with the comments of a source. A line that ends with {@code // ERROR one … other}
 * must get just one error, which has both parts, and likewise for {@code WARNING}. Any other line must get nothing.
 */
final class CommentedFindings {

    private static final String HEADER = "package p; import io.kay.*; import io.kay.annotation.*; import java.util.*;"
            + " import io.kay.hidden.Hidden; import io.kay.transaction.*; import io.kay.value.*; ";

    private CommentedFindings() {}

    static Compiler.Outcome assertAsCommented(Compiler compiler, String source) {
        Compiler.Outcome outcome = compiler.compile(Map.of("p/Source.java", HEADER + source));
        List<String> lines = source.lines().toList();
        assertSoftly(softly -> {
            softly.assertThat(outcome.all()).hasSize((int) lines.stream().filter(line -> line.contains("// ")).count());
            for (int i = 0; i < lines.size(); i++) {
                String[] comment = lines.get(i).replaceFirst(".*?(// |$)", "").split(" ", 2);
                String start = comment[0] + " " + (i + 1) + ": ";
                if (comment.length > 1) {
                    softly.assertThat(String.join("\n",
                            outcome.all().stream().filter(text -> text.startsWith(start)).toList()))
                            .as(lines.get(i))
                            .contains(comment[1].split(" … "));
                }
            }
        });
        return outcome;
    }

    /** The sources of annotations that have the same attributes. The processor knows other libraries only by names. */
    static Map<String, String> annotations(String attributes, String... names) {
        Map<String, String> files = new HashMap<>();
        for (String name : names) {
            int dot = name.lastIndexOf('.');
            files.put(name.replace('.', '/') + ".java", "package %s; public @interface %s { %s }"
                    .formatted(name.substring(0, dot), name.substring(dot + 1), attributes));
        }
        return files;
    }
}
