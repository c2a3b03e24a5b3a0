package io.kay.spring.boot.autoconfigure;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.unit.DataSize;

/**
 * Finds values that Spring binds, but hardly as their author meant. They keep their meaning: an application may already
 * have its state in a directory named {@code ~}.
 */
final class DoubtfulValues {

    private static final Pattern BARE_NUMBER = Pattern.compile("\\+?0*[1-9]\\d*");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]*)}");
    /** As a shell, Kubernetes and Windows write them. */
    private static final Pattern FOREIGN_VARIABLE =
            Pattern.compile("\\$([A-Z_][A-Z_0-9]*)|\\$\\((\\w+)\\)|%([A-Za-z_]\\w*)%");
    /** Files of properties or of environment variables keep these. */
    private static final Pattern WRAPPING = Pattern.compile("^[\\s\"']+|[\\s\"']*(\\s#.*)?$");

    private DoubtfulValues() {}

    /** A warning for each. */
    static List<String> find(Binder binder, List<DeclaredProperty> declared) {
        return declared.stream()
                .flatMap(property -> property.values(binder)
                        .stream()
                        .flatMap(value -> doubt(property, value).stream())
                        .map(doubt -> property.name() + " " + doubt))
                .toList();
    }

    private static Optional<String> doubt(DeclaredProperty property, String value) {
        String name = property.name();
        Matcher placeholder = PLACEHOLDER.matcher(value);
        if (placeholder.find()) {
            return Optional.of("has the placeholder " + placeholder.group() + ", which nothing resolves, so it is taken"
                    + " literally. Set " + placeholder.group(1) + ", or give it a default: ${" + placeholder.group(1)
                    + ":...}" + moveState(property));
        }
        String number = value.strip();
        if (property.is(Duration.class) && BARE_NUMBER.matcher(number).matches()) {
            return Optional.of("is " + number + " without a unit, which means milliseconds. Write " + name + "="
                    + number + "s for seconds, or " + name + "=" + number + "ms");
        }
        if (property.is(DataSize.class) && BARE_NUMBER.matcher(number).matches()) {
            return Optional.of("is " + number + " without a unit, which means bytes. Write " + name + "=" + number
                    + "MB for megabytes, or " + name + "=" + number + "B");
        }
        if (property.is(Path.class) && value.isBlank()) {
            return Optional.of("is empty, which counts as not set. Write " + name + "=<directory>, or remove it");
        }
        String meant = property.is(Path.class) || property.is(String.class) ? meant(value) : value;
        return meant.equals(value) ? Optional.empty()
                : Optional.of("is [" + value + "], which is taken literally. Write " + name + "=" + meant
                        + moveState(property));
    }

    /** What a shell would make of a text, in Spring's notation. */
    private static String meant(String value) {
        String bare = WRAPPING.matcher(value).replaceAll("");
        return FOREIGN_VARIABLE.matcher(bare)
                .replaceAll("\\${$1$2$3}")
                .replaceFirst("^~(?=\\w)", "/home/")
                .replaceFirst("^~", "\\${user.home}");
    }

    private static String moveState(DeclaredProperty property) {
        return property.is(Path.class) ? " (and move what is already stored under the literal name)" : "";
    }
}
