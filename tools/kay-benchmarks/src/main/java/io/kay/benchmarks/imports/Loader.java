package io.kay.benchmarks.imports;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

import io.kay.SnapshotSettings;
import io.kay.benchmarks.harness.ResidentJvm;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.imports.Imports;
import io.kay.jdbc.JdbcStore;
import io.kay.jdbc.JdbcStoreSettings;

/** The JVM that loads one file into an empty store. What is not set here has its default. */
final class Loader implements ResidentJvm.Commands {

    enum Command {
        OPEN, LOAD
    }

    enum Side {

        COPY("PostgreSQL, COPY", true, true),
        KEYED_POSTGRES("kay, keyed, in PostgreSQL", true, true),
        UNKEYED_POSTGRES("kay, unkeyed, in PostgreSQL", false, true),
        KEYED_DIRECTORY("kay, keyed, in a directory", true, false),
        UNKEYED_DIRECTORY("kay, unkeyed, in a directory", false, false);

        final String label;
        final boolean keyed;
        final boolean needsDatabase;

        Side(String label, boolean keyed, boolean needsDatabase) {
            this.label = label;
            this.keyed = keyed;
            this.needsDatabase = needsDatabase;
        }
    }

    /** Gives the number of rows that the store has afterwards. */
    private @Nullable Callable<Long> load;

    public static void main(String[] arguments) {
        ResidentJvm.serve(new Loader());
    }

    @Override
    public long obey(String[] words) throws Exception {
        if (Command.valueOf(words[0]) == Command.LOAD) {
            return Objects.requireNonNull(load).call();
        }
        Side side = Side.valueOf(words[1]);
        Path file = Path.of(words[4]);
        load = side == Side.COPY ? copy(words[2], file) : kay(side, words[2], Path.of(words[3]), file);
        return 0;
    }

    private static Callable<Long> copy(String url, Path file) throws SQLException {
        Connection database = DriverManager.getConnection(url);
        try (Statement statement = database.createStatement()) {
            statement.execute("create table product (number bigint primary key, name text not null,"
                    + " price numeric not null, since date not null)");
        }
        return () -> copy(database, file);
    }

    private static long copy(Connection database, Path file) throws IOException, SQLException {
        try (InputStream rows = Files.newInputStream(file)) {
            return database.unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyIn("copy product from stdin (format csv, header)", rows);
        }
    }

    private static Callable<Long> kay(Side side, String url, Path directory, Path file) {
        Class<?> type = side.keyed ? Product.class : PlainProduct.class;
        ActorSystemBuilder builder =
                new ActorSystemBuilder().actorType(type).snapshots(SnapshotSettings.in(directory)).commits(true);
        Imports.addTo(builder);
        if (side.needsDatabase) {
            PGSimpleDataSource source = new PGSimpleDataSource();
            source.setUrl(url);
            builder.launcher()
                    .claimed(JdbcStore
                            .open(source, JdbcStoreSettings.of("products").domains(1).cache(directory.resolve("cache")))
                            .claim(0, 0));
        }
        Engine system = builder.start();
        return () -> {
            Imports.of(system).of(side.keyed ? Product.Offer.class : PlainProduct.Offer.class).from(file).orThrow();
            return system.actors(type).count();
        };
    }
}
