package io.kay.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.test.util.ReflectionTestUtils;

import io.kay.fixtures.Slow;

/** Generates {@code docs/reference/routes.md} from the comments of the routes, and checks them against the dispatch. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Slow
class RoutesReferenceTest {

    private static final String KAY = "kay";
    private static final Map<String, String> METHODS =
            Map.of("ReadOperation", "GET", "WriteOperation", "POST", "DeleteOperation", "DELETE");
    private static final Pattern ID = Pattern.compile("(?:id|String ID) = \"(\\w+)\"");
    private static final Pattern ACCESS = Pattern.compile("defaultAccess = Access\\.(\\w+)");

    private final List<RouteSource> sources = RouteSource.all();
    private final List<Route> routes = sources.stream().flatMap(source -> source.routes().stream()).toList();
    private final Map<String, RouteSource> endpoints = new TreeMap<>();
    private final KayDispatch kay = new KayDispatch(this::source);

    RoutesReferenceTest() throws ReflectiveOperationException {
        for (RouteSource source : sources) {
            if (source.nodes(AnnotationTree.class).anyMatch(one -> nameOf(one).endsWith("Endpoint"))) {
                endpoints.put(find(ID, source), source);
            }
        }
    }

    @Test
    void theCommentsDescribeExactlyTheRoutesThatKayDispatches() {
        List<Route> described = routes.stream().filter(route -> route.endpoint().equals(KAY)).toList();

        assertThat(operations(source("KayEndpointWebExtension")).map(one -> one.getName().toString()))
                .as("operations beside which KayDispatch would miss routes")
                .containsExactlyInAnyOrder("system", "find", "change");
        assertThat(described.stream().map(Route::owner)).hasSameElementsAs(kay.targets());
        assertThat(described.stream().map(kay::signature)).hasSameElementsAs(kay.signatures());
    }

    @Test
    void eachOperationOfTheOtherEndpointsDescribesItsRoutes() {
        assertThat(endpoints).hasSizeGreaterThan(1).allSatisfy((id, source) -> {
            if (!id.equals(KAY)) {
                assertThat(source.routes().stream().map(one -> one.method() + " " + one.endpoint() + " " + one.owner()))
                        .hasSameElementsAs(operations(source)
                                .map(one -> methods(one).findFirst().orElseThrow() + " " + id + " " + one.getName())
                                .toList());
            }
        });
    }

    @Test
    void noOtherClassMapsRequests() {
        assertThat(sources.stream()
                .flatMap(source -> source.nodes(ClassTree.class))
                .filter(type -> String.valueOf(type.getExtendsClause()).endsWith("HandlerMapping"))
                .map(type -> type.getSimpleName().toString()))
                .as("the mappings whose routes are described; see RouteSource for how to describe one")
                .containsExactlyInAnyOrder("WebMvcDataMapping", "WebFluxDataMapping", "WebMvcPageMapping",
                        "WebFluxPageMapping", "BrowserWebSocketMapping", "ReactiveBrowserMapping");
    }

    @Test
    void theSocketIsDescribedAtItsDefaultPath() throws ReflectiveOperationException {
        Class<?> properties = Class.forName("io.kay.spring.boot.autoconfigure.KayBrowserProperties");
        List<RecordComponent> components = List.of(properties.getRecordComponents());
        int index = components.stream().map(RecordComponent::getName).toList().indexOf("path");
        String path = properties
                .getDeclaredConstructor(components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new))
                .getParameters()[index].getAnnotation(DefaultValue.class)
                .value()[0];
        Object ticket = ReflectionTestUtils.getField(Class.forName("io.kay.spring.boot.browser.TicketAnswer"), "PATH");

        assertThat(routes.stream().filter(route -> route.endpoint().isEmpty()).map(Route::path))
                .containsExactly(path, path + ticket);
    }

    @Test
    void thePageHasWhatTheCodeGives() throws ReflectiveOperationException {
        Map<String, String> regions = new TreeMap<>();
        regions.put("endpoints", "The default access is " + endpoints.entrySet()
                .stream()
                .map(one -> code(find(ACCESS, one.getValue()).toLowerCase(Locale.ROOT).replace('_', '-')) + " for "
                        + code(one.getKey()))
                .collect(Collectors.joining(", ")) + ".");
        regions.put("jmx", codes(Stream.of("KayEndpoint", "KayEndpointJmxExtension")
                .flatMap(name -> operations(source(name)))
                .map(operation -> operation.getName().toString())));
        for (var region : routes.stream().collect(Collectors.groupingBy(RoutesReferenceTest::region)).entrySet()) {
            regions.put(region.getKey(), tables(region.getValue()));
        }

        GeneratedPage page = new GeneratedPage("routes.md");
        assertThat(page.regions()).containsExactlyInAnyOrderElementsOf(regions.keySet());
        regions.forEach(page::verify);
    }

    private static String region(Route route) {
        if (!route.endpoint().equals(KAY)) {
            return route.endpoint().isEmpty() ? "socket" : route.endpoint();
        }
        return switch (route.below().isEmpty() ? "" : route.below().getFirst()) {
            case "types", "keys", "imports", "corrections", "hot", "backlogged", "large" -> "instances";
            case "panics", "parked", "repair", "dead-letters" -> "failures";
            case "cluster" -> "cluster";
            default -> "system";
        };
    }

    /** One table for each access. Routes share a row if they share their comment and their parameters. */
    private String tables(List<Route> region) throws ReflectiveOperationException {
        Map<String, Map<List<String>, List<String>>> byAccess = new TreeMap<>();
        for (Route route : region.stream().sorted(Comparator.comparing(Route::path)).toList()) {
            byAccess.computeIfAbsent(access(route), _ -> new LinkedHashMap<>())
                    .computeIfAbsent(List.of(parameters(route), route.description()), _ -> new ArrayList<>())
                    .add(route.method() + " " + route.path());
        }
        StringBuilder tables = new StringBuilder();
        byAccess.forEach((access, rows) -> tables.append(GeneratedPage.table(
                List.of(access.isEmpty() ? "route" : "with the access " + code(access), "parameters", "what it does"),
                rows.entrySet()
                        .stream()
                        .map(row -> List.of(codes(row.getValue().stream()), row.getKey().getFirst(),
                                row.getKey().getLast()))
                        .toList()))
                .append('\n'));
        return tables.toString();
    }

    /** Actuator's rule. The routes of imports check for themselves, and refuse even a GET of what they offer. */
    private static String access(Route route) {
        if (route.endpoint().isEmpty()) {
            return "";
        }
        boolean offers = route.owner().equals(KayDispatch.IMPORT) && route.below().size() == 1;
        return route.method().equals("GET") && !offers ? "read-only" : "unrestricted";
    }

    private String parameters(Route route) throws ReflectiveOperationException {
        if (route.path().endsWith("{route}")) {
            return "the route's";
        }
        if (route.endpoint().equals(KAY)) {
            // Each GET takes it, which the page says once.
            return codes(kay.parameters(route).stream().filter(name -> !name.equals("seconds")));
        }
        return codes(Stream.ofNullable(endpoints.get(route.endpoint()))
                .flatMap(RoutesReferenceTest::operations)
                .filter(operation -> operation.getName().contentEquals(route.owner()))
                .flatMap(operation -> operation.getParameters().stream())
                .filter(one -> !one.toString().contains("@Selector") && !one.toString().contains("SecurityContext"))
                .map(one -> one.getName().toString())
                .filter(name -> !route.below().contains("{" + name + "}")));
    }

    private RouteSource source(String name) {
        return sources.stream()
                .filter(source -> source.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("No source of routes is named " + name));
    }

    private static Stream<MethodTree> operations(RouteSource source) {
        return source.nodes(MethodTree.class).filter(method -> methods(method).findAny().isPresent());
    }

    /** The HTTP method of an operation, or none if it is not one. */
    private static Stream<String> methods(MethodTree method) {
        return method.getModifiers()
                .getAnnotations()
                .stream()
                .flatMap(annotation -> Stream.ofNullable(METHODS.get(nameOf(annotation))));
    }

    private static String nameOf(AnnotationTree annotation) {
        String name = annotation.getAnnotationType().toString();
        return name.startsWith("ConditionalOn") ? "" : name;
    }

    private static String find(Pattern pattern, RouteSource source) {
        Matcher found = pattern.matcher(source.nodes(ClassTree.class).findFirst().orElseThrow().toString());
        assertThat(found.find()).as("%s in %s", pattern, source.name()).isTrue();
        return found.group(1);
    }

    private static String codes(Stream<String> texts) {
        return texts.map(RoutesReferenceTest::code).collect(Collectors.joining(", "));
    }

    private static String code(String text) {
        return "`" + text + "`";
    }
}
