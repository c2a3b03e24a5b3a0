package io.kay.spring.boot.autoconfigure;

import java.util.regex.Pattern;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The settings of the commands that an operator runs, and the names by which one may miss them. */
enum CommandSetting {

    READ_ONLY(StartOnCopy.READ_ONLY, "true", "readonly"),
    DRY_RUN("kay.snapshot.dry-run", "true", "dryrun"),
    EXPORT("kay.store.export-to", "DIRECTORY", "export"),
    IMPORT("kay.store.import-from", "DIRECTORY", "import"),
    SCHEMA(KayTablesProperties.SCHEMA, "SCHEMA", "tables?(name|enabled|schemaname)?"),
    URL("kay.tables.url", "URL", "tables(jdbc|datasource)url"),
    USERNAME("kay.tables.username", "USER", "tablesuser"),
    PASSWORD("kay.tables.password", "PASSWORD", "tablespass");

    /** Two swapped letters count as two edits. */
    private static final int MAX_EDITS = 2;
    private static final Pattern GROUP = Pattern.compile("^(store|storage|snapshots?)");
    private static final Pattern SUFFIX = Pattern.compile("(enabled|mode)$");

    final String property;
    private final String sampleValue;
    private final String letters;
    private final Pattern otherWords;

    CommandSetting(String property, String sampleValue, String otherWords) {
        this.property = property;
        this.sampleValue = sampleValue;
        this.letters = property.substring("kay.".length()).replaceAll("[.-]", "");
        this.otherWords = Pattern.compile(otherWords);
    }

    /** Whether these lower-case letters are the name after {@code kay}, with or without its group. */
    boolean isSpelled(String name) {
        return name.equals(letters) || name.equals(withoutGroup(letters));
    }

    /** As {@link #isSpelled}, but also with a typing error, the wrong group or a similar word. */
    boolean resembles(String name) {
        String words = withoutGroup(name);
        return NameLikeness.distance(name, letters) <= MAX_EDITS
                || NameLikeness.distance(words, withoutGroup(letters)) <= MAX_EDITS
                || isSpelled(SUFFIX.matcher(words).replaceFirst("")) || otherWords.matcher(words).matches();
    }

    private static String withoutGroup(String name) {
        return GROUP.matcher(name).replaceFirst("");
    }

    /** Whether it only says where the tables go, and is no command by itself. */
    boolean needsSchema() {
        return this == URL || this == USERNAME || this == PASSWORD;
    }

    /** Returns the value in effect, or an empty text. */
    String value(Environment environment) {
        return Binder.get(environment).bind(property, String.class).orElseGet(() -> "");
    }

    boolean isOn(Environment environment) {
        return (this == READ_ONLY || this == DRY_RUN)
                ? Binder.get(environment).bind(property, Boolean.class).orElseGet(() -> false)
                : !value(environment).isBlank();
    }

    String example() {
        return "--" + property + "=" + sampleValue;
    }
}
