package io.kay.internal.processor.read;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;

import io.kay.internal.processor.model.BrowserModel;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.model.Shapes;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;

/** Reads what pages in browsers have to do with a message, and reports what is wrong with it. */
final class BrowserReader {

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final MaxLengths maxLengths;
    private final LatestReader latestReader;

    BrowserReader(Mirrors mirrors, Diagnostics diagnostics) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.maxLengths = new MaxLengths(mirrors, diagnostics);
        this.latestReader = new LatestReader(mirrors, diagnostics);
    }

    /** The model, or empty if pages neither send nor receive the message, which has no other mistakes. */
    Optional<BrowserModel> read(MessageDeclaration declaration, Shape.Composite shape, Optional<Shape> answer) {
        TypeElement type = declaration.record();
        Optional<AnnotationMirror> fromBrowser = mirrors.annotation(type, Names.FROM_BROWSER);
        Optional<TypeElement> recipient = declaration.recipientInPages(mirrors);
        boolean received = recipient.isPresent() && declaration.kind() != MessageKind.SPAWNING;
        if (fromBrowser.isEmpty() && !received) {
            return Optional.empty();
        }
        Optional<Shape> foreign = Shapes.beyondPages(shape).or(() -> answer.flatMap(Shapes::beyondPages));
        if (foreign.isPresent()) {
            diagnostics.error(type, Shapes.notForPages(declaration.name(), foreign.get()));
            return Optional.empty();
        }
        BrowserValues values = new BrowserValues(mirrors, diagnostics, type);
        Shape.Composite sent = new Shape.Composite(shape.type(), shape.simpleName());
        Optional<Shape.Component> caller = split(type, shape, sent);
        if (fromBrowser.isPresent()) {
            checkSending(declaration, recipient);
            values.check(sent);
        }
        if (received) {
            caller.ifPresent(component -> diagnostics.error(type, shape.path(component) + ": a message for actors in"
                    + " pages has no caller; declare one of its own for the server"));
            answer.ifPresent(value -> values.check(value, declaration.answerPath()));
        }
        boolean serverIds = fromBrowser
                .filter(annotation -> (Boolean) mirrors.value(annotation, "serverIds").getValue())
                .isPresent();
        return Optional.of(new BrowserModel(mirrors.authority(type, Names.FROM_BROWSER), received, serverIds, sent,
                caller, latestReader.read(type, shape)));
    }

    private void checkSending(MessageDeclaration declaration, Optional<TypeElement> recipientInPages) {
        TypeElement type = declaration.record();
        if (declaration.kind() == MessageKind.SPAWNING) {
            diagnostics.error(type, declaration.name() + ": pages cannot spawn instances; remove @FromBrowser, and let"
                    + " the handler of a message spawn them");
        } else if (mirrors.has(type, Names.ESSENTIAL)) {
            diagnostics.error(type, declaration.name() + ": an essential message overtakes all others, which pages"
                    + " must not; remove @FromBrowser or @Essential");
        }
        recipientInPages.filter(recipient -> mirrors.has(recipient, Names.ACTOR_TYPE))
                .ifPresent(recipient -> diagnostics.error(type, declaration.name() + ": pages send to the server, but "
                        + Names.display(recipient) + " lives in pages; remove @FromBrowser"));
    }

    /** Adds to {@code sent} all components but the one for the caller's name, and returns that. */
    private Optional<Shape.Component> split(TypeElement type, Shape.Composite shape, Shape.Composite sent) {
        List<Shape.Component> callers = new ArrayList<>();
        for (int i = 0; i < shape.components().size(); i++) {
            RecordComponentElement element = type.getRecordComponents().get(i);
            Shape.Component component = shape.components().get(i);
            if (mirrors.has(element, Names.CALLER)) {
                Element where = mirrors.field(type, element);
                String path = shape.path(component);
                checkCaller(path, component, where, callers.isEmpty());
                callers.add(new Shape.Component(component.name(), component.formerly(), component.shape(),
                        maxLengths.ofComponent(element, false, where, path)));
            } else {
                sent.components().add(component);
            }
        }
        return callers.stream().findFirst();
    }

    private void checkCaller(String path, Shape.Component component, Element where, boolean isFirst) {
        if (!(component.shape() instanceof Shape.Text)) {
            diagnostics.error(where, path + ": the caller's name is a String, not "
                    + mirrors.display(where.asType()) + "; declare: String " + component.name());
        } else if (!isFirst) {
            diagnostics.error(where, path + ": a message has one caller; remove @Caller here");
        }
    }
}
