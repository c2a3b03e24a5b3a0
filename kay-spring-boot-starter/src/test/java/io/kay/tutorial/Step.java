package io.kay.tutorial;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One thing that a page asks its reader to do. */
sealed interface Step {

    /** A code block, or a link to the reader's own server. */
    Pattern BLOCK_OR_LINK =
            Pattern.compile("^```(\\w+)[^\\n]*\\n(.*?)^```$|<(http://localhost:[^>]+)>",
                    Pattern.MULTILINE | Pattern.DOTALL);
    Pattern LEAD_IN = Pattern.compile("(Save|Replace|Add)\\b[^.`]*`([^`]+)`:\\s*\\z");

    /** Writes a whole file. */
    record Save(String file, String content) implements Step {}

    /** Adds dependencies to a pom. */
    record Add(String file, String content) implements Step {

        String to(String before) {
            int end = before.lastIndexOf("</dependencies>");
            return before.substring(0, end) + content + before.substring(end);
        }
    }

    /** Types a command. In what it is said to print, an ellipsis stands for any text, and alone for any lines. */
    record Run(String command, String printed) implements Step {

        Pattern output() {
            return Pattern.compile(printed.lines()
                    .map(line -> line.equals("…")
                            ? "(?s:.*\\n)?"
                            : Stream.of(line.split("…", -1))
                                    .map(Pattern::quote)
                                    .collect(Collectors.joining(".*", "", "\\n")))
                    .collect(Collectors.joining()));
        }
    }

    /** Opens an address in the browser. */
    record Visit(String address) implements Step {}

    /** The steps of a text in Markdown. No code block is passed over: one that is no step is an error. */
    static List<Step> allOf(String page) {
        List<Step> steps = new ArrayList<>();
        Matcher found = BLOCK_OR_LINK.matcher(page);
        while (found.find()) {
            if (found.group(3) != null) {
                steps.add(new Visit(found.group(3)));
                continue;
            }
            String block = found.group(2);
            switch (found.group(1)) {
                case "sh" -> steps.add(new Run(block, ""));
                case "console" -> Pattern.compile("^\\$ ", Pattern.MULTILINE)
                        .splitAsStream(block)
                        .skip(1)
                        .map(entry -> entry.split("\n", 2))
                        .forEach(entry -> steps.add(new Run(entry[0], entry[1])));
                default -> steps.add(file(page.substring(0, found.start()), block));
            }
        }
        return steps;
    }

    private static Step file(String textBefore, String block) {
        Matcher leadIn = LEAD_IN.matcher(textBefore);
        if (!leadIn.find()) {
            throw new IllegalArgumentException("No sentence such as \"Save `file`:\" comes before\n" + block);
        }
        return leadIn.group(1).equals("Add") ? new Add(leadIn.group(2), block) : new Save(leadIn.group(2), block);
    }
}
