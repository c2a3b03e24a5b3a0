package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Formerly;
import io.kay.annotation.Key;
import io.kay.fixtures.Promise;
import io.kay.migration.Migration;
import io.kay.transaction.Unique;

/** Migrations on the stored files of two domains. */
@Promise(page = "docs/migrations.md",
        value = "A migration takes effect once on stored files, also on a prepared transaction")
class StoredMigrationsTest {

    /** A later release of the class that has written {@code transactions-6.zip}. */
    @ActorType
    @Formerly("io.kay.turn.transaction.StoredTransactionsTest.Diary")
    public static class Diary {
        private World world;
        @Key private long number;
        @Unique private @Nullable String title;
        private List<String> entries;

        @Migration(1)
        void mark() { entries.replaceAll(entry -> entry + "!"); }

        public void write(String entry) { entries.add(entry); }

        public void copy(String entry) { write(entry); }

        public void share(List<Long> others, String entry) {
            write(entry);
            others.forEach(other -> world.of(Diary.class, other).copy(entry));
        }

        public List<String> read() { return entries; }
    }

    @AutoClose private final StoredDomains domains = new StoredDomains(Diary.class);

    StoredMigrationsTest() throws IOException {}

    private Diary diary(long number) {
        return domains.get(0).engine().actors(Diary.class).of(number);
    }

    @Test
    void theChangeAndTheBirthOfAPreparedTransactionAreMigratedOnce() throws IOException {
        domains.open("transactions-6.zip");

        assertThat(diary(0).read()).containsExactly("decided!", "waiting");
        assertThat(diary(2).read()).containsExactlyInAnyOrder("old!", "decided!", "sent decided", "waiting");
        assertThat(diary(3).read()).containsExactly("decided!", "sent decided");
    }

    @Test
    void aMigrationThatASnapshotListsDoesNotRunAgain() throws IOException {
        domains.open("migrations-7.zip");

        assertThat(diary(0).read()).containsExactly("new");
    }

    /** How that file was made. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void write() throws IOException {
        diary(0).write("new");
        domains.write();
    }
}
