package io.kay.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A page in {@code docs/reference} with regions that the code gives. The text around them is written by hand.
 *
 * <pre>{@code
 * <!-- generated: NAME -->
 *
 * what the code gives
 *
 * <!-- end -->
 * }</pre>
 */
final class GeneratedPage {

    static final Path ROOT = Path.of("").toAbsolutePath().getParent();

    private static final String WRITE = "kay.reference.write";
    private static final String COMMAND = "./mvnw test -pl kay-spring-boot-starter -am -Dtest='*ReferenceTest'"
            + " -Dsurefire.failIfNoSpecifiedTests=false -D" + WRITE + "=true";
    private static final Pattern START = Pattern.compile("<!-- generated: (.+) -->\n");
    private static final String END = "<!-- end -->";

    private final Path file;

    /** A page by the name of its file, such as {@code routes.md}. */
    GeneratedPage(String name) {
        this.file = ROOT.resolve("docs/reference").resolve(name);
    }

    /** Fails unless the region holds this Markdown. With {@code -Dkay.reference.write=true}, writes it there. */
    void verify(String region, String markdown) {
        // Tests of one page may run at the same time, and each writes the whole file.
        synchronized (GeneratedPage.class) {
            String page = text();
            String start = "<!-- generated: " + region + " -->\n";
            assertThat(regions()).as("the marked regions of %s", file).containsOnlyOnce(region);
            int from = page.indexOf(start) + start.length();
            int to = page.indexOf(END, from);
            assertThat(to).as("the place of %s after %s in %s", END, start.strip(), file).isNotNegative();

            String generated = "\n" + markdown.strip() + "\n\n";
            if (Boolean.getBoolean(WRITE)) {
                write(page.substring(0, from) + generated + page.substring(to));
            } else {
                assertThat(page.substring(from, to).lines())
                        .as("The region '%s' of %s differs from what the code gives. Rewrite it with%n%s%n", region,
                                file, COMMAND)
                        .containsExactlyElementsOf(generated.lines().toList());
            }
        }
    }

    /** The names of the marked regions, in their order. */
    List<String> regions() {
        return START.matcher(text()).results().map(found -> found.group(1)).toList();
    }

    /** The whole page. */
    String text() {
        try {
            return Files.readString(file).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A Markdown table. Its cells are Markdown, too. */
    static String table(List<String> header, List<List<String>> rows) {
        StringBuilder table = new StringBuilder(row(header));
        table.append(row(header.stream().map(column -> "---").toList()));
        rows.forEach(cells -> table.append(row(cells)));
        return table.toString();
    }

    private static String row(List<String> cells) {
        StringBuilder row = new StringBuilder("|");
        cells.forEach(cell -> row.append(cell.isEmpty() ? "" : " " + cell.replace("|", "\\|")).append(" |"));
        return row.append('\n').toString();
    }

    private void write(String page) {
        try {
            Files.writeString(file, page);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
