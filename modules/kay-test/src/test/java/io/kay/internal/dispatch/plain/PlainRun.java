package io.kay.internal.dispatch.plain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.CodeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

import io.kay.ActorSystem;
import io.kay.Actors;
import io.kay.SnapshotSettings;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.failure.HandlerFailedException;
import io.kay.internal.guard.ActorClasses;
import io.kay.test.ActorTestKit;

/** Makes the same random calls of a {@link RandomProgram} on kay and on ordinary objects, and compares each answer and all fields. */
final class PlainRun {

    static final String DIFFERS = "kay and an ordinary object agree";
    static final String UNSEEN = "a field that the scan has not seen holds no instance's value";
    static final String KEPT = "what a call has left behind shows its own instance";
    private static final int CALLS = 600;

    private final Random random;
    private final Map<String, Object> objects = new HashMap<>();
    private final Map<Supplier<?>, Object> kept = new HashMap<>();
    private final Map<Class<?>, Map<String, Field>> fields = new HashMap<>();
    private Class<?> type;

    private PlainRun(long seed, Class<?> type) {
        this.random = new Random(seed);
        this.type = type;
    }

    static void compile(Compiler compiler, long seed, Path directory) throws IOException {
        Path library = directory.resolve("library");
        Path jar = directory.resolve("library.jar");
        assertThat(compiler.compile(library, List.of(), RandomProgram.LIBRARY, "-parameters")).isEmpty();
        ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "cf", jar.toString(), "-C", library.toString(), ".");
        assertThat(compiler.compile(directory.resolve("1"), List.of(jar), RandomProgram.source(seed, false)))
                .isEmpty();
    }

    /** Adds the second version to what was {@linkplain #compile compiled}. */
    static void compileUpgrade(Compiler compiler, long seed, Path directory) throws IOException {
        assertThat(compiler.compile(directory.resolve("2"), List.of(directory.resolve("library.jar")),
                RandomProgram.source(seed, true))).isEmpty();
    }

    static void withCrashes(long seed, Path directory, boolean sharedObject) throws Exception {
        PlainRun run = new PlainRun(seed, load(directory, "1", sharedObject));
        try (ActorTestKit kay =
                ActorTestKit.of(run.type).commits().failurePolicy(FailurePolicy.UNDO).seed(seed).allowFailures()) {
            for (int life = 0; life < 3; life++) {
                run.call(kay.system(), CALLS);
                kay.crash();
            }
        }
    }

    static void withAnUpgrade(long seed, Path directory) throws Exception {
        PlainRun run = new PlainRun(seed, Object.class);
        for (String version : List.of("1", "2")) {
            run.type = load(directory, version, false);
            for (Map.Entry<String, Object> object : run.objects.entrySet()) {
                object.setValue(run.copy(object.getValue()));
            }
            try (Engine kay = new ActorSystemBuilder().actorType(run.type)
                    .failurePolicy(FailurePolicy.UNDO)
                    .askTimeout(Duration.ofMinutes(1))
                    .snapshots(SnapshotSettings.in(directory.resolve("data")))
                    .launcher(it -> it.disposableState()) // else the code of Eclipse's compiler is refused
                    .start()) {
                run.call(kay, CALLS);
            }
        }
    }

    private void call(ActorSystem kay, int times) throws Exception {
        Queue<?> left = (Queue<?>) type.getField("KEPT").get(null);
        for (int i = 0; i < times; i++) {
            String key = "key" + random.nextInt(6);
            String method = random.nextInt(6) > 0 ? "h" + random.nextInt(RandomProgram.HANDLERS)
                    : List.of("annotate", "keep", "hand", "mark").get(random.nextInt(4));
            long n = random.nextInt(100);
            if (method.equals("keep")) {
                keepInAll(kay.actors(type), left);
                continue;
            }
            Object object = objects.containsKey(key) ? objects.get(key) : born(key);
            Object before = copy(object);
            String expected = outcome(object, method, n);
            objects.put(key, expected.startsWith("throws") ? before : object);
            Object shown = left.isEmpty() ? null : ((Supplier<?>) left.remove()).get();

            Object reference = kay.actors(type).of(key);
            assertThat(outcome(reference, method, n)).as("%s on %s(%d)", DIFFERS, method, n).isEqualTo(expected);
            assertThat(outcome(reference, "peek", 0)).as(UNSEEN).isEqualTo("0");
            assertThat(outcome(reference, "all", 0)).as("%s after %s(%d)", DIFFERS, method, n)
                    .isEqualTo(outcome(objects.get(key), "all", 0));
            if (shown != null) {
                kept.put((Supplier<?>) left.remove(), shown);
            }
        }
        kept.forEach((lambda, shown) -> assertThat(lambda.get()).as(KEPT).isEqualTo(shown));
    }

    /** A broadcast calls one handler for all instances in one turn. */
    private <A> void keepInAll(Actors<A> actors, Queue<?> left) {
        objects.values().forEach(object -> outcome(object, "keep", 0));
        List<Object> expected = drain(left);
        // A first call that has thrown or only read has left no instance for the broadcast. A void method leaves one.
        objects.keySet().forEach(key -> outcome(actors.of(key), "keep", 0));
        assertThat(drain(left)).as(KEPT).containsExactlyInAnyOrderElementsOf(expected);
        actors.send(actors.all(), each -> outcome(each, "keep", 0));
        objects.keySet().forEach(key -> outcome(actors.of(key), "all", 0));
        assertThat(drain(left)).as(KEPT).containsExactlyInAnyOrderElementsOf(expected);
    }

    private static List<Object> drain(Queue<?> left) {
        List<Object> shown = left.stream().<Object>map(lambda -> ((Supplier<?>) lambda).get()).toList();
        left.clear();
        return shown;
    }

    private String outcome(Object target, String method, long n) {
        try {
            return String.valueOf(type.getMethod(method, long.class).invoke(target, n));
        } catch (ReflectiveOperationException e) {
            return "throws "
                    + (e.getCause() instanceof HandlerFailedException failure ? failure.getCause() : e.getCause());
        }
    }

    private Object born(String key) throws ReflectiveOperationException {
        Object object = type.getConstructor().newInstance();
        fields(type).get("name").set(object, key);
        return object;
    }

    /** A copy in the current version of the class. New fields keep the values of their initializers. */
    private Object copy(Object object) throws ReflectiveOperationException {
        Object copy = born("");
        Map<String, Field> now = fields(type);
        for (Field field : fields(object.getClass()).values()) {
            now.getOrDefault(field.getName(), now.get("renamed")).set(copy, copyValue(field.get(object)));
        }
        return copy;
    }

    private Object copyValue(Object value) throws ReflectiveOperationException {
        if (value == null) {
            return null;
        }
        Class<?> now = Class.forName(value.getClass().getName(), false, type.getClassLoader());
        if (value instanceof Collection<?> elements) {
            Collection<Object> copy = value instanceof Set ? new LinkedHashSet<>() : new ArrayList<>();
            for (Object element : elements) {
                copy.add(copyValue(element));
            }
            return copy;
        } else if (now.getSimpleName().equals("Crate")) {
            Object copy = now.getConstructor().newInstance();
            for (Field field : value.getClass().getFields()) {
                now.getField(field.getName()).set(copy, copyValue(field.get(value)));
            }
            return copy;
        } else if (value instanceof Record) {
            List<Object> components = new ArrayList<>();
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                components.add(component.getAccessor().invoke(value));
            }
            return now.getConstructors()[0].newInstance(components.toArray());
        }
        return switch (value) {
            case Map<?, ?> map -> {
                Map<Object, Object> copy = new TreeMap<>();
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    copy.put(copyValue(entry.getKey()), copyValue(entry.getValue()));
                }
                yield copy;
            }
            case long[] numbers -> numbers.clone();
            case Date date -> date.clone();
            case Optional<?> optional -> Optional.ofNullable(copyValue(optional.orElse(null)));
            case byte[] bytes -> bytes.clone();
            case Enum<?> constant -> now.getEnumConstants()[constant.ordinal()];
            default -> value;
        };
    }

    private Map<String, Field> fields(Class<?> owner) {
        return fields.computeIfAbsent(owner, _ -> ActorClasses.fields(owner)
                .stream()
                .filter(Field::trySetAccessible)
                .collect(Collectors.toMap(Field::getName, field -> field)));
    }

    /**
     * As an agent might, this changes the class after its file was written: {@code peek} reads a field that the scan does not find there.
     *
     * @param sharedObject plants a fault, by which {@code peek} and {@code mark} run on one object
     */
    private static Class<?> load(Path directory, String version, boolean sharedObject) throws Exception {
        URL classes = directory.resolve(version).toUri().toURL();
        Map<String, String> swapped = sharedObject ? Map.of("decoy", "b", "own$2", "own$1") : Map.of("decoy", "b");
        return new URLClassLoader(new URL[] {classes, directory.resolve("library.jar").toUri().toURL()},
                PlainRun.class.getClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (!name.matches("app.Subject(__Plain)?")) {
                    return super.findClass(name);
                }
                try {
                    ClassFile files = ClassFile.of();
                    byte[] bytes = files.transformClass(
                            files.parse(directory.resolve(version).resolve(name.replace('.', '/') + ".class")),
                            ClassTransform.transformingMethodBodies(
                                    method -> method.methodName().stringValue().matches("peek|on.mark"),
                                    (code, element) -> {
                                        if (element instanceof FieldInstruction field
                                                && swapped.containsKey(field.name().stringValue())) {
                                            code.fieldAccess(field.opcode(), field.owner().asSymbol(),
                                                    swapped.get(field.name().stringValue()), field.typeSymbol());
                                        } else {
                                            code.with(element);
                                        }
                                    }));
                    return defineClass(name, bytes, 0, bytes.length, new CodeSource(classes, (CodeSigner[]) null));
                } catch (IOException e) {
                    throw new ClassNotFoundException(name, e);
                }
            }
        }.loadClass("app.Subject");
    }
}
