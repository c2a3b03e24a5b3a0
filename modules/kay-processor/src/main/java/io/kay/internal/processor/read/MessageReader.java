package io.kay.internal.processor.read;

import java.util.List;
import java.util.Optional;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

import com.palantir.javapoet.TypeName;

import io.kay.internal.processor.model.BrowserModel;
import io.kay.internal.processor.model.MessageModel;
import io.kay.internal.processor.model.Scalar;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.model.Shapes;
import io.kay.internal.processor.read.ShapeReader.Usage;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.MessageKind;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;
import io.kay.internal.processor.source.TypeQualifier;
import io.kay.internal.processor.source.UnresolvedTypes;

/** Reads a message, question or spawning, and reports what is wrong with it. */
public final class MessageReader {

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final Sources sources;
    private final CommonChecks checks;
    private final UnresolvedTypes unresolvedTypes;
    private final UserAccessors accessors;
    private final BrowserReader browserReader;

    public MessageReader(Mirrors mirrors, Diagnostics diagnostics, Sources sources, UserAccessors accessors) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.sources = sources;
        this.checks = new CommonChecks(mirrors, diagnostics);
        this.unresolvedTypes = new UnresolvedTypes(mirrors);
        this.accessors = accessors;
        this.browserReader = new BrowserReader(mirrors, diagnostics);
    }

    /** The model, or empty after reporting why there is none. Interfaces have none and no error. */
    public Optional<MessageModel> read(MessageDeclaration declaration) {
        TypeElement type = declaration.record();
        if (type.getKind() == ElementKind.INTERFACE) {
            return Optional.empty();
        }
        int before = diagnostics.count();
        checkClass(declaration);
        checkRecipient(declaration);
        if (!mirrors.isRecord(type)) {
            return Optional.empty();
        }
        List<String> formerNames = FormerNames.of(type, mirrors, diagnostics);
        Shape.Composite shape = shape(type, Usage.MESSAGE);
        Optional<Shape> answer = declaration.answer().flatMap(answerType -> answer(declaration, answerType));
        RequestReader requests = new RequestReader(mirrors, diagnostics);
        requests.check(declaration, shape, answer);
        if (diagnostics.count() > before) {
            return Optional.empty();
        }
        Optional<BrowserModel> browser = browserReader.read(declaration, shape, answer);
        if (diagnostics.count() > before) {
            return Optional.empty();
        }
        return Optional.of(new MessageModel(declaration, shape, answer, mirrors.has(type, Names.ESSENTIAL),
                accessors.isIn(type) || Shapes.beyondPages(shape).isPresent(), mirrors.isPublic(type), browser,
                requests.read(type), formerNames));
    }

    private void checkClass(MessageDeclaration declaration) {
        TypeElement type = declaration.record();
        String name = declaration.name();
        if (!mirrors.isRecord(type)) {
            diagnostics.error(type, name + ": a " + declaration.kind().word() + " must be a record, not "
                    + described(type) + "; declare: record " + type.getSimpleName() + "(…) implements "
                    + implemented(declaration));
            return;
        }
        checks.notGeneric(type, "a " + declaration.kind().word(), "a record");
        checks.notPrivate(type, "a " + declaration.kind().word());
        boolean spawning = mirrors.as(type.asType(), Names.SPAWNING).isPresent();
        boolean keyed = mirrors.as(type.asType(), Names.KEYED_SPAWNING).isPresent();
        if (declaration.kind() != MessageKind.SPAWNING && (spawning || keyed)) {
            diagnostics.error(type, name + ": a " + declaration.kind().word()
                    + " cannot be a spawning too; declare a record for each");
        } else if (spawning && keyed) {
            diagnostics.error(type, name + ": an instance has a key or has none; implement KeyedSpawning or Spawning,"
                    + " not both");
        }
    }

    private static String described(TypeElement type) {
        return type.getKind() == ElementKind.ENUM ? "an enum" : "a class";
    }

    private String implemented(MessageDeclaration declaration) {
        String recipient = declaration.recipient().map(mirrors::display).orElse("…");
        return switch (declaration.kind()) {
            case MESSAGE -> "Message<" + recipient + ">";
            case QUESTION -> "Question<" + recipient + ", "
                    + declaration.answer().map(mirrors::display).orElse("…") + ">";
            case SPAWNING -> (declaration.isKeyed() ? "KeyedSpawning<" : "Spawning<") + recipient + ">";
        };
    }

    private void checkRecipient(MessageDeclaration declaration) {
        TypeElement type = declaration.record();
        if (declaration.recipient().isEmpty()) {
            diagnostics.error(type, declaration.name() + ": a " + declaration.kind().word()
                    + " must name its recipient; declare: implements " + implemented(declaration));
            return;
        }
        TypeMirror recipient = declaration.recipient().get();
        if (recipient.getKind() == TypeKind.DECLARED && unresolvedTypes.annotates(mirrors.element(recipient))) {
            diagnostics.alreadyReported();
            return;
        }
        boolean actorType = recipient.getKind() == TypeKind.DECLARED
                && mirrors.has(mirrors.element(recipient), Names.ACTOR_TYPE);
        boolean trait = recipient.getKind() == TypeKind.DECLARED
                && mirrors.has(mirrors.element(recipient), Names.ACTOR_TRAIT);
        if (!actorType && !trait && isUnmarked(recipient, declaration)) {
            TypeElement unmarked = mirrors.element(recipient);
            diagnostics.error(sources.contains(unmarked) ? unmarked : type, Names.display(unmarked)
                    + ": there are messages for it, but no annotation; annotate it with "
                    + (unmarked.getKind() == ElementKind.INTERFACE ? "@ActorTrait" : "@ActorType"));
        } else if (declaration.kind() == MessageKind.SPAWNING && !actorType) {
            diagnostics.error(type, declaration.name() + ": " + mirrors.display(recipient)
                    + " cannot be spawned; name a class annotated @ActorType");
        } else if (!actorType && !trait) {
            diagnostics.error(type, declaration.name() + ": " + mirrors.display(recipient)
                    + " handles no messages; name a class annotated @ActorType or an interface annotated @ActorTrait");
        }
    }

    /** Whether a recipient would be an actor type or a trait if it were annotated. */
    private boolean isUnmarked(TypeMirror recipient, MessageDeclaration declaration) {
        if (recipient.getKind() != TypeKind.DECLARED) {
            return false;
        }
        TypeElement type = mirrors.element(recipient);
        return type.getKind() == ElementKind.INTERFACE
                ? declaration.kind() != MessageKind.SPAWNING && sources.contains(type)
                : mirrors.isActorOfItself(type);
    }

    /** The components of a record, without those that it reports. */
    Shape.Composite shape(TypeElement type, Usage usage) {
        ShapeReader reader = new ShapeReader(mirrors, diagnostics, mirrors.packageOf(type),
                TypeQualifier.forCodec(mirrors.packageOf(type)), usage);
        Shape.Composite shape = reader.enter(type);
        for (RecordComponentElement component : type.getRecordComponents()) {
            String name = component.getSimpleName().toString();
            reader.readDeclared(component, component.asType(), mirrors.field(type, component),
                    type.getSimpleName() + "." + name)
                    .ifPresent(read -> shape.components()
                            .add(new Shape.Component(name, reader.formerNames(component), read, 0)));
        }
        return shape;
    }

    private Optional<Shape> answer(MessageDeclaration declaration, TypeMirror type) {
        if (declaration.answersNothing() && declaration.recipientInPages(mirrors).isEmpty()) {
            return Optional.of(new Shape.Primitive(TypeName.BOOLEAN.box(), Scalar.of(TypeKind.BOOLEAN)));
        } else if (declaration.answersNothing()) {
            String recipient = declaration.recipient().map(mirrors::display).orElse("…");
            diagnostics.error(declaration.record(),
                    declaration.answerPath() + ": a question to a page has an answer, and Void is"
                            + " none; implement Message<" + recipient + "> if nobody waits, or else Question<"
                            + recipient
                            + ", Boolean> and return true");
            return Optional.empty();
        }
        PackageElement from = mirrors.packageOf(declaration.record());
        return new ShapeReader(mirrors, diagnostics, from, TypeQualifier.forCodec(from), Usage.ANSWER)
                .readDeclared(declaration.record(), type, declaration.record(), declaration.answerPath());
    }
}
