package io.kay.doclet;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OfferedApiDocletTest {

    @TempDir Path folder;

    @Test
    void theJavadocHasAllButWhatIsMarked() throws Exception {
        write("io/kay/api/Internal", "public @interface Internal { String[] except() default {}; }");
        write("open/Shop", "public class Shop { public void sell() {} @io.kay.api.Internal public void wire() {} }");
        write("open/Cellar", "@io.kay.api.Internal public class Cellar { public static class Pipe {} }");
        write("open/Codec", "@javax.annotation.processing.Generated(\"kay\") public class Codec {}");
        mark("closed", "");
        write("closed/Pump", "public class Pump {}");
        write("io/kay/internal/row/Valve", "public class Valve {}");
        mark("ajar", "(except = {\"Tap\", \"Boiler.Dial\"})");
        write("ajar/Tap", "public class Tap { public void turn() {} }");
        write("ajar/Tape", "public class Tape {}");
        write("ajar/Boiler", "public class Boiler { public void heat() {} public enum Dial { HOT } }");
        Path out = folder.resolve("out");

        Process javadoc = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "javadoc").toString(),
                "-J--add-exports=jdk.javadoc/jdk.javadoc.internal.tool=ALL-UNNAMED", "-docletpath", "target/classes",
                "-doclet", OfferedApiDoclet.class.getName(), "-Xdoclint:none", "-sourcepath", folder.toString(), "-d",
                out.toString(), "open", "closed", "ajar", "io.kay.internal.row").redirectErrorStream(true).start();
        String log = new String(javadoc.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(javadoc.waitFor()).as(log).isZero();
        try (Stream<Path> files = Files.walk(out)) {
            assertThat(files.map(file -> file.getFileName().toString()).filter(name -> name.matches("[A-Z].*html")))
                    .containsExactlyInAnyOrder("Shop.html", "Tap.html", "Boiler.html", "Boiler.Dial.html");
        }
        assertThat(out.resolve("index-all.html")).content()
                .contains("sell()", "turn()", "HOT")
                .doesNotContain("wire()", "heat()", "closed", "Cellar", "Pipe", "io.kay.internal");
        assertThat(out.resolve("open/Shop.html")).content().contains("sell()").doesNotContain("wire()");
    }

    private void write(String name, String code) throws IOException {
        Path file = folder.resolve(name + ".java");
        Files.createDirectories(file.getParent());
        Files.writeString(file, "package " + name.replaceFirst("/\\w+$", "").replace('/', '.') + "; " + code);
    }

    private void mark(String name, String arguments) throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve(name)).resolve("package-info.java"),
                "@io.kay.api.Internal" + arguments + " package " + name + ";");
    }
}
