package io.kay.internal.processor.write.page;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.JavaFile;
import com.palantir.javapoet.MethodSpec;
import com.palantir.javapoet.TypeSpec;
import org.jspecify.annotations.Nullable;

import io.kay.internal.processor.source.Diagnostics;
import io.kay.internal.processor.source.MessageDeclaration;
import io.kay.internal.processor.source.Mirrors;
import io.kay.internal.processor.source.Names;
import io.kay.internal.processor.write.LayoutCode;

/** Writes the main class of a page whose actors run as WebAssembly, if an option names it. */
public final class PageProgramWriter {

    /** The option with the name of the class. */
    public static final String OPTION = "kay.page";

    private static final ClassName PAGE_START = ClassName.get("io.kay.browser", "PageStart");
    private static final ClassName PAGE_PROGRAM = ClassName.get("io.kay.browser", "PageProgram");
    private static final ClassName WEB_ASSEMBLY_PAGE = ClassName.get("io.kay.browser", "WebAssemblyPage");

    private final Mirrors mirrors;
    private final Diagnostics diagnostics;
    private final @Nullable String name;
    private final List<TypeElement> types = new ArrayList<>();
    private boolean written;

    public PageProgramWriter(Mirrors mirrors, Diagnostics diagnostics, ProcessingEnvironment environment) {
        this.mirrors = mirrors;
        this.diagnostics = diagnostics;
        this.name = environment.getOptions().get(OPTION);
    }

    /** Notes classes of this compilation. */
    public void note(List<TypeElement> more) {
        types.addAll(more);
    }

    /** The class, once all others are there. Empty if nobody asked for it, or if the compilation has no page. */
    public Optional<JavaFile> write() {
        Optional<TypeElement> actorType =
                types.stream().filter(type -> livesInPages(type, Names.ACTOR_TYPE)).findFirst();
        List<TypeElement> starts = types.stream().filter(this::isStart).toList();
        if (name == null || written || (starts.isEmpty() && actorType.isEmpty())) {
            return Optional.empty();
        }
        written = true;
        if (starts.isEmpty()) {
            diagnostics.error(actorType.orElseThrow(), Names.display(actorType.orElseThrow())
                    + " lives in pages, but nothing starts its instances; write a class that implements PageStart");
        } else if (starts.size() > 1) {
            diagnostics.error(starts.getLast(),
                    Names.display(starts.getLast()) + ": a page is started by one class, but "
                            + Names.display(starts.getFirst()) + " also implements PageStart; join them");
        } else if (!mirrors.isPublic(starts.getFirst()) || !hasPublicConstructor(starts.getFirst())) {
            diagnostics.error(starts.getFirst(),
                    Names.display(starts.getFirst()) + " starts the actors of a page; make it"
                            + " public, with a public constructor without parameters");
        } else {
            return Optional.of(file(ClassName.bestGuess(name), starts.getFirst()));
        }
        return Optional.empty();
    }

    private boolean isStart(TypeElement type) {
        return type.getKind() == ElementKind.CLASS && !type.getModifiers().contains(Modifier.ABSTRACT)
                && mirrors.as(type.asType(), PAGE_START).isPresent();
    }

    private static boolean hasPublicConstructor(TypeElement type) {
        return ElementFilter.constructorsIn(type.getEnclosedElements())
                .stream()
                .filter(constructor -> constructor.getParameters().isEmpty())
                .map(ExecutableElement::getModifiers)
                .anyMatch(modifiers -> modifiers.contains(Modifier.PUBLIC));
    }

    // public final class KayPage {
    //     private KayPage() {}
    //
    //     public static void main(String[] arguments) {
    //         WebAssemblyPage.start(new PageProgram(new Begin(),
    //                 List.of(new Walker__ActorType()),
    //                 List.of(new Tile_Paper__ActorTrait()),
    //                 List.of(Tile__Codecs.Enter__Codec.INSTANCE)));
    //     }
    // }
    private JavaFile file(ClassName page, TypeElement start) {
        CodeBlock actorTypes = definitions(types.stream()
                .filter(type -> livesInPages(type, Names.ACTOR_TYPE))
                .map(type -> CodeBlock.of("new $T()", Names.definition(ClassName.get(type)))));
        CodeBlock traits = definitions(types.stream()
                .filter(type -> livesInPages(type, Names.ACTOR_TRAIT))
                .map(type -> CodeBlock.of("new $T()", Names.traitDefinition(ClassName.get(type)))));
        CodeBlock messages = definitions(types.stream()
                .filter(type -> mirrors.has(type, Names.FROM_BROWSER)
                        && MessageDeclaration.of(type, mirrors).isPresent())
                .filter(type -> isVisible(type, page))
                .map(type -> CodeBlock.of("$T.INSTANCE", Names.codec(ClassName.get(type)))));
        MethodSpec main = MethodSpec.methodBuilder("main")
                .addJavadoc("Called when the page has loaded the module.\n")
                .addModifiers(Modifier.PUBLIC, Modifier.STATIC)
                .addParameter(String[].class, "arguments")
                .addStatement("$T.start(new $T(new $T(),\n$L,\n$L,\n$L))", WEB_ASSEMBLY_PAGE, PAGE_PROGRAM,
                        ClassName.get(start), actorTypes, traits, messages)
                .build();
        TypeSpec.Builder program = TypeSpec.classBuilder(page)
                .addJavadoc("The program of a page: all actors that live in pages. TeaVM compiles it to WebAssembly.\n")
                .addAnnotations(Names.generatedAnnotations(mirrors, start))
                .addModifiers(Modifier.PUBLIC, Modifier.FINAL)
                .addMethod(MethodSpec.constructorBuilder().addModifiers(Modifier.PRIVATE).build())
                .addMethod(main);
        types.forEach(program::addOriginatingElement);
        return JavaFile.builder(page.packageName(), program.build()).indent("    ").build();
    }

    /** A codec is as visible as its message. */
    private boolean isVisible(TypeElement message, ClassName page) {
        return mirrors.isPublic(message) || ClassName.get(message).packageName().equals(page.packageName());
    }

    private boolean livesInPages(Element type, ClassName kind) {
        return mirrors.has(type, kind) && mirrors.has(type, Names.IN_BROWSER);
    }

    private static CodeBlock definitions(Stream<CodeBlock> elements) {
        return LayoutCode.listOf(elements.toList(), ",\n");
    }
}
