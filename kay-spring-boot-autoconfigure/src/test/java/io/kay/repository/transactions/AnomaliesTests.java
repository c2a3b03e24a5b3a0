package io.kay.repository.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

import io.kay.NoSuchInstanceException;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.repository.transactions.Library.Book;
import io.kay.repository.transactions.Library.Member;
import io.kay.repository.transactions.Library.Stock;

/** Provokes each cell of the manual's table of anomalies. */
@Slow
@Promise(page = "docs/reference/isolation.md", value = "Calls and queries have only the stated anomalies")
class AnomaliesTests {

    private static final int ABSENT = -1;
    private static final Map<String, List<Way>> COLUMNS = Map.of("call", List.of(Way.CALL), "locking query",
            List.of(Way.KEY, Way.UNIQUE), "other query", List.of(Way.OTHER), "guarded query", List.of(Way.GUARDED));

    private enum Way { CALL, KEY, UNIQUE, OTHER, GUARDED }

    @TestFactory
    List<DynamicTest> eachAnomalyOccursExactlyWhereTheTableSaysSo() throws IOException {
        List<List<String>> table = Files.readAllLines(Path.of("../docs/reference/isolation.md"))
                .stream()
                .dropWhile(line -> !line.startsWith("| "))
                .takeWhile(line -> line.startsWith("| "))
                .map(line -> Stream.of(line.substring(1).split("\\|")).map(String::strip).toList())
                .toList();
        List<String> head = table.getFirst();
        assertThat(head.subList(2, head.size())).containsExactlyInAnyOrderElementsOf(COLUMNS.keySet());
        assertThat(table).hasSizeGreaterThan(2);
        List<DynamicTest> cells = new ArrayList<>();
        for (List<String> row : table.subList(2, table.size())) {
            COLUMNS.forEach((column, ways) -> ways.forEach(way -> cells.add(DynamicTest.dynamicTest(
                    row.getFirst() + " by " + way,
                    () -> Library.everywhere(library -> assertThat(
                            new Trial(library, way).shows(row.getFirst()) ? "possible" : "no")
                            .isEqualTo(row.get(head.indexOf(column))))))));
        }
        return cells;
    }

    private static final class Trial {

        private final Library library;
        private final Way way;
        private boolean interfered;

        Trial(Library library, Way way) {
            this.library = library;
            this.way = way;
        }

        boolean shows(String anomaly) {
            return switch (anomaly) {
                case "dirty read" -> readsDirty();
                case "stale read" -> {
                    library.members.of("bob").buy("a", 5);
                    yield transact(() -> read("a") != 5);
                }
                case "missed own change" -> transact(() -> {
                    book("a").set(5);
                    try {
                        return read("a") != 5;
                    } catch (IllegalStateException refusal) {
                        assertThat(way).isIn(Way.OTHER, Way.GUARDED);
                        assertThat(refusal).hasMessageContaining("would miss");
                        return false;
                    }
                });
                case "non-repeatable read" -> transact(() -> readBefore("a", bob -> bob.buy("a", 5)) != read("a"));
                case "phantom" -> transact(() -> readBefore("c", bob -> bob.buy("c", 5)) != read("c"));
                case "read skew" -> transact(() -> readBefore("a", bob -> bob.move("a", -1, "b", 1)) + read("b") != 2);
                case "lost update" -> totalAfter(
                        () -> book("a").set(readBefore("a", bob -> bob.move("a", 1, "b", 0)) + 1)) != 4;
                case "write skew" -> totalAfter(() -> {
                    if (read("a") + readBefore("b", bob -> bob.move("b", -1, "a", 0)) >= 2) {
                        book("a").set(0);
                    }
                }) != 1;
                default -> throw new AssertionError("Nothing provokes a " + anomaly);
            };
        }

        /** Bob changes the book, and then waits for a member whom this transaction is creating. */
        private boolean readsDirty() {
            return transact(() -> {
                library.members.of("eve").check();
                interfere(bob -> bob.holdUp("a", "eve"));
                return read("a") != 1;
            });
        }

        private int totalAfter(Runnable transaction) {
            library.kay.transactions().run(transaction);
            library.kay.run();
            return book("a").stock() + book("b").stock();
        }

        private boolean transact(Supplier<Boolean> transaction) {
            return library.kay.transactions().get(transaction);
        }

        private Book book(String name) {
            return library.books.existing(name);
        }

        private int readBefore(String name, Consumer<Member> rival) {
            int stock = read(name);
            interfere(rival);
            return stock;
        }

        private void interfere(Consumer<Member> rival) {
            if (!interfered) {
                interfered = true;
                var _ = library.meanwhile(() -> library.members.run("bob", rival));
            }
        }

        private int read(String name) {
            if (way == Way.GUARDED) {
                library.members.of("ann").check();
            }
            return (switch (way) {
                case CALL -> call(name);
                case KEY -> library.repository.findById(name, Stock.class).map(Stock::stock);
                case UNIQUE -> library.repository.findByCode(name).map(Stock::stock);
                case OTHER, GUARDED -> library.repository.findByTitle(name).map(Stock::stock);
            }).orElse(ABSENT);
        }

        private Optional<Integer> call(String name) {
            try {
                return Optional.of(book(name).stock());
            } catch (NoSuchInstanceException _) {
                return Optional.empty();
            }
        }
    }
}
