package io.kay.imports;

import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.springframework.boot.diagnostics.FailureAnalyzedException;

import io.kay.Actors;
import io.kay.imports.correction.Correction;
import io.kay.imports.read.CallReader;
import io.kay.imports.read.ExpectedColumn;
import io.kay.imports.read.ReadOptions;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.dispatch.plain.CallingActors;
import io.kay.internal.extension.HandlerMethods;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.form.TextBounds;

/** A handler with {@link Correction}. */
record CorrectingHandler(Actors<?> actors, String name, MessageCodec<?> codec) {

    /**
     * What the form of the inspector needs.
     *
     * @param recipient the column of a file that names the instances
     * @param keepSeconds how long an instance recognizes a repetition
     */
    record Form(String type, String handler, String recipient, List<ExpectedColumn> parameters, List<String> hidden,
            long keepSeconds) {}

    /** Those of an actor type. A mark on any other method refuses the start, and not the operator who needs it. */
    static Stream<CorrectingHandler> of(Actors<?> actors) {
        return HandlerMethods.with(Correction.class, actors.type())
                .map(method -> new CorrectingHandler(actors, method.getName(), codecOf(actors, method)))
                .distinct();
    }

    private static MessageCodec<?> codecOf(Actors<?> actors, Method method) {
        return ActorTypeDefinitions.of(actors.type())
                .handled()
                .stream()
                .filter(codec -> HandlerMethods.handles(method, codec.type())
                        && codec.kind() == MessageCodec.Kind.QUESTION)
                .filter(codec -> Stream.of(codec.type().getRecordComponents())
                        .anyMatch(
                                part -> part.getName().equals(codec.requestIdName()) && part.getType() == String.class))
                .findFirst()
                .orElseThrow(() -> new FailureAnalyzedException(
                        actors.name() + "." + method.getName()
                                + " has @Correction, but kay could not repeat it safely.",
                        "Make it a public method or the handler of a question, and give it a parameter @RequestId String request."));
    }

    CallReader reader(String requestId, ReadOptions options) {
        return new CallReader(ActorTypeDefinitions.of(actors.type()), codec, requestId, options);
    }

    Form form() {
        CallReader reader = reader("", ReadOptions.NONE);
        return new Form(actors.name(), name, reader.recipientColumn(), reader.parameters(), reader.hidden(),
                TimeUnit.MICROSECONDS.toSeconds(codec.keepMicros()));
    }

    /** Applies the constraints that a call from the application would meet. */
    void check(Object message) {
        var _ = TextBounds.checked(message);
        if (actors instanceof CallingActors<?> calling) {
            var _ = calling.checked(message);
        }
    }
}
