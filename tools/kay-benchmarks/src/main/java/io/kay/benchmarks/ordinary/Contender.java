package io.kay.benchmarks.ordinary;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

import io.kay.benchmarks.harness.ResidentJvm;

/** The JVM of one side, which keeps its store for all operations. */
final class Contender extends ResidentJvm {

    enum Kind {
        KAY, OBJECTS, DUCKDB
    }

    private enum Command {
        FILL, DISTRACT, RUN, DIGEST
    }

    /** DuckDB loads a native library. */
    static final List<String> OWN_FLAGS = List.of("-Xms2g", "-Xmx2g", "--enable-native-access=ALL-UNNAMED");

    final String name;
    private final Kind kind;

    Contender(String name, Kind kind, String classPath, List<String> flags) throws IOException {
        super(Contender.class, classPath, flags);
        this.name = name;
        this.kind = kind;
    }

    boolean takesPartIn(Operation operation) {
        return kind != Kind.DUCKDB || operation.isQuery();
    }

    void fill(int count) throws IOException {
        ask(Command.FILL, kind, count);
    }

    void distract() throws IOException {
        ask(Command.DISTRACT);
    }

    /** Returns the nanoseconds of all these runs together. */
    long run(Operation operation, int first, int runs) throws IOException {
        return ask(Command.RUN, operation, first, runs);
    }

    /** The digest of the last run. */
    long digest() throws IOException {
        return ask(Command.DIGEST);
    }

    public static void main(String[] arguments) {
        serve(new Obeying());
    }

    private static final class Obeying implements Commands {

        private @Nullable Store store;
        private @Nullable LongSupplier digest;

        @Override
        public long obey(String[] words) throws Exception {
            return switch (Command.valueOf(words[0])) {
                case FILL -> {
                    store = open(Kind.valueOf(words[1]), Integer.parseInt(words[2]));
                    yield 0;
                }
                case DISTRACT -> {
                    requireNonNull(store).distract();
                    yield 0;
                }
                case RUN -> time(Operation.valueOf(words[1]), Integer.parseInt(words[2]), Integer.parseInt(words[3]));
                case DIGEST -> requireNonNull(digest).getAsLong();
            };
        }

        private static Store open(Kind kind, int count) throws SQLException {
            return switch (kind) {
                case KAY -> new KayStore(count);
                case OBJECTS -> new ObjectStore(count);
                case DUCKDB -> new DuckStore(count);
            };
        }

        private long time(Operation operation, int first, int runs) throws Exception {
            digest = null; // frees the last result
            long start = System.nanoTime();
            for (int run = first; run < first + runs; run++) {
                digest = requireNonNull(store).run(operation, run);
            }
            return System.nanoTime() - start;
        }
    }
}
