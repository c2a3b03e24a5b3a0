package io.kay.stored;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.kay.ActorSystem;
import io.kay.Id;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.internal.storage.file.FastDisk;
import io.kay.stored.Keyed.Day;
import io.kay.stored.Keyed.Kind;
import io.kay.stored.Keyed.Sensor;
import io.kay.stored.Notebook.Content;

/** What a released commit stored before {@code kill -9} opens whole, and the system goes on from it. */
@Slow
@Promise(page = "docs/upgrading.md", value = "What a release has stored opens whole, and the system goes on from it")
class StoredDirectoriesTest {

    /** More than have died, so that their slots are used again. */
    private static final int BIRTHS = 60;
    /** Each start changes the state. The second finds that in commits, the third finds it in a snapshot. */
    private static final int STARTS = 3;

    @TempDir private Path directory;

    static List<Path> plain() throws IOException {
        return Stored.of("plain");
    }

    static List<Path> keyed() throws IOException {
        return Stored.of("keyed");
    }

    @ParameterizedTest
    @MethodSource("plain")
    void everyNotebookIsAsItWas(Path stored) throws IOException {
        List<Long> given = new ArrayList<>(Stored.copy(stored, directory));
        assertThat(given).hasSize(Notebook.ALL);
        Map<Long, Content> living = storedNotebooks(given);

        for (int run = 1; run <= STARTS; run++) {
            try (ActorSystem system = FastDisk.use(Writing.builder(directory)).actorType(Notebook.class).start()) {
                assertNotebooks(system, given, living);
                changeNotebooks(system, given, living);
                assertThat(given).doesNotHaveDuplicates();
                assertNotebooks(system, given, living);
                if (run == 2) {
                    system.snapshot().join();
                }
            }
        }
    }

    /** By id: what {@link Notebook#main} leaves. */
    private static Map<Long, Content> storedNotebooks(List<Long> given) {
        Map<Long, Content> living = new HashMap<>();
        for (int i = 0; i < Notebook.ALL; i++) {
            List<Long> notes = new ArrayList<>();
            if (i < Notebook.IN_SNAPSHOT) {
                notes.add((long) i);
            }
            notes.add(77L);
            if (i % 10 == 1) {
                notes.add(1L - i);
            }
            boolean burnt = i % 10 == 2 || (i % 10 == 9 && i < Notebook.IN_SNAPSHOT);
            if (!burnt) {
                long refersTo = given.get(i % 10 == 0 ? Notebook.ALL - 1 - i : i);
                living.put(given.get(i), new Content(Notebook.birth(i), refersTo, notes));
            }
        }
        return living;
    }

    private static void changeNotebooks(ActorSystem system, List<Long> given, Map<Long, Content> living) {
        long note = given.size();
        system.send(system.all(Notebook.class), new Notebook.Note(note));
        living.replaceAll((_, old) -> new Content(old.begin(), old.refersTo(),
                Stream.concat(old.notes().stream(), Stream.of(note)).toList()));
        assertNotebooks(system, given, living); // the broadcast has ended before the births
        for (int i = 0; i < BIRTHS; i++) {
            Notebook.Begin birth = Notebook.birth(given.size());
            long id = system.spawn(birth).bits();
            given.add(id);
            living.put(id, new Content(birth, id, List.of()));
        }
    }

    private static void assertNotebooks(ActorSystem system, List<Long> given, Map<Long, Content> living) {
        living.forEach((id, content) -> assertThat(system.ask(new Id<Notebook>(id), new Notebook.Read()).join())
                .isEqualTo(content));
        assertThat(system.collect(system.all(Notebook.class), new Notebook.Read(), Collectors.counting()).join())
                .isEqualTo(living.size());
        for (long id : given) {
            if (!living.containsKey(id)) {
                assertThat(system.actors(Notebook.class).inspect(new Id<>(id)).join()).isEmpty();
            }
        }
        assertThat(system.panics()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("keyed")
    void everyKeyFindsItsInstanceAndColumnsAreAsTheyWere(Path stored) throws IOException {
        List<Long> given = new ArrayList<>(Stored.copy(stored, directory));
        assertThat(given).hasSize(Keyed.KINDS.stream().mapToInt(Kind::count).sum());
        Map<Class<?>, List<Long>> ids = new HashMap<>();
        int from = 0;
        for (Kind<?, ?> kind : Keyed.KINDS) {
            ids.put(kind.type(), new ArrayList<>(given.subList(from, from + kind.count())));
            from += kind.count();
        }
        List<Long> measured = new ArrayList<>();

        for (int run = 1; run <= STARTS; run++) {
            try (ActorSystem system = FastDisk.use(Keyed.builder(directory)).start()) {
                for (Kind<?, ?> kind : Keyed.KINDS) {
                    List<Long> ofKind = ids.getOrDefault(kind.type(), List.of());
                    assertInstances(system, kind, ofKind);
                    if (!kind.type().equals(Keyed.ByEnum.class)) { // all its keys are taken
                        ofKind.add(kind.findOrSpawn(system, ofKind.size()).bits());
                        given.add(ofKind.getLast());
                    }
                }
                assertThat(given).doesNotHaveDuplicates();
                assertSensors(system, measured);
                system.send(system.all(Sensor.class), new Sensor.Measure(run));
                measured.add((long) run);
                assertSensors(system, measured);
                if (run == 2) {
                    system.snapshot().join();
                }
            }
        }
    }

    private static <A> void assertInstances(ActorSystem system, Kind<A, ?> kind, List<Long> ids) {
        for (int i = 0; i < ids.size(); i++) {
            Id<A> id = new Id<>(ids.get(i));
            assertThat(system.find(kind.address(i)).join()).as("%s", kind.address(i)).contains(id);
            assertThat(system.actors(kind.type()).inspect(id).join().orElseThrow().state()).containsEntry("number", i);
        }
        assertThat(kind.findOrSpawn(system, 0).bits()).isEqualTo(ids.getFirst());
    }

    private static void assertSensors(ActorSystem system, List<Long> measured) {
        for (int i = 0; i < Keyed.SENSORS.count(); i++) {
            List<Long> values = new ArrayList<>(List.of((long) i, (long) -i));
            values.addAll(measured);
            assertThat(system.ask(Keyed.SENSORS.address(i), new Sensor.Read()).join())
                    .isEqualTo(new Sensor.Content("sensor " + i, i % 2 == 1, Day.values()[i % 7], i / 2.0, values));
        }
    }

    @Test
    void everyVersionThatIsWrittenHasAStoredFile() throws IOException {
        try (ActorSystem system = Writing.builder(directory).actorType(Notebook.class).start()) {
            system.ask(system.spawn(Notebook.birth(0)), new Notebook.Read()).join();
            system.snapshot().join();
        }
        Set<String> written = formats(directory);

        assertThat(written).hasSize(3);
        for (String program : List.of("plain", "keyed")) {
            assertThat(formats(Stored.ROOT.resolve(program)))
                    .as("A new format needs a new directory in stored/%s: run the main method of Notebook or Keyed",
                            program)
                    .containsAll(written);
        }
    }

    /** As the files state them. */
    private static Set<String> formats(Path root) throws IOException {
        Set<String> formats = new HashSet<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.equals("manifest")) {
                    formats.add(Files.readAllLines(file).getFirst());
                } else if (name.matches("journal-\\d+")) {
                    formats.add("journal " + bytes(file).order(ByteOrder.nativeOrder()).getInt(8));
                } else if (name.equals("ids")) {
                    ByteBuffer ids = bytes(file); // one of its two records may be empty
                    formats.add("ids " + Math.max(ids.getInt(8), ids.getInt(ids.capacity() / 2 + 8)));
                }
            }
        }
        return formats;
    }

    private static ByteBuffer bytes(Path file) throws IOException {
        return ByteBuffer.wrap(Files.readAllBytes(file));
    }
}
