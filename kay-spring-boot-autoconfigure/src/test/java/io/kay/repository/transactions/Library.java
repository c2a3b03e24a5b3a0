package io.kay.repository.transactions;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Slice;
import org.springframework.data.domain.Window;
import org.springframework.data.repository.NoRepositoryBean;

import io.kay.Actors;
import io.kay.Fate;
import io.kay.KeyAddress;
import io.kay.RefusedException;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.failure.FailurePolicy;
import io.kay.index.Index;
import io.kay.internal.dispatch.plain.OpenTransaction;
import io.kay.repository.KayRepositories;
import io.kay.repository.KayRepository;
import io.kay.repository.ReactiveKayRepository;
import io.kay.test.ActorTestKit;
import io.kay.test.ActorTestKitBuilder;
import io.kay.transaction.Unique;

/** The actors and repositories of these tests, in one test kit. */
final class Library {

    final ActorTestKit kay;
    final Actors<Book> books;
    final Actors<Member> members;
    final Books repository;

    @ActorType
    static class Book {
        @Key private String name;
        @Index private String title = "";
        @Unique(ignoreCase = true) private @Nullable String code;
        private int stock;
        private List<Integer> stocks;
        private @Nullable KeyAddress<Book> sequel;

        public void set(int copies) {
            title = name;
            code = code == null ? name : code;
            stock = copies;
            stocks.add(copies);
            if (copies < 0) {
                throw new RefusedException("Too few");
            }
        }

        public int stock() {
            return stock;
        }

        public void recode(String other) {
            code = other;
        }

        public void precede(KeyAddress<Book> next) {
            sequel = next;
        }

        public Fate discard() {
            return Fate.DIE;
        }
    }

    @ActorType
    static class Member {
        private World world;
        @Key private String name;

        public void check() {}

        /** Changes two books, if they have two copies together. It only reads Ann, who guards all books. */
        public void move(String one, int more, String other, int moreOfOther) {
            world.of(Member.class, "ann").check();
            Book first = world.of(Book.class, one);
            Book second = world.of(Book.class, other);
            if (first.stock() + second.stock() >= 2) {
                first.set(first.stock() + more);
                second.set(second.stock() + moreOfOther);
            }
        }

        public void buy(String book, int copies) {
            world.of(Member.class, "ann").check();
            world.of(Book.class, book).set(copies);
        }

        public void holdUp(String book, String locked) {
            world.of(Book.class, book).set(99);
            world.of(Member.class, locked).check();
            throw new RefusedException("Never mind");
        }
    }

    enum Floor { LOWER, UPPER }

    record Place(Floor floor, int row, UUID site) {}

    @ActorType
    static class Shelf {
        @Key private Place place;

        public void build() {}
    }

    record Stock(String name, int stock, List<Integer> stocks) {}

    record Series(@Nullable Stock sequel) {}

    @NoRepositoryBean
    interface Books extends KayRepository<Book, String> {

        Optional<Stock> findByCode(String code);

        Optional<Stock> findByTitle(String title);

        List<Stock> findByCodeOrName(String code, String name);

        Page<Stock> findByNameInAndStockGreaterThan(List<String> names, int stock, Pageable page);

        Slice<Stock> readByName(String name, Pageable page);

        Window<Stock> findFirst2ByName(String name, ScrollPosition position);

        Stream<Stock> streamByName(String name);

        CompletableFuture<Stock> queryByName(String name);
    }

    @NoRepositoryBean
    interface ReactiveBooks extends ReactiveKayRepository<Book, String> {}

    @NoRepositoryBean
    interface Shelves extends KayRepository<Shelf, Place> {}

    /** It has Ann, and one copy each of the books a and b. */
    Library(ActorTestKit kay) {
        this.kay = kay;
        books = kay.actors(Book.class);
        members = kay.actors(Member.class);
        repository = KayRepositories.create(kay.system(), Books.class);
        members.of("ann").check();
        books.of("a").set(1);
        books.of("b").set(1);
    }

    static ActorTestKitBuilder kit() {
        return ActorTestKit.of(Book.class, Member.class, Shelf.class).failurePolicy(FailurePolicy.UNDO);
    }

    /** Runs a scenario in one domain, and on three machines. */
    static void everywhere(Consumer<Library> scenario) {
        kit().seeds(1, kay -> scenario.accept(new Library(kay)));
        kit().machines(3).seeds(1, kay -> scenario.accept(new Library(kay)));
    }

    /** Does something as another thread would, and lets it get as far as it can. */
    <T> T meanwhile(Supplier<T> other) {
        return OpenTransaction.within(null, () -> {
            T begun = other.get();
            kay.run();
            return begun;
        });
    }
}
