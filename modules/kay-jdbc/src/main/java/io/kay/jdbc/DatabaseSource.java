package io.kay.jdbc;

import java.nio.file.Path;
import javax.sql.DataSource;

import io.kay.api.Internal;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.internal.storage.file.CacheDisk;

/** Copies all domains from one snapshot of the database. It only reads, so a standby and the right to select are enough. */
@Internal
@SuppressWarnings("doclint:missing")
public record DatabaseSource(DataSource source, JdbcStoreSettings settings) implements StateCopy.Source {

    @Override
    public void copyTo(Path root) {
        try (Sessions sessions = new Sessions(source, settings)) {
            sessions.open(Sql.COPY).call("The state cannot be read", sql -> sql.consistently(_ -> {
                new Schema(sql, settings).requireState();
                for (int domain : Schema.domains(sql)) {
                    Path folder = root.resolve("domain-" + domain);
                    Cache.remove(folder); // what an earlier attempt has left
                    var _ = new Download(sql, domain, CacheDisk.UNFLUSHED, folder).run((_, _) -> false);
                }
                return true;
            }));
        }
    }
}
