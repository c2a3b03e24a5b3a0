package io.kay.reference;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

import io.kay.spring.boot.actuate.upload.Importer;

/**
 * Asks the dispatch of the endpoint {@code kay} which routes and parameters it has. It has no table of them, only
 * parsers, so this gives them all short paths of their own words and sees which they accept. They are not public, hence
 * the reflection.
 */
final class KayDispatch {

    /** The owner of the routes that have no target. */
    static final String IMPORT = "ImportRoutes";

    private static final String PACKAGE = "io.kay.spring.boot.actuate.endpoint.";
    /** Stands for any variable of a path, also for one that must be a number. */
    private static final String ANY = "1";
    private static final String OF_ALL = "OfAll";
    private static final String OF_DOMAIN = "OfDomain";
    private static final int MAX_SEGMENTS = 5;
    private static final int MAX_WORDS = 3;

    private final Method parse = method("Target", "parse", 1);
    private final Method parseData = method("DataTarget", "parse", 1);
    private final Method dataRoute = method("DataTarget", "route", 0);
    private final Method importHandler = method(IMPORT, "handler", 3);
    private final List<Object> uploads = new ArrayList<>();
    private final Set<String> words = new TreeSet<>();
    private final Set<String> readable = new TreeSet<>();
    private final Set<String> writable;

    KayDispatch(Function<String, RouteSource> source) throws ReflectiveOperationException {
        Constructor<?> routes = type(IMPORT).getDeclaredConstructors()[0];
        routes.setAccessible(true);
        for (Importer.Kind kind : Importer.Kind.values()) {
            uploads.add(routes.newInstance(null, kind, List.of()));
            words.addAll(List.of(kind.noun + "s", kind.verb));
        }

        Stream.of("Target", "DataTarget", IMPORT).map(source).flatMap(RouteSource::words).forEach(words::add);
        for (Object by : type("DomainRanking$By").getEnumConstants()) {
            words.add(String.valueOf(call(method("DomainRanking$By", "path", 0), by)));
        }
        readable.addAll(source.apply("SystemRoutes").servedTargets("read"));
        readable.addAll(source.apply("ClusterRoutes").servedTargets("read"));
        readable.addAll(source.apply("ClusterRoutes").servedTargets("here"));
        Stream.of(type("DataTarget$Route").getEnumConstants()).forEach(route -> readable.add(route.toString()));
        writable = source.apply("KayEndpointWebExtension").servedTargets("write");
    }

    /** The names of all that a request can read or change. */
    Set<String> targets() {
        Set<String> all = new TreeSet<>(readable);
        all.addAll(writable);
        all.add(IMPORT);
        return all;
    }

    /** All that it serves, in the form of {@link #signature(Route)}. */
    Set<String> signatures() {
        Set<String> all = new TreeSet<>();
        for (String first : words) {
            // Trying three words takes most of the time, and few first words lead anywhere.
            Set<String> found = new TreeSet<>();
            explore(new ArrayList<>(List.of(first)), 1, found);
            if (!found.isEmpty()) {
                explore(new ArrayList<>(List.of(first)), MAX_WORDS - 1, all);
            }
        }
        return all;
    }

    private void explore(List<String> path, int moreWords, Set<String> found) {
        String target = target(path);
        if (!target.startsWith("Nothing") && needsEachWord(path, target)) {
            for (String method : List.of("GET", "POST")) {
                if (target.equals(IMPORT) ? isImport(method, path)
                        : (method.equals("GET") ? readable : writable).contains(target)) {
                    found.add(signature(method, path, target));
                }
            }
        }
        if (path.size() < MAX_SEGMENTS) {
            path.add(ANY);
            explore(path, moreWords, found);
            for (String word : moreWords > 0 ? words : Set.<String>of()) {
                path.set(path.size() - 1, word);
                explore(path, moreWords - 1, found);
            }
            path.removeLast();
        }
    }

    /** Else a word is just the value of a variable. */
    private boolean needsEachWord(List<String> path, String target) {
        return IntStream.range(0, path.size()).filter(at -> !path.get(at).equals(ANY)).allMatch(at -> {
            List<String> without = new ArrayList<>(path);
            without.set(at, ANY);
            return !target(without).equals(target);
        });
    }

    /** The method, the shape of the path and the target, as the comment of a route claims them. */
    String signature(Route route) {
        List<String> path = example(route);
        boolean ofEachDomain = !route.owner().equals(OF_ALL) && target(path).equals(OF_ALL);
        return signature(route.method(), ofEachDomain ? path.subList(1, path.size()) : path, route.owner());
    }

    private String signature(String method, List<String> path, String target) {
        List<String> shape = new ArrayList<>(path);
        if (target.equals(OF_ALL) || target.equals(OF_DOMAIN)) {
            shape = shape.subList(0, target.equals(OF_ALL) ? 1 : 3); // another route follows
        } else if (target(Stream.concat(path.stream(), Collections.nCopies(MAX_SEGMENTS, ANY).stream()).toList())
                .equals(target)) {
            shape.removeIf(ANY::equals); // it takes any number of variables
        }
        return method + " " + String.join("/", shape) + " " + target;
    }

    /** The names that the check of parameters offers when it refuses one. */
    List<String> parameters(Route route) throws ReflectiveOperationException {
        List<String> path = example(route);
        List<String> unknown = List.of("unknown");
        if (route.owner().equals(IMPORT)) {
            return route.method().equals("GET") ? List.of()
                    : importOptions(path.getLast().equals("import") ? "RequestOptions" : "Corrector");
        }
        try {
            Object data = call(parseData, null, path);
            if (data != null) {
                Object which = Objects.requireNonNull(call(dataRoute, data));
                accessible(type("KnownParameters").getDeclaredMethod("require", which.getClass(), Collection.class))
                        .invoke(null, which, unknown);
            } else if (route.method().equals("GET")) {
                method("KnownParameters", "requireForRead", 2).invoke(null, path, unknown);
            } else {
                method("KnownParameters", "requireForChange", 2).invoke(null, parsed(path), unknown);
            }
        } catch (InvocationTargetException refusal) {
            String[] parts = String.valueOf(Objects.requireNonNull(refusal.getCause()).getMessage())
                    .split("; it takes ", -1);
            if (parts.length != 2) {
                throw refusal;
            }
            return List.of(parts[1].split(", ", -1));
        }
        throw new AssertionError(route + " accepts any parameter; add it to KnownParameters");
    }

    private static List<String> importOptions(String owner) throws ReflectiveOperationException {
        Field names = Class.forName("io.kay.imports." + owner).getDeclaredField("NAMES");
        names.setAccessible(true);
        return ((List<?>) names.get(null)).stream().map(String::valueOf).toList();
    }

    /** A path that matches the route. */
    private static List<String> example(Route route) {
        return route.below().isEmpty() ? List.of("system")
                : route.below()
                        .stream()
                        .map(part -> part.equals("{route}") ? "snapshots" : part.startsWith("{") ? ANY : part)
                        .toList();
    }

    /** Asks in the order of {@code DataMapping}. */
    private String target(List<String> path) {
        if (isImport("GET", path) || isImport("POST", path)) {
            return IMPORT;
        }
        String target = parsed(path).getClass().getSimpleName();
        Object data = call(parseData, null, path);
        if (data == null || target.equals(OF_DOMAIN)) {
            return target;
        }
        return path.getFirst().equals("cluster") ? OF_ALL : String.valueOf(call(dataRoute, data));
    }

    private Object parsed(List<String> path) {
        return Objects.requireNonNull(call(parse, null, (Object) path.toArray(String[]::new)));
    }

    private boolean isImport(String method, List<String> path) {
        return uploads.stream()
                .anyMatch(routes -> call(importHandler, routes, method, path, Function.identity()) != null);
    }

    private static @Nullable Object call(Method method, @Nullable Object receiver, Object... arguments) {
        try {
            return method.invoke(receiver, arguments);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(method.toString(), e);
        }
    }

    private static Method method(String type, String name, int parameters) {
        return accessible(Stream.of(type(type).getDeclaredMethods())
                .filter(one -> one.getName().equals(name) && one.getParameterCount() == parameters)
                .findFirst()
                .orElseThrow(() -> new AssertionError(type + " has no method " + name)));
    }

    private static Method accessible(Method method) {
        method.setAccessible(true);
        return method;
    }

    private static Class<?> type(String name) {
        return ClassUtils.resolveClassName(PACKAGE + name, null);
    }
}
