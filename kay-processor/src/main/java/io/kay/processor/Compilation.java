package io.kay.processor;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import javax.annotation.processing.Filer;
import javax.annotation.processing.FilerException;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.StandardLocation;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.JavaFile;

/**
 * Takes the classes of one compilation as they come, round by round: reads, checks and writes. Classes that mention
 * types which do not exist yet wait, because another processor may be about to write these.
 */
final class Compilation {

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final Sources sources = new Sources();
    private final Filer filer;
    private final MessageReader messageReader;
    private final BrowserPlacement browserPlacement;
    private final KeyPlacement keyPlacement;
    private final TraitCheck traitCheck;
    private final ActorReader actorReader;
    private final UnhandledMessages unhandledMessages;
    private final UnresolvedTypes unresolvedTypes;
    private final TextLimitWriter textLimits;
    private final PageFiles pageFiles;
    private final PageProgramWriter pageProgram;
    private final PagePermissions pagePermissions;

    private final SequencedSet<String> waiting = new LinkedHashSet<>();
    private final SequencedSet<String> messages = new LinkedHashSet<>();
    private final Set<String> refused = new HashSet<>();
    /** The former names of refusals. Two of them may guess the same one. */
    private final Set<String> renamed = new HashSet<>();

    Compilation(ProcessingEnvironment environment) {
        this.mirrors = new Mirrors(environment);
        this.diagnostics = new Diagnostics(environment.getMessager());
        this.unresolvedTypes = new UnresolvedTypes(mirrors);
        this.filer = environment.getFiler();
        this.messageReader = new MessageReader(mirrors, diagnostics, sources,
                new UserAccessors(mirrors, environment));
        this.browserPlacement = new BrowserPlacement(mirrors, diagnostics);
        this.keyPlacement = new KeyPlacement(mirrors, diagnostics);
        this.traitCheck = new TraitCheck(mirrors, diagnostics, sources);
        this.actorReader = new ActorReader(mirrors, diagnostics, sources,
                new SharedFieldCheck(mirrors, diagnostics, environment));
        this.textLimits = new TextLimitWriter(mirrors, environment);
        this.pageFiles = new PageFiles(mirrors, diagnostics, messageReader, environment);
        this.pageProgram = new PageProgramWriter(mirrors, diagnostics, environment);
        this.pagePermissions = new PagePermissions(mirrors, diagnostics, environment);
        this.unhandledMessages = new UnhandledMessages(mirrors, diagnostics, sources);
    }

    void process(RoundEnvironment round) {
        List<TypeElement> types = ready(round);
        if (types.isEmpty()) {
            return;
        }
        List<MessageDeclaration> found =
                types.stream().flatMap(type -> MessageDeclaration.of(type, mirrors).stream()).toList();
        types.forEach(browserPlacement::check);
        types.forEach(keyPlacement::check);
        types.forEach(new HiddenPlacement(mirrors, diagnostics, sources)::check);
        types.forEach(new IndexReader(mirrors, diagnostics, sources)::checkPlacement);
        types.forEach(new BackfillCheck(mirrors, diagnostics)::check);
        types.forEach(new RequestReader(mirrors, diagnostics)::checkPlacement);
        new PublishesCheck(mirrors, diagnostics, sources).check(types);
        processMessages(found, types.stream()
                .flatMap(type -> new RefusalReader(mirrors, diagnostics, messageReader).read(type).stream())
                .toList());
        found.forEach(unhandledMessages::checkMessage);
        types.forEach(pageFiles::note);
        pageProgram.note(types);
        List<MessageDeclaration> known = known();
        for (TypeElement type : types) {
            if (mirrors.has(type, Names.ACTOR_TRAIT) || mirrors.has(type, Names.ACTOR_TYPE)) {
                new BeanAnnotationCheck(mirrors, diagnostics, sources).check(type);
            }
            if (mirrors.has(type, Names.ACTOR_TRAIT)) {
                processTrait(type, known);
            }
            if (mirrors.has(type, Names.ACTOR_TYPE)) {
                processActorType(type, known);
            }
        }
        if (waiting.isEmpty() && diagnostics.count() == 0) {
            pageProgram.write().ifPresent(program -> write(program, types.getFirst()));
        }
    }

    /** Everything is compiled: writes what concerns whole packages. */
    void finish() {
        if (diagnostics.count() == 0) {
            pageFiles.write(known());
        }
    }

    /**
     * The classes of this round, outer ones before those inside, and those that waited for a round such as this. A class
     * waits together with all inside it, as they share a file for codecs.
     */
    private List<TypeElement> ready(RoundEnvironment round) {
        List<TypeElement> candidates = new ArrayList<>();
        waiting.stream().map(mirrors.elements()::getTypeElement).filter(Objects::nonNull).forEach(candidates::add);
        waiting.clear();
        ElementFilter.typesIn(round.getRootElements())
                .stream()
                .filter(type -> !Names.isGenerated(type))
                .forEach(candidates::add);
        candidates.stream().flatMap(Compilation::withNested).forEach(sources::add);
        List<TypeElement> ready = new ArrayList<>();
        for (TypeElement type : candidates) {
            List<TypeElement> all = withNested(type).toList();
            if (all.stream().anyMatch(unresolvedTypes::mentionedBy)) {
                waiting.add(type.getQualifiedName().toString());
            } else {
                ready.addAll(all);
            }
        }
        return ready;
    }

    private static Stream<TypeElement> withNested(TypeElement type) {
        return Stream.concat(Stream.of(type),
                ElementFilter.typesIn(type.getEnclosedElements()).stream().flatMap(Compilation::withNested));
    }

    private void processMessages(List<MessageDeclaration> declarations, List<MessageModel> refusals) {
        SequencedMap<ClassName, List<MessageModel>> files = new LinkedHashMap<>();
        for (MessageDeclaration declaration : declarations) {
            String name = declaration.record().getQualifiedName().toString();
            messages.add(name);
            Optional<MessageModel> read = messageReader.read(declaration);
            if (read.isEmpty()) {
                refused.add(name);
                continue;
            }
            MessageModel message = read.get();
            files.computeIfAbsent(Names.codec(message.name()).topLevelClassName(), _ -> new ArrayList<>()).add(message);
            message.browser()
                    .ifPresent(browser -> write(new BrowserCodecWriter(mirrors, message, browser).write(),
                            declaration.record()));
        }
        for (MessageModel refusal : refusals) {
            files.computeIfAbsent(Names.codec(refusal.name()).topLevelClassName(), _ -> new ArrayList<>()).add(refusal);
            refusal.formerNames().stream().filter(renamed::add).forEach(former -> writeRenamed(former, refusal));
        }
        files.forEach((file, inside) -> {
            TypeElement origin = mirrors.outermost(inside.getFirst().declaration().record());
            write(new CodecFileWriter(mirrors, origin).write(file, inside), origin);
        });
    }

    /** Lets the engine find a refusal by a former name. A message needs none of this, as a definition lists it. */
    private void writeRenamed(String former, MessageModel refusal) {
        TypeElement origin = refusal.declaration().record();
        String path = "META-INF/kay/refusals/" + former;
        try (OutputStream out =
                filer.createResource(StandardLocation.CLASS_OUTPUT, "", path, origin).openOutputStream()) {
            out.write(refusal.name().reflectionName().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            diagnostics.error(origin, path + " cannot be written (" + e.getMessage()
                    + "); check the directory for classes");
        }
    }

    private void processTrait(TypeElement type, List<MessageDeclaration> known) {
        int before = diagnostics.count();
        traitCheck.check(type);
        if (!mirrors.has(type, Names.IN_BROWSER)) {
            return;
        }
        List<MessageDeclaration> messagesOfTrait = DeclaredMessages.of(type, known, mirrors);
        messagesOfTrait.forEach(message -> traitCheck.checkVisible(message, type));
        traitCheck.checkHandlerNames(messagesOfTrait, type);
        if (diagnostics.count() == before && messagesOfTrait.stream().noneMatch(this::isRefused)) {
            write(new TraitDefinitionWriter(mirrors, type, messagesOfTrait).write(), type);
        }
    }

    private boolean isRefused(MessageDeclaration message) {
        return refused.contains(message.record().getQualifiedName().toString());
    }

    private void processActorType(TypeElement type, List<MessageDeclaration> known) {
        int before = diagnostics.count();
        Optional<ActorModel> model = actorReader.read(type);
        if (type.getKind() == ElementKind.CLASS) {
            unhandledMessages.checkActorType(type, known);
        }
        if (model.isPresent() && haveCodecs(model.get()) && diagnostics.count() == before) {
            write(new DefinitionWriter(mirrors, model.get()).write(textLimits), type);
            write(new FieldsWriter(mirrors, model.get()).write(), type);
            pagePermissions.print(model.get());
        }
    }

    /** The messages of this compilation so far. */
    private List<MessageDeclaration> known() {
        return messages.stream()
                .map(mirrors.elements()::getTypeElement)
                .filter(Objects::nonNull)
                .flatMap(type -> MessageDeclaration.of(type, mirrors).stream())
                .toList();
    }

    private boolean haveCodecs(ActorModel actor) {
        boolean complete = true;
        for (Handler handler : actor.handlers()) {
            TypeElement message = handler.message().record();
            if (sources.contains(message)) {
                complete &= !isRefused(handler.message());
            } else if (mirrors.elements().getTypeElement(handler.codec().canonicalName()) == null) {
                diagnostics.error(sources.reportable(handler.method(), actor.type()), Members.path(handler.method())
                        + ": " + handler.message().name() + " was compiled without kay-processor and has no codec;"
                        + " add kay-processor to the build of its module");
            }
        }
        return complete;
    }

    private void write(JavaFile file, Element origin) {
        try {
            file.writeTo(filer);
        } catch (FilerException e) {
            diagnostics.error(origin, file.typeSpec().name() + ": the processor generates a class of this name for "
                    + origin.getSimpleName() + "; rename the class that has the name");
        } catch (IOException e) {
            diagnostics.error(origin, file.typeSpec().name() + ": the generated class cannot be written ("
                    + e.getMessage() + "); check the directory for generated sources");
        }
    }
}
