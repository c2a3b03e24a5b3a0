package io.kay.release;

import java.lang.annotation.ElementType;
import java.lang.annotation.Target;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A small program with some annotations at one place. It has a package of its own, so that one run compiles many. */
record AnnotationCell(Place place, List<Mark> marks) {

    /** What all programs may use. */
    static final String SHARED = """
            package shared;
            public record Code(int number) {
                public static class Hex {
                    public static String toStored(Code code) { return Integer.toHexString(code.number()); }
                    public static Code fromStored(String text) { return new Code(Integer.parseInt(text, 16)); }
                }
            }
            """;

    private static final String IMPORTS = """
            import io.kay.*; import io.kay.annotation.*; import io.kay.events.*; import io.kay.events.history.*;
            import io.kay.failure.*; import io.kay.migration.*; import io.kay.repository.*; import io.kay.value.*;
            import java.util.List; import org.springframework.stereotype.Service; import shared.Code;
            import org.springframework.transaction.annotation.*; import org.springframework.web.bind.annotation.*;
            import shared.Code.Hex;
            """;
    private static final String PLAIN =
            "@SuppressWarnings(\"kay\") private String text = \"\"; " // no birth assigns it, which a unique rule wants
                    + "public void fail() { throw new IllegalStateException(); }";
    private static final String ACCESSORS = """
            record Open() implements Spawning<Thing> {}
            record Fail() implements Question<Thing, Long> {}
            @SuppressWarnings("kay") abstract String text();
            abstract void text(String text);
            @Spawn void open(Open open) {}
            @Receive long fail(Fail fail) { throw new IllegalStateException(); }
            """;

    /** An annotation, with the values that it needs. */
    record Mark(Class<?> type, String source) {

        String name() {
            return type.getSimpleName();
        }
    }

    record Place(String name, ElementType kind, String program) {

        /** Whether Java allows the annotation here, and the program does not have it here anyway. */
        boolean takes(Mark mark) {
            Set<ElementType> fitting = kind != ElementType.RECORD_COMPONENT ? Set.of(kind)
                    : Set.of(kind, ElementType.FIELD, ElementType.METHOD, ElementType.PARAMETER);
            return !Collections.disjoint(fitting, List.of(mark.type.getAnnotation(Target.class).value()))
                    && !Pattern.compile("#( @\\S+)* @" + mark.name() + "\\b").matcher(program).find();
        }
    }

    String packageName() {
        return place.name.replace('-', '_') + "_" + (marks.size() == 1 ? marks.getFirst().name() : marks.size());
    }

    /** An error at a generated accessor has no file, so the record's name must tell its cell. */
    String className(String name) {
        return place.kind == ElementType.RECORD_COMPONENT ? name + "_" + packageName() : name;
    }

    AnnotationCell withoutMarks() {
        return new AnnotationCell(place, List.of());
    }

    String source() {
        return "package " + packageName() + ";\n" + IMPORTS
                + marks.stream().map(mark -> "import " + mark.type.getName() + ";\n").collect(Collectors.joining())
                + place.program.replaceAll("\\b(Value|Ask)\\b", className("$1"))
                        .replace("PLAIN", PLAIN)
                        .replace("ACCESSORS", ACCESSORS)
                        .replace("HISTORY", "@KeepHistory(\"1d\") @ActorType")
                        .replace("#", marks.stream().map(Mark::source).collect(Collectors.joining(" ")));
    }
}
