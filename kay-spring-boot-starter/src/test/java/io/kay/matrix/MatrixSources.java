package io.kay.matrix;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;

import org.springframework.core.io.ClassPathResource;

/** Writes and compiles the application: {@code matrix/Application.java}, and {@code Holder.java} for each type. */
final class MatrixSources {

    private static final String HEAD = """
            package holders;

            import static holders.Application.*;

            import io.kay.*;
            import io.kay.annotation.*;
            import io.kay.events.*;
            import io.kay.events.history.*;
            import io.kay.index.*;
            import io.kay.repository.KayRepository;
            import io.kay.value.*;
            import java.math.*;
            import java.net.URI;
            import java.time.*;
            import java.util.*;
            import java.util.function.Consumer;
            import org.jspecify.annotations.Nullable;
            import org.springframework.boot.autoconfigure.SpringBootApplication;
            import org.springframework.data.domain.*;
            import org.springframework.data.repository.NoRepositoryBean;
            import org.springframework.web.bind.annotation.*;

            """;

    private MatrixSources() {}

    /** Returns the folder of the classes. A line that ends with the comment "version 1" is only in that version. */
    static Path compile(Path folder, List<TypeRow> rows, int version) throws IOException {
        Map<String, String> sources = rows.stream().collect(Collectors.toMap(TypeRow::holder, MatrixSources::holder));
        Path classes = folder.resolve("version" + version);
        assertThat(javac(classes, sources, version)).as("errors and warnings").isEmpty();
        return classes;
    }

    /** What the compiler says if each type gets the next better index than its row allows. */
    static String refusedIndexes(Path folder, List<TypeRow> rows) throws IOException {
        String fields = rows.stream()
                .map(row -> (row.compared().index.isEmpty() ? "@Index" : "@OrderedIndex")
                        + " @SuppressWarnings(\"kay\") private " + row.declaration() + " field" + row.holder() + ";\n")
                .collect(Collectors.joining());
        return javac(folder.resolve("refused"), Map.of("Refused",
                "@ActorType @ConvertedBy(CodeText.class) public class Refused {\n" + fields + "public void go() {} }"),
                1);
    }

    private static String holder(TypeRow row) {
        return resource("Holder.java").replace("$Holder", row.holder())
                .replace("$Type", row.declaration())
                .replace("$Marked", row.marked())
                .replace("$Unmarked", row.unmarked())
                .replace("$Index", row.compared().index)
                .replace("$Samples", String.join(", ", row.samples().stream().map(TypeRow.Sample::java).toList()));
    }

    private static String javac(Path classes, Map<String, String> actors, int version) throws IOException {
        // The two lints that are off concern the jars of the class path, and annotations that no processor claims.
        List<String> arguments = new ArrayList<>(List.of("-Xlint:all,-path,-processing", "-parameters", "-processor",
                "io.kay.processor.KayProcessor", "-d", Files.createDirectories(classes).toString()));
        Map<String, String> sources = new TreeMap<>(actors);
        sources.put("Application", resource("Application.java"));
        for (Map.Entry<String, String> source : sources.entrySet()) {
            String text = HEAD + source.getValue().replaceAll("(?m)^.*// version [^" + version + "]$", "");
            text = version == 1 ? text : text.replaceFirst("(?s)// The second version ends here.*", "}");
            arguments.add(Files.writeString(classes.resolve(source.getKey() + ".java"), text).toString());
        }
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        ToolProvider.getSystemJavaCompiler().run(null, output, output, arguments.toArray(String[]::new));
        return output.toString(UTF_8);
    }

    static String resource(String name) {
        try {
            return new ClassPathResource("matrix/" + name).getContentAsString(UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
