package io.kay.processor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Compares the messages of a compilation with the comments in its sources. */
final class MarkedLines {

    private MarkedLines() {}

    /**
     * Each line with a finding ends with a comment that has a part of the text, as in {@code // uses the result}. It is
     * an error, unless the comment begins with {@code advice:}. Nothing else may be reported.
     */
    static void assertFindings(Compiler compiler, Map<String, String> sources) {
        List<String> found = new ArrayList<>(compiler.compile(sources)
                .diagnostics()
                .stream()
                .map(each -> "%s %s:%d %s".formatted(each.getKind(),
                        each.getSource() == null ? "" : each.getSource().getName(), each.getLineNumber(),
                        each.getMessage(Locale.ROOT)))
                .toList());
        sources.forEach((file, source) -> {
            List<String> lines = source.lines().toList();
            for (int i = 0; i < lines.size(); i++) {
                String[] parts = lines.get(i).split(" // ", -1);
                if (parts.length > 1) {
                    String text = parts[1].replaceFirst("^advice: ", "");
                    String start = (text.equals(parts[1]) ? "ERROR /" : "WARNING /") + file + ":" + (i + 1) + " ";
                    assertThat(found.removeIf(each -> each.startsWith(start) && each.contains(text)))
                            .as("%s among %s", lines.get(i), String.join("\n", found))
                            .isTrue();
                }
            }
        });
        assertThat(found).isEmpty();
    }
}
