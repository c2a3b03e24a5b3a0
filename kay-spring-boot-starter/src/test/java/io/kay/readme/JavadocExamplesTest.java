package io.kay.readme;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import io.kay.fixtures.Checkout;
import io.kay.fixtures.Slow;

/** The examples in the Javadoc are fragments. A frame gives each its surroundings, and so lists the main types. */
@Slow
class JavadocExamplesTest {

    private static final Path FRAME = Path.of("src/test/resources/javadoc-examples.txt");
    /** {@code ${module type}} stands for the first example of a type, {@code ${module type 2}} for its second. */
    private static final Pattern GAP = Pattern.compile("\\$\\{([\\w/-]+) ([\\w.-]+)(?: (\\d))?}");
    private static final Pattern EXAMPLE =
            Pattern.compile("^ \\* (?:<pre>\\{@code|\\{@snippet :)\n(.*?)^ \\* }(?:</pre>|\n \\*\n \\* <p>)",
                    Pattern.MULTILINE | Pattern.DOTALL);

    @Test
    void eachMainTypeHasAnExampleThatCompiles(@TempDir Path folder) throws IOException {
        String source = GAP.matcher(Files.readString(FRAME)).replaceAll(gap -> Matcher.quoteReplacement(example(gap)));

        assertThat(source).doesNotContain("${");
        Documentation.compile(List.of(source), folder);
    }

    private static String example(MatchResult gap) {
        Path file = Checkout.source(Path.of("..", gap.group(1)), gap.group(2).replace('.', '/') + ".java");
        int number = gap.group(3) == null ? 1 : Integer.parseInt(gap.group(3));
        try {
            List<MatchResult> examples = EXAMPLE.matcher(Files.readString(file)).results().toList();
            assertThat(examples).as("examples of %s", gap.group(2)).hasSizeGreaterThanOrEqualTo(number);
            return examples.get(number - 1).group(1).replaceAll("(?m)^ \\* ?", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
