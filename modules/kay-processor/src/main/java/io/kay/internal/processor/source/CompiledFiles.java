package io.kay.internal.processor.source;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.annotation.processing.Filer;
import javax.annotation.processing.FilerException;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.util.Elements;
import javax.tools.StandardLocation;

import org.jspecify.annotations.Nullable;

/** Reads class files, and the files beside them, wherever the compiler finds classes: on the class path or in modules. */
public final class CompiledFiles {

    /** Maven compiles tests as a patch of their module, so the main classes lie on the first of these. */
    private static final List<StandardLocation> OF_MODULES = List.of(StandardLocation.PATCH_MODULE_PATH,
            StandardLocation.UPGRADE_MODULE_PATH, StandardLocation.MODULE_PATH, StandardLocation.CLASS_OUTPUT);

    /** @param module the name of a module with a slash behind it, or empty */
    private record Place(StandardLocation location, String module) {}

    private final Filer filer;
    private final Elements elements;
    /** Null until the first read, as the compiler knows no modules when it makes a processor. */
    private @Nullable List<Place> places;

    CompiledFiles(ProcessingEnvironment environment) {
        this.filer = environment.getFiler();
        this.elements = environment.getElementUtils();
    }

    /** Reads the first file with a path such as {@code com/example/Cart.class}. */
    public Optional<byte[]> read(String path) {
        if (places == null) {
            places = Stream.of(Stream.of(new Place(StandardLocation.CLASS_PATH, "")), modules(),
                    Stream.of(new Place(StandardLocation.CLASS_OUTPUT, ""))).flatMap(each -> each).toList();
        }
        return places.stream().flatMap(place -> read(place, path).stream()).findFirst();
    }

    /** Reads what an earlier build has left in the directory for classes. */
    public Optional<byte[]> readOutput(String path) {
        return read(new Place(StandardLocation.CLASS_OUTPUT, ""), path);
    }

    private Stream<Place> modules() {
        return elements.getAllModuleElements()
                .stream()
                .map(module -> module.getQualifiedName().toString())
                .filter(name -> !name.matches("|(java|jdk)\\..*"))
                .flatMap(name -> OF_MODULES.stream().map(location -> new Place(location, name + "/")))
                .filter(this::exists);
    }

    /** The only way to ask is to try. javac throws a NullPointerException if a location lacks the module. */
    private boolean exists(Place place) {
        try {
            filer.getResource(place.location, place.module, "module-info.class");
            return true;
        } catch (FilerException | RuntimeException _) {
            return false;
        } catch (IOException _) {
            return true; // an automatic module or a patch has no such file
        }
    }

    private Optional<byte[]> read(Place place, String path) {
        try (InputStream in = filer.getResource(place.location, place.module, path).openInputStream()) {
            return Optional.of(in.readAllBytes());
        } catch (IOException | IllegalArgumentException | UnsupportedOperationException _) {
            return Optional.empty(); // an IDE may not offer the location at all
        }
    }
}
