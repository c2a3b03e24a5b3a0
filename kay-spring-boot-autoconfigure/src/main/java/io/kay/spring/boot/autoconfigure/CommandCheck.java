package io.kay.spring.boot.autoconfigure;

import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Ends a start whose command is incomplete, empty or misspelled. Spring would ignore such a command, and the ordinary
 * start that follows would take the state from the running service.
 *
 * <p>The service shares its files with its jobs. So a file may leave a command empty, as {@code ${EXPORT_TO:}} does,
 * and may say where the tables go. No refusal quotes a value, as that may be a password.
 */
final class CommandCheck {

    private enum Place { ARGUMENT, SYSTEM_PROPERTY, VARIABLE, FILE }

    /** @param source the properties in which Spring has it, or null if Spring has not taken it for a property */
    private record Given(Place place, String name, String value, @Nullable PropertySource<?> source) {}

    private static final String ARGUMENTS = CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME;
    private static final Pattern PUNCTUATION = Pattern.compile("^-D|[^A-Za-z0-9/]");
    /** An argument such as {@code kay-export} is rather the name of a file. */
    private static final Pattern PLAIN_WORD = Pattern.compile("[a-z][\\w-]*");
    private static final Pattern MISSPELLED_PREFIX = Pattern.compile("springkay|k[aeiy]{1,2}|aky");

    private final ConfigurableEnvironment environment;

    CommandCheck(ConfigurableEnvironment environment) {
        this.environment = environment;
    }

    void check(String... arguments) {
        // A main method may fail to pass its arguments on to Spring.
        Stream<String> typed = arguments.length > 0 ? Stream.of(arguments)
                : Stream.of(System.getProperty("sun.java.command", "").split(" ", -1))
                        .filter(word -> word.startsWith("--kay."));
        Stream.concat(typed.map(this::argument), environment.getPropertySources().stream().flatMap(this::properties))
                .forEach(given -> meant(given.place(), given.name()).ifPresent(setting -> check(given, setting)));
    }

    private void check(Given given, CommandSetting setting) {
        String value = environment.resolvePlaceholders(given.value());
        boolean lacksSchema = setting.needsSchema() && !CommandSetting.SCHEMA.isOn(environment);
        if ((lacksSchema && isKeptForJobs(given, setting)) || (given.place() == Place.FILE && value.isBlank())) {
            return;
        }
        if (!isUnderstood(given, setting)) {
            boolean inEffect =
                    setting.isOn(environment) && (value.isBlank() || value.equals(setting.value(environment)));
            if (!inEffect && !value.equalsIgnoreCase("false") && !belongsToOthers(given)) {
                reportMisspelling(given, setting);
            }
        } else if (lacksSchema) {
            throw refusal(given, "is set, but " + KayTablesProperties.SCHEMA + " is not",
                    "To write the tables, add " + CommandSetting.SCHEMA.example() + ". For an ordinary start, remove "
                            + given.name() + ", or move it into application.yml.");
        } else if (value.isBlank() && setting != CommandSetting.PASSWORD && !setting.isOn(environment)) {
            throw refusal(given, "has no value", "Write " + setting.example() + ", or remove " + given.name() + ".");
        }
    }

    /** A name without any prefix, such as {@code --dry-run}, may be the application's own option, which must keep working. */
    private static void reportMisspelling(Given given, CommandSetting setting) {
        if (!setting.isSpelled(letters(given.name()))) {
            throw refusal(given, "does not set " + setting.property, wayToSpell(given, setting));
        }
        LogFactory.getLog(CommandCheck.class)
                .warn(given.name() + " does not set " + setting.property + ", so kay ignores it. "
                        + wayToSpell(given, setting));
    }

    private Given argument(String argument) {
        String[] parts = argument.strip().split("[=:\\s]", 2);
        return new Given(Place.ARGUMENT, parts[0], parts.length > 1 ? parts[1] : "",
                argument.startsWith("--") ? environment.getPropertySources().get(ARGUMENTS) : null);
    }

    private Stream<Given> properties(PropertySource<?> source) {
        Place place = place(source);
        if (place == Place.ARGUMENT || !(source instanceof EnumerablePropertySource<?> listed)) {
            return Stream.empty();
        }
        // Other values stay unread, as a source may have to fetch or decrypt them.
        return Stream.of(listed.getPropertyNames())
                .filter(name -> meant(place, name).isPresent())
                .map(name -> new Given(place, name, Objects.toString(source.getProperty(name), ""), source));
    }

    private static Place place(PropertySource<?> source) {
        return switch (source.getName()) {
            case ARGUMENTS -> Place.ARGUMENT;
            case StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME -> Place.SYSTEM_PROPERTY;
            case StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME -> Place.VARIABLE;
            default -> Place.FILE;
        };
    }

    /** A name without kay's prefix may well be another program's, so it counts only if the rest is exact. */
    private static Optional<CommandSetting> meant(Place place, String name) {
        if (place == Place.ARGUMENT && PLAIN_WORD.matcher(name).matches()) {
            return Optional.empty();
        }
        String letters = letters(name);
        Stream<CommandSetting> settings = Stream.of(CommandSetting.values());
        if (letters.startsWith("kay")) {
            return settings.filter(setting -> setting.resembles(letters.substring("kay".length())))
                    .findFirst()
                    .or(() -> Optional.of(CommandSetting.SCHEMA)
                            .filter(_ -> place != Place.FILE && name.matches("-*kay\\.tables?\\..*")));
        }
        Matcher prefix = MISSPELLED_PREFIX.matcher(letters);
        if (place != Place.FILE && prefix.lookingAt()) {
            return settings.filter(setting -> setting.isSpelled(letters.substring(prefix.end()))).findFirst();
        }
        boolean isOption = place == Place.SYSTEM_PROPERTY || (place == Place.ARGUMENT && name.startsWith("-"));
        return settings.filter(setting -> isOption && setting.isSpelled(letters)).findFirst();
    }

    private static String letters(String name) {
        return PUNCTUATION.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /** Asks Spring, which accepts several spellings, such as {@code kay.readonly} and {@code KAY_READ_ONLY}. */
    private static boolean isUnderstood(Given given, CommandSetting setting) {
        ConfigurationPropertySource source =
                given.source() == null ? null : ConfigurationPropertySource.from(given.source());
        return source != null && letters(given.name()).equals(letters(setting.property))
                && source.getConfigurationProperty(ConfigurationPropertyName.of(setting.property)) != null;
    }

    /** A service and its jobs often get their logins from the same secret. */
    private boolean isKeptForJobs(Given given, CommandSetting setting) {
        return given.place() == Place.FILE
                || (given.place() == Place.VARIABLE && (setting != CommandSetting.URL || belongsToOthers(given)));
    }

    /** Whether the application's files use the name in a placeholder, or declare it as an option of their own. */
    private boolean belongsToOthers(Given given) {
        String name = given.name().replaceFirst("^-+", "");
        if (given.place() != Place.VARIABLE && letters(name).startsWith("kay")) {
            return false;
        }
        return fillsAPlaceholder(name)
                || environment.getPropertySources()
                        .stream()
                        .anyMatch(source -> source instanceof EnumerablePropertySource && place(source) == Place.FILE
                                && source.containsProperty(name));
    }

    private boolean fillsAPlaceholder(String name) {
        Pattern placeholder = Pattern.compile("\\$\\{" + Pattern.quote(name) + "[:}]");
        return environment.getPropertySources()
                .stream()
                .anyMatch(source -> source instanceof EnumerablePropertySource<?> values
                        && Stream.of(values.getPropertyNames())
                                .anyMatch(key -> values.getProperty(key) instanceof CharSequence text
                                        && placeholder.matcher(text).find()));
    }

    private static String wayToSpell(Given given, CommandSetting setting) {
        if (given.name().equals("--" + setting.property) && given.source() == null) {
            return "Let the main method pass its arguments to Spring, or write -D" + setting.example().substring(2)
                    + " before -jar.";
        }
        return "Write " + setting.example() + ", or remove " + given.name() + "."
                + (letters(given.name()).startsWith("kay") ? ""
                        : " If it is the application's own option, give it a default in application.yml.");
    }

    private static RuntimeException refusal(Given given, String problem, String wayOut) {
        String kind = switch (given.place()) {
            case ARGUMENT -> "argument";
            case SYSTEM_PROPERTY -> "system property";
            case VARIABLE -> "environment variable";
            case FILE -> "property";
        };
        return new FailureAnalyzedException(
                "The " + kind + " " + given.name() + " " + problem + ". Nothing was started or changed.", wayOut);
    }
}
