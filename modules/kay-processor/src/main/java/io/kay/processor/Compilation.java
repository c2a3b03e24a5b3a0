package io.kay.processor;

import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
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

import io.kay.internal.processor.model.ActorModel;
import io.kay.internal.processor.model.Handler;
import io.kay.internal.processor.model.MessageModel;
import io.kay.internal.processor.model.PlainModel;
import io.kay.internal.processor.model.Reach;
import io.kay.internal.processor.read.ActorReader;
import io.kay.internal.processor.read.DeclaredMessages;
import io.kay.internal.processor.read.MessageReader;
import io.kay.internal.processor.read.PlainReader;
import io.kay.internal.processor.read.RefusalReader;
import io.kay.internal.processor.read.TraitCheck;
import io.kay.internal.processor.read.UnhandledMessages;
import io.kay.internal.processor.read.UserAccessors;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.EngineClasses;
import io.kay.internal.processor.source.Javac;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.Sources;
import io.kay.internal.processor.source.UnresolvedTypes;
import io.kay.internal.processor.write.CodecFileWriter;
import io.kay.internal.processor.write.DefinitionWriter;
import io.kay.internal.processor.write.FieldsWriter;
import io.kay.internal.processor.write.TextLimitWriter;
import io.kay.internal.processor.write.TraitDefinitionWriter;
import io.kay.internal.processor.write.page.BrowserCodecWriter;
import io.kay.internal.processor.write.page.PageFiles;
import io.kay.internal.processor.write.page.PagePermissions;
import io.kay.internal.processor.write.page.PageProgramWriter;
import io.kay.internal.processor.write.plain.CallCode;
import io.kay.internal.processor.write.plain.PlainWriter;

/**
 * Takes the classes of one compilation as they come, round by round: reads, checks and writes. Classes that mention
 * types which do not exist yet wait, because another processor may be about to write these.
 */
final class Compilation {

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final Sources sources = new Sources();
    private final Checks checks;
    private final Filer filer;
    private final MessageReader messageReader;
    private final TraitCheck traitCheck;
    private final ActorReader actorReader;
    private final PlainReader plainReader;
    private final UnhandledMessages unhandledMessages;
    private final UnresolvedTypes unresolvedTypes;
    private final TextLimitWriter textLimits;
    private final PageFiles pageFiles;
    private final PageProgramWriter pageProgram;
    private final PagePermissions pagePermissions;

    private final SequencedSet<String> waiting = new LinkedHashSet<>();
    private final SequencedSet<String> messages = new LinkedHashSet<>();
    /** The user's own classes that have had their round. */
    private final SequencedSet<String> checked = new LinkedHashSet<>();
    private final LombokRound lombok = new LombokRound();
    private final Set<String> refused = new HashSet<>();
    /** The former names of refusals. Two of them may guess the same one. */
    private final Set<String> renamed = new HashSet<>();
    /** The plain classes, by the names of the classes that were generated around them. */
    private final Map<String, Plain> plain = new HashMap<>();

    /** Elements last for one round, so this has a name. */
    private record Plain(String type, Map<String, Reach> reaches) {}

    Compilation(ProcessingEnvironment environment) {
        this.mirrors = new Mirrors(environment);
        this.diagnostics = new Diagnostics(environment.getMessager(), this::written);
        this.unresolvedTypes = new UnresolvedTypes(mirrors);
        this.filer = environment.getFiler();
        this.messageReader = new MessageReader(mirrors, diagnostics, sources,
                new UserAccessors(mirrors, environment));
        this.traitCheck = new TraitCheck(mirrors, diagnostics, sources);
        this.checks = new Checks(mirrors, diagnostics, sources, environment);
        this.actorReader = new ActorReader(mirrors, diagnostics, sources);
        this.plainReader = new PlainReader(mirrors, diagnostics, sources);
        this.textLimits = new TextLimitWriter(mirrors, environment);
        this.pageFiles = new PageFiles(mirrors, diagnostics, messageReader, environment);
        this.pageProgram = new PageProgramWriter(mirrors, diagnostics, environment);
        this.pagePermissions = new PagePermissions(mirrors, diagnostics, environment);
        this.unhandledMessages = new UnhandledMessages(mirrors, diagnostics, sources);
        if (mirrors.trees() != null) {
            Javac.task(environment).addTaskListener(new AnalysisListener(mirrors, sources, checks));
        }
    }

    void process(RoundEnvironment round) {
        List<TypeElement> types = ready(round);
        types.forEach(checks.waivers()::compiles);
        if (types.isEmpty() || writesPlainClassesFirst(types) || hasStaleRecords(types)) {
            return;
        }
        types.stream()
                .filter(type -> !Names.isOfPlain(type))
                .forEach(type -> checked.add(type.getQualifiedName().toString()));
        List<MessageDeclaration> found =
                types.stream().flatMap(type -> MessageDeclaration.of(type, mirrors).stream()).toList();
        checks.run(Checks.Stage.ROUND, types);
        processMessages(found, types.stream()
                .flatMap(type -> new RefusalReader(mirrors, diagnostics, messageReader).read(type).stream())
                .toList());
        found.forEach(unhandledMessages::checkMessage);
        types.forEach(pageFiles::note);
        pageProgram.note(types);
        List<MessageDeclaration> known = known();
        for (TypeElement type : types) {
            if (mirrors.has(type, Names.ACTOR_TRAIT)) {
                processTrait(type, known);
            }
            Plain origin = plain.get(type.getQualifiedName().toString());
            if (mirrors.isPlain(type)) {
                unhandledMessages.checkActorType(type,
                        known.stream().filter(message -> !Names.isOfPlain(message.record())).toList());
            } else if (mirrors.has(type, Names.ACTOR_TYPE)) {
                processActorType(type, known);
            } else if (origin != null) {
                actorReader.read(mirrors.elements().getTypeElement(origin.type), type, origin.reaches)
                        .filter(this::haveCodecs)
                        .ifPresent(this::writeDefinition);
            }
        }
        if (waiting.isEmpty() && diagnostics.count() == 0) {
            pageProgram.write().ifPresent(program -> write(program, types.getFirst()));
        }
    }

    /**
    * Puts all other work off to the next round. That work lists packages, which would load the records that an earlier build has generated.
    * javac then gives a new record of the same name the old components, without their annotations.
    */
    private boolean writesPlainClassesFirst(List<TypeElement> types) {
        List<TypeElement> fresh = types.stream()
                .filter(type -> mirrors.isPlain(type)
                        && !plain.containsKey(Names.plain(ClassName.get(type)).canonicalName()))
                .toList();
        fresh.forEach(this::processPlain);
        if (fresh.isEmpty() || diagnostics.count() > 0) {
            return false;
        }
        types.forEach(type -> waiting.add(mirrors.outermost(type).getQualifiedName().toString()));
        return true;
    }

    /** Whether another processor has loaded such old records. Going on could lose a {@code @RequestId} or {@code @Hidden} unnoticed. */
    private boolean hasStaleRecords(List<TypeElement> types) {
        Optional<TypeElement> stale =
                types.stream().filter(type -> Names.isOfPlain(type) && !CallCode.isAsWritten(type)).findFirst();
        stale.ifPresent(record -> diagnostics.error(record, Names.display(record)
                + ": the compiler has mixed this call up with its class from an earlier build; make a clean build"));
        return stale.isPresent();
    }

    /** Everything is compiled: writes what concerns whole packages, and checks what needs all classes. */
    void finish() {
        if (diagnostics.count() == 0) {
            pageFiles.write(known());
            checks.run(Checks.Stage.DECLARED, checked.stream()
                    .map(mirrors.elements()::getTypeElement)
                    .filter(Objects::nonNull)
                    .toList());
        }
        if (mirrors.trees() == null) { // else they are written after the checks of the code
            checks.waivers().write();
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
                .filter(type -> !Names.isGenerated(type) || plain.containsKey(type.getQualifiedName().toString()))
                .filter(type -> !EngineClasses.hasOwnCodecs(type))
                .forEach(candidates::add);
        candidates.stream().flatMap(Mirrors::withNested).forEach(sources::add);
        boolean deferred = lombok.defers(candidates.stream().flatMap(Mirrors::withNested).toList(), mirrors);
        List<TypeElement> ready = new ArrayList<>();
        for (TypeElement type : candidates) {
            List<TypeElement> all = Mirrors.withNested(type).toList();
            if (deferred || all.stream().anyMatch(unresolvedTypes::mentionedBy)) {
                waiting.add(type.getQualifiedName().toString());
            } else {
                ready.addAll(all);
            }
        }
        return ready;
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
            writeDefinition(model.get());
        }
    }

    private void writeDefinition(ActorModel actor) {
        write(new DefinitionWriter(mirrors, actor).write(textLimits), actor.type());
        if (!EngineClasses.isBuiltIn(actor.type())) { // those lie on a floor of the engine that knows no queries
            write(new FieldsWriter(mirrors, actor).write(), actor.type());
        }
        pagePermissions.print(actor);
    }

    /** Writes the class around a plain one. Its definition follows in the next round. */
    private void processPlain(TypeElement type) {
        int before = diagnostics.count();
        actorReader.checkPlain(type);
        PlainModel model = plainReader.read(type);
        if (diagnostics.count() > before) {
            return;
        }
        String name = Names.plain(model.name()).canonicalName();
        plain.put(name, new Plain(type.getQualifiedName().toString(), model.reaches()));
        try (Writer out = filer.createSourceFile(name, type).openWriter()) {
            out.write(new PlainWriter(mirrors, model, checks.refusalsOfMissing(type)).write());
        } catch (IOException e) {
            diagnostics.error(type, name + ": the generated class cannot be written (" + e.getMessage()
                    + "); check the directory for generated sources");
        }
    }

    /** The field or method of a plain class that a generated element stands for; any other element itself. */
    private Element written(Element element) {
        if (!Names.isOfPlain(element)) {
            return element;
        }
        Element member = element;
        for (Element outer = element.getEnclosingElement();
                outer != null && Names.isOfPlain(outer.getEnclosingElement()); outer = outer.getEnclosingElement()) {
            member = outer;
        }
        Plain origin = plain.get(String.valueOf(member.getEnclosingElement()));
        if (origin == null) {
            return element;
        }
        TypeElement type = mirrors.elements().getTypeElement(origin.type);
        String name = member.getSimpleName().toString();
        ElementKind kind = member.getKind() == ElementKind.METHOD && !name.startsWith(Names.WRAPPER) ? ElementKind.FIELD
                : ElementKind.METHOD;
        return type.getEnclosedElements()
                .stream()
                .filter(own -> own.getKind() == kind
                        && own.getSimpleName().toString().equalsIgnoreCase(name.replace(Names.WRAPPER, "")))
                .<Element>map(own -> own)
                .findFirst()
                .orElse(type);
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
        String name = ClassName.get(file.packageName(), file.typeSpec().name()).canonicalName();
        String source = file.toString(); // JavaFile.writeTo would pass each word through an encoder by itself
        Element[] origins = file.typeSpec().originatingElements().toArray(Element[]::new);
        try (Writer out = filer.createSourceFile(name, origins).openWriter()) {
            out.write(source);
        } catch (FilerException e) {
            diagnostics.error(origin, file.typeSpec().name() + ": the processor generates a class of this name for "
                    + origin.getSimpleName() + "; rename the class that has the name");
        } catch (IOException e) {
            diagnostics.error(origin, file.typeSpec().name() + ": the generated class cannot be written ("
                    + e.getMessage() + "); check the directory for generated sources");
        }
    }
}
