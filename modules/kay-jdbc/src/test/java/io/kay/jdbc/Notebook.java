package io.kay.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.postgresql.ds.PGSimpleDataSource;

import io.kay.Actors;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.storage.remote.Pace;
import io.kay.remote.ClaimedDomain;

/** A state of a few megabytes, whose snapshot takes several steps to upload and to remove. A test can act at each. */
final class Notebook {

    static final int KILLED = 9;
    /** The first version has these marks. No later one has any. */
    static final String IN_SNAPSHOT = "saved";
    static final String IN_LOG = "logged";
    private static final int NOTES = 3_000;
    private static final int BATCH = 250;

    /**
     * @param removes false for a step of the upload
     * @param number counts from 0 within the upload or the removal. At step 0 the first piece is sent, or nothing is removed
     */
    record Step(boolean removes, int number, long bytes) {}

    private Notebook() {}

    static ActorSystemBuilder builder() {
        return new ActorSystemBuilder().actorType(Note.class)
                .workers(1)
                .chunkBytes(1 << 20)
                .commits(true)
                .askTimeout(StoreFixture.LONG);
    }

    /** Random letters, which stay large when they are packed. */
    private static String text(int number, int version) {
        String mark = version == 0 ? "<" + IN_SNAPSHOT + ">" : version == 1 ? "<" + IN_LOG + ">" : "";
        int[] letters = new Random(number + 10_000L * version).ints(900 - mark.length(), 'a', 'z').toArray();
        return mark + new String(letters, 0, letters.length);
    }

    static void write(Engine system, int version) {
        Actors<Note> notes = system.actors(Note.class);
        for (int first = 0; first < NOTES; first += BATCH) {
            IntStream.range(first, first + BATCH)
                    .mapToObj(number -> notes.run(number, note -> note.write(text(number, version))))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    static void assertHas(Engine system, int version) {
        Actors<Note> notes = system.actors(Note.class);
        var texts = IntStream.range(0, NOTES).mapToObj(number -> notes.ask(number, Note::read)).toList();
        IntStream.range(0, NOTES)
                .forEach(number -> assertThat(texts.get(number).join()).isEqualTo(text(number, version)));
    }

    /** Saves version 0, and commits the versions 1 and 2. The steps of the next snapshot go to the listener. */
    static Engine prepare(JdbcStore store, Consumer<Step> listener) {
        Watched watched = new Watched();
        Engine system = builder().launcher(it -> it.claimed(watched.of(store.claim(0, 0)))).start();
        write(system, 0);
        system.snapshot().join();
        write(system, 1);
        write(system, 2);
        watched.listener = listener;
        return system;
    }

    /** Gives a claim a pace that keeps its steps small, and reports them. */
    private static final class Watched {

        volatile Consumer<Step> listener = _ -> {};

        ClaimedDomain of(ClaimedDomain claim) {
            return (ClaimedDomain) Proxy.newProxyInstance(getClass().getClassLoader(),
                    new Class<?>[] {ClaimedDomain.class}, (_, method, arguments) -> {
                        if (arguments != null && arguments[arguments.length - 1] instanceof Pace) {
                            arguments[arguments.length - 1] = pace(method.getName().equals("removeReplaced"));
                        }
                        try {
                            return method.invoke(claim, arguments);
                        } catch (InvocationTargetException e) {
                            throw e.getCause();
                        }
                    });
        }

        private Pace pace(boolean removes) {
            return new Pace() {

                private int steps;

                @Override
                public boolean isHurried() {
                    return false;
                }

                @Override
                public void expect(long bytes) {
                    if (removes) {
                        step(0);
                    }
                }

                @Override
                public void step(long bytes) {
                    listener.accept(new Step(removes, steps++, bytes));
                }
            };
        }
    }

    /** Takes the database's URL, user, password and schema, the cache, and the step at which this process dies. */
    public static void main(String[] args) {
        PGSimpleDataSource database = new PGSimpleDataSource();
        database.setUrl(args[0]);
        database.setUser(args[1]);
        database.setPassword(args[2]);
        JdbcStore store = JdbcStore.open(database,
                JdbcStoreSettings.of("shop").schema(args[3]).cache(Path.of(args[4])).timeout(StoreFixture.LONG));
        prepare(store, step -> {
            if (step.removes() == Boolean.parseBoolean(args[5]) && step.number() == Integer.parseInt(args[6])) {
                Runtime.getRuntime().halt(KILLED);
            }
        }).snapshot().join();
        System.exit(0);
    }
}
