package io.kay.readme;

import static io.kay.readme.PageApplication.awaitPage;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriver;
import org.teavm.tooling.TeaVMTargetType;
import org.teavm.tooling.TeaVMTool;
import org.teavm.vm.TeaVMOptimizationLevel;

import io.kay.fixtures.Slow;

/** The page of the guide whose actors are written in Java, compiled by TeaVM, in a headless Chromium. */
@Slow
class JavaPageGuideIT {

    private static final Path GUIDE = Documentation.root().resolve("docs/browser.md");
    private static final Path REFERENCE = Documentation.root().resolve("docs/reference/browser.md");
    private static final String MAIN = "com.example.KayPage";
    private static final int KILOBYTE = 1000;

    @TempDir static Path folder;

    private static PageApplication application;
    private static Path module;

    @BeforeAll
    static void start() throws Exception {
        List<String> sources = new ArrayList<>(Documentation.blocks(REFERENCE, "java"));
        Documentation.blocks(GUIDE, "java")
                .stream()
                .filter(block -> block.contains("RoomController"))
                .forEach(sources::add);
        application = new PageApplication(folder, sources,
                Documentation.blocks(GUIDE, "html").getFirst(), Documentation.blocks(REFERENCE, "js").getFirst(),
                "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'", "-Akay.page=" + MAIN);
        module = compiled(folder.resolve("static/kay"));
    }

    /** Does what the plugin of the guide does. */
    private static Path compiled(Path directory) throws Exception {
        TeaVMTool tool = new TeaVMTool();
        tool.setMainClass(MAIN);
        tool.setTargetType(TeaVMTargetType.WEBASSEMBLY_GC);
        tool.setTargetDirectory(directory.toFile());
        tool.setTargetFileName("actors.wasm");
        tool.setOptimizationLevel(TeaVMOptimizationLevel.ADVANCED);
        tool.setObfuscated(true);
        tool.setStrict(true);
        tool.setClassPath(Stream.concat(Stream.of(folder.toFile()),
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(File::new)).toList());
        try (URLClassLoader classes = new URLClassLoader(new URL[] {folder.toUri().toURL()},
                JavaPageGuideIT.class.getClassLoader())) {
            tool.setClassLoader(classes);
            tool.generate();
        }
        assertThat(tool.getProblemProvider().getSevereProblems()).isEmpty();
        return directory.resolve("actors.wasm");
    }

    @AfterAll
    static void stop() throws IOException {
        if (application != null) {
            application.close();
        }
    }

    @Test
    void aScriptPrintsWhatAnActorInJavaHearsAlsoAfterARestart() throws Exception {
        WebDriver first = application.open();
        assertPrinted(first, "1. Ada: Hello from Java");
        WebDriver second = application.open();
        assertPrinted(second, "1. Ada: Hello from Java");
        assertPrinted(first, "1. Ada: Hello from Java\n2. Ada: Hello from Java");
        second.quit();

        application.restart();

        assertPrinted(first, "1. Ada: Hello from Java\n2. Ada: Hello from Java\n1. Ada: Hello from Java");
    }

    private static void assertPrinted(WebDriver page, String text) {
        awaitPage(() -> assertThat(page.findElement(By.tagName("pre")).getText()).isEqualTo(text));
    }

    /** Most of it is the class library. Whoever adds to it should know. */
    @Test
    void theModuleIsSmall() throws IOException {
        byte[] bytes = Files.readAllBytes(module);
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(bytes);
        }

        assertThat(bytes.length).isLessThan(175 * KILOBYTE);
        assertThat(compressed.size()).isLessThan(70 * KILOBYTE);
    }
}
