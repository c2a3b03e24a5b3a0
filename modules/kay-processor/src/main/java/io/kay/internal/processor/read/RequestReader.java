package io.kay.internal.processor.read;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.AlarmModel;
import io.kay.internal.processor.model.DurationText;
import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.model.JdkValue;
import io.kay.internal.processor.model.RequestModel;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.model.Shapes;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Reads request ids, and reports where they and answer handles cannot work. */
public final class RequestReader {

    static final ClassName REQUEST_ID = ClassName.get("io.kay.annotation", "RequestId");

    private static final Set<TypeName> ID_TYPES =
            Set.of(ClassName.get(UUID.class), ClassName.get(String.class), TypeName.LONG, ClassName.get(Long.class));

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;

    public RequestReader(Mirrors mirrors, Diagnostics diagnostics) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
    }

    /** The request id of a record, unchecked. */
    Optional<RequestModel> read(TypeElement record) {
        return ids(record).stream().findFirst().map(this::model);
    }

    private List<? extends RecordComponentElement> ids(TypeElement record) {
        return record.getRecordComponents().stream().filter(component -> mirrors.has(component, REQUEST_ID)).toList();
    }

    private RequestModel model(RecordComponentElement id) {
        return new RequestModel(id.getSimpleName().toString(),
                String.valueOf(mirrors.value(mirrors.annotation(id, REQUEST_ID).orElseThrow(), "keep").getValue()));
    }

    /** Reports a {@code @RequestId} that would have no effect where it stands. */
    public void checkPlacement(TypeElement record) {
        if (mirrors.isRecord(record) && !ids(record).isEmpty()
                && MessageDeclaration.of(record, mirrors).filter(it -> it.kind() != MessageKind.SPAWNING).isEmpty()) {
            diagnostics.error(record, Names.display(record) + "." + ids(record).getFirst().getSimpleName()
                    + ": only a message or question has a @RequestId; move it there, or give a birth a @Key");
        }
    }

    /** Reports what is wrong with the request id and the handles of a message. */
    void check(MessageDeclaration message, Shape shape, Optional<Shape> answer) {
        TypeElement record = message.record();
        boolean toPages = message.recipientInPages(mirrors).isPresent();
        List<? extends RecordComponentElement> ids = ids(record);
        for (RecordComponentElement id : ids) {
            problem(id, id.equals(ids.getFirst()), toPages).ifPresent(problem -> diagnostics
                    .error(mirrors.field(record, id), message.name() + "." + id.getSimpleName() + ": " + problem));
        }
        if ((toPages || mirrors.has(record, Names.FROM_BROWSER))
                && Stream.concat(Stream.of(shape), answer.stream()).anyMatch(RequestReader::containsHandle)) {
            diagnostics.error(record, message.name() + ": an Answer never crosses to or from a page; keep it in an"
                    + " actor of the server");
        }
    }

    private Optional<String> problem(RecordComponentElement id, boolean isFirst, boolean toPages) {
        if (!isFirst) {
            return Optional.of("a message has one request id; remove @RequestId here");
        }
        if (!ID_TYPES.contains(TypeName.get(id.asType()).withoutAnnotations())) {
            return Optional.of("a request id is a UUID, String or long, not " + mirrors.display(id.asType())
                    + "; use one of these");
        }
        if (model(id).keepMicros() == 0) {
            return Optional.of("keep = \"" + model(id).keep() + "\" " + DurationText.EXPECTED);
        }
        return toPages ? Optional.of("actors in pages remember no requests; remove @RequestId") : Optional.empty();
    }

    private static boolean containsHandle(Shape shape) {
        return Shapes.within(shape)
                .stream()
                .anyMatch(part -> part instanceof Shape.Value value && value.value().equals(JdkValue.ANSWER));
    }

    /** Reports the handlers that an actor type cannot serve. */
    void check(TypeElement type, List<Handler> handlers, List<AlarmModel> alarms) {
        for (Handler handler : handlers) {
            String path = Members.path(handler.method());
            boolean remembers = handler.request().isPresent() && handler.message().recipientInPages(mirrors).isEmpty();
            if (mirrors.has(type, Names.IN_BROWSER) && (handler.answersLater() || remembers)) {
                diagnostics.error(type, path + ": actors in pages neither answer later nor remember requests; remove "
                        + (remembers ? "@RequestId" : "the Answer, and return the answer"));
            }
        }
        if (alarms.size() == Long.SIZE && handlers.stream().anyMatch(handler -> handler.request().isPresent())) {
            diagnostics.error(type, Names.display(type) + ": request ids take one of the " + Long.SIZE
                    + " alarms of an actor type; remove an alarm");
        }
    }
}
