package io.kay.internal.processor.write.page;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.model.MessageModel;
import io.kay.internal.processor.model.Shape;
import io.kay.internal.processor.model.Shapes;
import io.kay.internal.processor.read.DeclaredMessages;
import io.kay.internal.processor.read.MessageReader;
import io.kay.internal.processor.read.RefusalReader;
import io.kay.internal.processor.read.ShapeReader;
import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.Members;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.source.TypeQualifier;

/**
 * Writes the files that pages import, if an option names a folder for them: two for each package with refusals or messages for
 * pages, and those of {@code kay-browser}, which they use. Looks at whole packages, so that the files are complete when an IDE
 * compiles one class.
 */
public final class PageFiles {

    /** The option with the folder. */
    public static final String OPTION = "kay.typescript";

    /** A package: javac finds nothing below META-INF of a jar. */
    private static final String RUNTIME = "io/kay/browser/";
    private static final List<String> RUNTIME_FILES = List.of("kay.d.ts", "kay.js", "actors.js", "connection.js",
            "frames.js", "link.js", "reconnect.js", "schema.js", "values.js");
    /** Only for pages with actors written in Java. */
    private static final List<String> JAVA_FILES =
            List.of("java.d.ts", "java.js", "shared-link.js", "webassembly.js");

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final MessageReader messageReader;
    private final @Nullable String folder;
    private final boolean hasJava;
    /** By name, with a class of this compilation to report at. */
    private final SequencedMap<String, TypeElement> packages = new TreeMap<>();

    public PageFiles(Mirrors mirrors, Diagnostics diagnostics, MessageReader messageReader,
            ProcessingEnvironment environment) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.messageReader = messageReader;
        this.folder = environment.getOptions().get(OPTION);
        this.hasJava = environment.getOptions().containsKey(PageProgramWriter.OPTION);
    }

    /** Notes that a package has changed. */
    public void note(TypeElement type) {
        packages.putIfAbsent(mirrors.packageOf(type).getQualifiedName().toString(), type);
    }

    /**
     * Writes the files of all packages that have changed.
     *
     * @param known the messages of this compilation
     */
    public void write(List<MessageDeclaration> known) {
        if (folder == null) {
            return;
        }
        Path target = Path.of(folder);
        boolean any = false;
        for (var entry : packages.entrySet()) {
            any |= write(mirrors.packageOf(entry.getValue()), known, entry.getValue(), target);
        }
        if (any) {
            TypeElement where = packages.firstEntry().getValue();
            copyRuntime(RUNTIME_FILES, target, where);
            copyRuntime(hasJava ? JAVA_FILES : List.of(), target, where);
        }
    }

    /** Whether the package contains something for pages. */
    private boolean write(PackageElement packageElement, List<MessageDeclaration> known, TypeElement where,
            Path target) {
        List<TypeElement> types = withNested(packageElement).toList();
        List<MessageModel> messages = types.stream()
                .flatMap(type -> MessageDeclaration.of(type, mirrors).stream())
                .flatMap(message -> model(message).stream())
                .toList();
        List<TypeElement> traits = types.stream()
                .filter(type -> mirrors.has(type, Names.ACTOR_TRAIT) && mirrors.has(type, Names.IN_BROWSER))
                .toList();
        String name = packageElement.getQualifiedName().toString();
        String file = packageElement.isUnnamed() ? "unnamed" : name;
        Map<TypeElement, Shape> keys = keys(types, messages);
        List<MessageModel> refusals = types.stream()
                .flatMap(type -> new RefusalReader(mirrors, diagnostics, messageReader).read(type).stream())
                // Most refusals never reach a page, so one that pages cannot read is no error. They get its text.
                .filter(refusal -> Shapes.beyondPages(refusal.shape()).isEmpty())
                .toList();
        if (messages.isEmpty() && traits.isEmpty() && keys.isEmpty() && refusals.isEmpty()) {
            delete(target.resolve(file + ".js"), where);
            delete(target.resolve(file + ".d.ts"), where);
            return false;
        }
        PageModule module = new PageModule(mirrors, name);
        messages.forEach(module::add);
        keys.forEach(module::addKey);
        refusals.forEach(module::addRefusal);
        for (TypeElement trait : traits) {
            List<MessageModel> ofTrait = DeclaredMessages.of(trait, known, mirrors)
                    .stream()
                    .flatMap(message -> model(message).stream())
                    .toList();
            ofTrait.stream().filter(message -> !messages.contains(message)).forEach(module::add);
            module.addTrait(trait, ofTrait);
        }
        write(target.resolve(file + ".js"), module.script().getBytes(StandardCharsets.UTF_8), where);
        write(target.resolve(file + ".d.ts"), module.declarations().getBytes(StandardCharsets.UTF_8), where);
        return true;
    }

    /** The keys of the actor types that get these messages, or that let pages send those of their traits. */
    private Map<TypeElement, Shape> keys(List<TypeElement> types, List<MessageModel> messages) {
        Stream<TypeElement> recipients =
                messages.stream().map(message -> mirrors.element(message.declaration().recipient().orElseThrow()));
        Map<TypeElement, Shape> keys = new LinkedHashMap<>();
        Stream.concat(recipients, types.stream().filter(type -> mirrors.has(type, Names.FROM_BROWSER)))
                .filter(type -> mirrors.has(type, Names.ACTOR_TYPE))
                .distinct()
                .forEach(type -> key(type).ifPresent(key -> keys.put(type, key)));
        return keys;
    }

    private Optional<Shape> key(TypeElement type) {
        Members members = new Members(mirrors, type);
        ShapeReader shapes = new ShapeReader(mirrors, diagnostics, mirrors.packageOf(type),
                TypeQualifier.forSubclass(type, mirrors), ShapeReader.Usage.KEY);
        return members.key()
                .flatMap(getter -> shapes.read(members.valueType(getter), type, Members.path(getter)));
    }

    private static Stream<TypeElement> withNested(Element element) {
        return ElementFilter.typesIn(element.getEnclosedElements())
                .stream()
                .flatMap(type -> Stream.concat(Stream.of(type), withNested(type)));
    }

    /** The model of a message that pages send or receive. */
    private Optional<MessageModel> model(MessageDeclaration message) {
        return messageReader.read(message).filter(model -> model.browser().isPresent());
    }

    private void copyRuntime(List<String> files, Path target, TypeElement where) {
        for (String file : files) {
            Optional<byte[]> content = mirrors.compiled().read(RUNTIME + file);
            if (content.isEmpty()) {
                diagnostics.error(where,
                        "The option " + OPTION + " needs " + file + " of kay-browser; add the dependency"
                                + " io.kay:kay-browser");
                return;
            }
            write(target.resolve(file), content.get(), where);
        }
    }

    /** Leaves a file alone that has this content already, as tools may watch it. */
    private void write(Path file, byte[] content, TypeElement where) {
        try {
            if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
                Files.createDirectories(file.toAbsolutePath().getParent());
                Files.write(file, content);
            }
        } catch (IOException e) {
            diagnostics.error(where, file + " cannot be written (" + e + "); check the option " + OPTION);
        }
    }

    /** Deletes a file that an earlier compilation has written. */
    private void delete(Path file, TypeElement where) {
        try {
            if (Files.exists(file) && Files.readString(file).startsWith(PageModule.HEADER)) {
                Files.delete(file);
            }
        } catch (IOException e) {
            diagnostics.error(where, file + " is out of date and cannot be deleted (" + e + "); delete it");
        }
    }
}
