package io.kay.internal.storage.migration;

import java.lang.reflect.Method;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.guard.StoredName;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.QuestionCodec;

/**
 * A message class of one build, with all that another build needs to convert its calls and answers.
 *
 * @param requestId the name of the component with {@code @RequestId}, or empty
 * @param answerSchema empty unless it is a question
 * @param call the text of a {@link ValueShape}
 * @param answer the same for the answer; empty if there is none, or if it is {@code void}
 */
public record Signature(String name, List<String> formerNames, MessageCodec.Kind kind, boolean essential,
        String requestId, String schema, String answerSchema, String call, String answer) {

    private static final String KEYED = " with a key";

    /** Describes a class of this build, by reflection. */
    public static Signature of(MessageCodec<?> codec) {
        QuestionCodec<?, ?> question = codec instanceof QuestionCodec<?, ?> asked ? asked : null;
        Class<?> actor = plainClassOf(codec.type());
        String migrations = actor == null ? "" : ValueShape.ofMigrations(new FieldHints(actor).migrations());
        return new Signature(codec.name(), codec.formerNames(), codec.kind(), codec.essential(),
                Objects.requireNonNullElse(codec.requestIdName(), ""), codec.schema(),
                question == null ? "" : question.answerSchema(),
                ValueShape.describe(withoutKey(codec.declaredSchema()), Backfills.of(codec.type())) + migrations,
                question == null || isVoid(question) ? ""
                        : ValueShape.describe(question.declaredAnswerSchema(), Backfills.ofAnswer(codec.type()))
                                + migrations);
    }

    /** The class whose method a record stands for; null for any other message. */
    static @Nullable Class<?> plainClassOf(Class<?> call) {
        int end = call.getName().indexOf(StoredName.PLAIN + "$");
        try {
            return end < 0 ? null : Class.forName(call.getName().substring(0, end), false, call.getClassLoader());
        } catch (ClassNotFoundException _) {
            return null;
        }
    }

    /** The record of a plain class's {@code void} method declares a boolean, so only the method can tell. */
    private static boolean isVoid(QuestionCodec<?, ?> question) {
        Class<?> call = question.type();
        Class<?> actor = question.answerSchema().equals("boolean") ? plainClassOf(call) : null;
        if (actor == null) {
            return question.answersNothing();
        }
        List<Class<?>> results = Stream.of(actor.getMethods())
                .filter(method -> method.getName().equalsIgnoreCase(call.getSimpleName())
                        && method.getParameterCount() == call.getRecordComponents().length)
                .<Class<?>>map(Method::getReturnType)
                .distinct()
                .toList();
        return results.equals(List.of(void.class));
    }

    /** Describes a class of which only the schemas are known. */
    public static Signature stored(String name, MessageCodec.Kind kind, String schema, @Nullable String answerSchema) {
        String answer = Objects.requireNonNullElse(answerSchema, "");
        return new Signature(name, List.of(), kind, false, "", schema, answer, withoutKey(schema), answer);
    }

    private static String withoutKey(String schema) {
        return schema.endsWith(KEYED) ? schema.substring(0, schema.length() - KEYED.length()) : schema;
    }

    Signature withRoundTrips(Set<String> components) {
        return new Signature(name, formerNames, kind, essential, requestId, schema, answerSchema,
                ValueShape.withRoundTrips(call, components), ValueShape.withRoundTrips(answer, components));
    }

    boolean isKeyed() {
        return schema.endsWith(KEYED);
    }

    /** Whether both have the same name and bytes, so that nothing needs to be converted. */
    public boolean isSameAs(Signature other) {
        return name.equals(other.name) && kind == other.kind && essential == other.essential
                && schema.equals(other.schema) && answerSchema.equals(other.answerSchema);
    }

    /** The components with tabs between them. */
    String line() {
        return String.join("\t", name, String.join(" ", formerNames).replaceAll("\\s", " "), kind.name(),
                Boolean.toString(essential), requestId, schema, answerSchema, call, answer);
    }

    static Signature parse(String line) {
        Iterator<String> next = List.of(line.split("\t", -1)).iterator();
        return new Signature(next.next(), Stream.of(next.next().split(" ")).filter(name -> !name.isEmpty()).toList(),
                MessageCodec.Kind.valueOf(next.next()), Boolean.parseBoolean(next.next()), next.next(), next.next(),
                next.next(), next.next(), next.next());
    }
}
