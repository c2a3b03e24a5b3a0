package io.kay.spring.boot.autoconfigure;

import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import jakarta.validation.ConstraintViolation;
import jakarta.validation.Path;
import jakarta.validation.metadata.ConstraintDescriptor;

import io.kay.LimitExceededException;

/** Words what a validator has found for clients and logs, which must not get a hidden value. Any thread. */
final class Violations {

    private Violations() {}

    /**
     * Throws unless there is none.
     *
     * @param owner what each path begins with; may be empty
     * @param mayHide whether a hidden value may be at a path
     */
    static void requireNone(Set<ConstraintViolation<Object>> violations, String owner, Predicate<Path> mayHide) {
        if (!violations.isEmpty()) {
            throw new LimitExceededException.Violation(violations.stream()
                    .map(one -> place(owner, one.getPropertyPath()) + " "
                            + (mayHide.test(one.getPropertyPath()) ? withoutValue(one) : one.getMessage()))
                    .sorted()
                    .collect(Collectors.joining("; ")));
        }
    }

    /** The key of a map is a value of the caller, and must stay out of logs. */
    private static String place(String owner, Path path) {
        String text = path.toString();
        for (Path.Node node : path) {
            text = node.getKey() == null ? text : text.replace("[" + node.getKey() + "]", "[*]");
        }
        return owner.isEmpty() || text.isEmpty() ? owner + text : owner + "." + text;
    }

    /**
     * A message can have the value by an expression, by a resource bundle, or because its validator has built it. So
     * only the annotation's own words are kept, and the standard's texts unless a bundle has put the value into them.
     */
    private static String withoutValue(ConstraintViolation<?> violation) {
        ConstraintDescriptor<?> constraint = violation.getConstraintDescriptor();
        String declared = constraint.getMessageTemplate();
        String name = constraint.getAnnotation().annotationType().getSimpleName();
        String value = String.valueOf(violation.getInvalidValue());
        boolean isSafe = declared.equals("{jakarta.validation.constraints." + name + ".message}")
                ? value.isBlank() || violation.getInvalidValue() == null || !violation.getMessage().contains(value)
                : !declared.contains("${") && constraint.getAttributes()
                        .keySet()
                        .stream()
                        .reduce(declared, (text, attribute) -> text.replace("{" + attribute + "}", ""))
                        .indexOf('{') < 0;
        return isSafe && declared.equals(violation.getMessageTemplate()) ? violation.getMessage() : "breaks @" + name;
    }
}
