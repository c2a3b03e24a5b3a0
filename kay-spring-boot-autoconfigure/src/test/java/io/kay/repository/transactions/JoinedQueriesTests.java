package io.kay.repository.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.Sort;

import io.kay.Actors;
import io.kay.Id;
import io.kay.RefusedException;
import io.kay.SnapshotSettings;
import io.kay.annotation.ActorType;
import io.kay.annotation.Spawn;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.failure.FailurePolicy;
import io.kay.fixtures.Promise;
import io.kay.fixtures.Slow;
import io.kay.index.Index;
import io.kay.query.Condition;
import io.kay.query.Operator;
import io.kay.query.Query;
import io.kay.repository.KayRepositories;
import io.kay.repository.transactions.Library.Book;
import io.kay.repository.transactions.Library.Books;
import io.kay.repository.transactions.Library.Floor;
import io.kay.repository.transactions.Library.Member;
import io.kay.repository.transactions.Library.Place;
import io.kay.repository.transactions.Library.ReactiveBooks;
import io.kay.repository.transactions.Library.Series;
import io.kay.repository.transactions.Library.Shelf;
import io.kay.repository.transactions.Library.Shelves;
import io.kay.repository.transactions.Library.Stock;
import io.kay.stale.StaleReads;
import io.kay.test.ActorTestKit;
import io.kay.transaction.Transactions;

/** What a query finds, waits for and warns of within a transaction. */
@Slow
@ExtendWith(OutputCaptureExtension.class)
@Promise(page = "docs/reference/isolation.md",
        value = "A query in a transaction sees the changes of that transaction, fails or warns")
class JoinedQueriesTests {

    private static final Duration STALE = Duration.ofSeconds(5);

    @ActorType
    static class Loan {
        @Index private String member;

        @Spawn
        public void lend(String to) {
            member = to;
        }
    }

    @Test
    void itSeesTheChangesBirthsAndDeathsOfItsTransactionButNoUndoneCall(CapturedOutput log) {
        Library.everywhere(library -> {
            Books books = library.repository;
            Stock changed = new Stock("a", 3, List.of(1, 2, 3));
            Stock born = new Stock("c", 7, List.of(7));
            Id<Book> dead = library.books.find("b").join().orElseThrow();

            assertThatThrownBy(() -> library.kay.transactions().run(() -> {
                library.books.of("a").set(2);
                library.members.of("bob").buy("a", 3);
                assertThatThrownBy(() -> library.books.of("a").set(-1)).isInstanceOf(RefusedException.class);
                var _ = library.books.of("b").discard();
                library.books.of("c").set(7);
                library.books.of("a").recode("b");
                library.books.of("a").precede(library.books.key("c"));

                List<String> all = List.of("a", "b", "c", "d", "a");
                assertThat(books.findAllById(all, Stock.class)).containsExactlyInAnyOrder(changed, born);
                assertThat(books.findById(dead, Stock.class)).isEmpty();
                assertThat(books.findById(books.findById("c", Id.class).orElseThrow(), Stock.class)).contains(born);
                assertThat(books.findByCode("a")).isEmpty();
                assertThat(books.findByCode(" B")).contains(changed);
                assertThat(books.findByCodeOrName("c", "c")).containsExactly(born);
                assertThat(books.streamByName("c")).containsExactly(born);
                assertThat(books.findById("a", Series.class)).contains(new Series(born));
                assertThat(books.findByNameInAndStockGreaterThan(all, 3, Pageable.unpaged())).containsExactly(born);
                assertThat(books.findByNameInAndStockGreaterThan(all, 0, PageRequest.of(1, 1, Sort.by("stock"))))
                        .containsExactly(born);
                library.books.of("b").recode("again");
                assertThat(books.findById("b", Stock.class)).contains(new Stock("b", 0, List.of()));
                throw new RefusedException("Never mind");
            })).hasMessage("Never mind");

            assertThat(books.findAll(Sort.by("name"), Stock.class)).containsExactly(new Stock("a", 1, List.of(1)),
                    new Stock("b", 1, List.of(1)));
        });
        assertThat(log).doesNotContain("Logged once");
    }

    @Test
    void itFindsAKeyOfSeveralPartsAndNothingByAnImpossibleId() {
        Library.everywhere(library -> {
            Shelves shelves = KayRepositories.create(library.kay.system(), Shelves.class);
            Place place = new Place(Floor.UPPER, 4, new UUID(1, 2));
            Id<Member> ann = library.members.find("ann").join().orElseThrow();

            library.kay.transactions().run(() -> {
                assertThat(shelves.existsById(place)).isFalse();
                library.kay.actors(Shelf.class).of(place).build();
                assertThat(shelves.existsById(place)).isTrue();
                assertThat(shelves.findAllById(List.of(), Id.class)).isEmpty();
                assertThat(List.of(ann, Id.none(), library.books.all()))
                        .allMatch(id -> library.repository.findById(id, Stock.class).isEmpty());
            });
        });
    }

    @Test
    void theFirstQueryFollowsEarlierMessages() {
        Library.kit().seeds(5, kay -> {
            Library library = new Library(kay);
            library.books.send("c", book -> book.set(4));

            assertThat(kay.transactions().read(() -> library.repository.existsById("c"))).isTrue();
        });
    }

    /** The clock of the kit stands still, so any wait would fail. So many messages stop the reading of an inbox. */
    @ParameterizedTest
    @ValueSource(ints = {1, 9000})
    void itDoesNotWaitForMessagesAtItsOwnLocks(int messages) {
        Library.everywhere(library -> library.kay.transactions().run(() -> {
            library.books.of("a").set(2);
            var _ = library.meanwhile(() -> {
                IntStream.range(0, messages).forEach(_ -> library.books.send("a", book -> book.recode("a")));
                return true;
            });

            assertThat(StaleReads.allow(STALE, library.repository::count)).isEqualTo(2);
            assertThat(StaleReads.allow(STALE, () -> library.repository.findByTitle("a"))).map(Stock::stock)
                    .contains(1);
            assertThat(library.repository.findByCode("a")).map(Stock::stock).contains(2);
        }));
    }

    @Test
    void eachPlaceWarnsOnceAndOnlyWithAReason(CapturedOutput log) {
        try (ActorTestKit kay = Library.kit().machines(3).inOrder()) {
            Library library = new Library(kay);
            for (int i = 0; i < 3; i++) {
                kay.transactions().run(() -> {
                    var _ = library.repository.count();
                    var _ = library.repository.count();
                    library.members.of("bob").check();
                    var _ = library.repository.findAll(Sort.unsorted(), Stock.class);
                });
            }
        }

        assertThat(log.getAll().lines().filter(line -> line.contains("Logged once for " + getClass().getName())))
                .satisfiesExactly(line -> assertThat(line).contains("Books.count locks nothing"),
                        line -> assertThat(line).contains("Books.count locks nothing"));
    }

    @Test
    void aQueryThatWouldMissAChangeOfItsTransactionFails() {
        Library.everywhere(library -> {
            for (Runnable change : List.<Runnable>of(() -> library.members.of("bob").buy("a", 2),
                    () -> library.books.of("c").set(1), () -> library.books.send("a", book -> book.set(3)))) {
                assertThatThrownBy(() -> library.kay.transactions().run(() -> {
                    change.run();
                    var _ = library.repository.count();
                })).hasMessageContainingAll("Books.count", "would miss", "mayBeStale");
            }

            assertThat(library.kay.transactions().get(() -> {
                library.books.of("c").set(1);
                return library.repository.query().mayBeStale(STALE).count().join();
            })).isEqualTo(2);
        });
    }

    @Test
    void aListInAReadOnlyTransactionGetsAdviceForReaders(CapturedOutput log) {
        Library.kit().seeds(1, kay -> {
            Books books = new Library(kay).repository;

            assertThat(kay.transactions().read(() -> books.findAll(Sort.unsorted(), Stock.class))).isNotEmpty();
        });

        assertThat(log).contains("Books.findAll gains nothing", "Propagation.SUPPORTS").doesNotContain("locks nothing");
    }

    @Test
    void tooManyKeysAreReadCommittedAndNoKeyCountsAsACall(CapturedOutput log) {
        Library.kit().seeds(1, kay -> {
            Library library = new Library(kay);
            List<String> keys = IntStream.range(0, 256).mapToObj(Integer::toString).toList();

            kay.transactions().run(() -> {
                assertThat(library.repository.findAllById(keys, Stock.class)).isEmpty();
                keys.forEach(_ -> library.books.of("a").set(2));
                assertThat(library.repository.existsById("7")).isFalse();
                assertThat(log).doesNotContain("Logged once");
                assertThatThrownBy(() -> library.repository.findByCode("a"))
                        .hasMessageContainingAll("would miss", "lock at most 256");
                assertThat(StaleReads.allow(STALE, () -> library.repository.findByCode("a"))).map(Stock::stock)
                        .contains(1);
            });
        });
        assertThat(log).contains("lock at most 256");
    }

    @Test
    void aTypeThatCannotBeLockedIsReadCommitted(CapturedOutput log) {
        try (ActorTestKit kay = ActorTestKit.of(Loan.class).failurePolicy(FailurePolicy.PANIC).inOrder()) {
            Actors<Loan> loans = kay.actors(Loan.class);
            Query<Loan> one = Query.from(loans).withKeys(List.of(loans.create(loan -> loan.lend("ann"))));

            assertThat(kay.transactions().get(() -> one.count().join())).isOne();
        }
        assertThat(log).contains("lacks the failure policy undo");
    }

    @Test
    void aResultThatIsReadAfterItsTransactionWarns(CapturedOutput log) {
        Library.kit().seeds(1, kay -> {
            Library library = new Library(kay);
            ReactiveBooks reactive = KayRepositories.create(kay.system(), ReactiveBooks.class);

            assertThat(kay.transactions().get(() -> library.repository.streamByName("a"))).hasSize(1);
            var _ = kay.transactions().get(() -> reactive.existsById("a")).subscribe();
        });
        assertThat(log).contains("its Stream is read later", "its Mono is read later");
    }

    @Test
    void aMemberWhoIsOnlyReadGuardsHerLoansAgainstEightCallers(@TempDir Path state, CapturedOutput log)
            throws Exception {
        try (Engine system = new ActorSystemBuilder().actorType(Loan.class)
                .actorType(Member.class)
                .workers(2)
                .failurePolicy(FailurePolicy.UNDO)
                .askTimeout(Duration.ofMinutes(1))
                .snapshots(SnapshotSettings.in(state))
                .commits(true)
                .start(); var callers = Executors.newFixedThreadPool(8)) {
            Actors<Loan> loans = system.actors(Loan.class);
            for (int i = 0; i < 25; i++) {
                String name = "member " + i;
                Member member = system.actors(Member.class).of(name);
                Query<Loan> hers = Query.from(loans).where(Condition.of("member", Operator.IN, name));
                member.check();
                Runnable borrow = () -> Transactions.of(system).run(() -> {
                    member.check();
                    if (hers.count().join() < 3) {
                        var _ = loans.create(loan -> loan.lend(name));
                    }
                });

                for (Future<?> call : callers.invokeAll(Collections.nCopies(8, Executors.callable(borrow)))) {
                    call.get();
                }

                assertThat(hers.count().join()).isEqualTo(3);
            }
        }
        assertThat(log).doesNotContain("Logged once");
    }
}
