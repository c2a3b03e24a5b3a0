package io.kay.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;

/** The pages of large collections and the hashes of their sets are a stored format, which Elm must not open. */
@Slow
@Promise(page = "docs/upgrading.md", value = "The pages of large collections that a release has stored open whole")
class StoredPagesTest {

    private static final int SIZE = 600;

    enum Side { BUY, SELL }

    record Offer(int price, double amount, Side side, UUID trader, Instant time) {}

    @ActorType
    public static class Book {

        @Key private long key;
        private List<String> notes = new ArrayList<>();
        private Set<String> names = new LinkedHashSet<>();
        private Set<Long> numbers = new LinkedHashSet<>();
        private Set<Offer> offers = new LinkedHashSet<>();
        private Map<Long, Integer> prices = new TreeMap<>();

        /** Returns how many elements the sets have lacked. */
        public int add(int from, int to) {
            int before = names.size() + numbers.size() + offers.size();
            for (int i = from; i < to; i++) {
                notes.addFirst("n".repeat(i % 250));
                names.add("name " + i);
                numbers.add((long) i);
                offers.add(new Offer(i, i / 2.0, Side.values()[i % 2], new UUID(i, 1), Instant.ofEpochSecond(i)));
                prices.put(i * 7919L % 1000, i);
            }
            return names.size() + numbers.size() + offers.size() - before;
        }

        public int digest() {
            return List.of(notes, names, numbers, offers, prices).toString().hashCode();
        }
    }

    @AutoClose private final StoredDomains domains = new StoredDomains(Book.class);

    StoredPagesTest() throws IOException {}

    private Book book() {
        return domains.get(0).engine().actors(Book.class).of(0L);
    }

    @Test
    void storedPagesOpenWholeAndTheirSetsFindEachElement() throws IOException {
        Book expected = new Book();
        expected.add(0, SIZE);

        domains.open("pages-7.zip");

        assertThat(book().digest()).isEqualTo(expected.digest());
        assertThat(book().add(0, SIZE + 1)).isEqualTo(3);
    }

    @Test
    void noPagesAreAcknowledgedBeforeASnapshotSaysSo() throws IOException {
        book().add(0, 10);
        assertThat(newestManifest()).doesNotContain("paged");

        book().add(10, SIZE);
        domains.get(0).crash();
        assertThat(newestManifest()).contains("paged");

        domains.get(0).resume(0);
        domains.run();
        assertThat(book().add(0, 0)).isZero();
        assertThat(newestManifest()).contains("paged");
    }

    private List<String> newestManifest() throws IOException {
        try (Stream<Path> files = Files.walk(domains.get(0).directory())) {
            return Files.readAllLines(files.filter(file -> file.endsWith("manifest")).sorted().toList().getLast());
        }
    }

    /** How the file was made. The last elements are in a commit. */
    @Test
    @EnabledIfSystemProperty(named = "kay.stored.write", matches = ".+")
    void write() throws IOException {
        book().add(0, SIZE - 50);
        book().add(SIZE - 50, SIZE);
        domains.write();
    }
}
