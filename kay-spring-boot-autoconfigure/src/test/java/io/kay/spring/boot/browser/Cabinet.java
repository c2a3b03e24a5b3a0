package io.kay.spring.boot.browser;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;

import io.kay.Actor;
import io.kay.Id;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.annotation.ActorType;
import io.kay.annotation.FromBrowser;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** An actor with every kind of part in its key, and a question for every kind of value that has limits. */
@ActorType
abstract class Cabinet implements Actor<Cabinet>, Lockable {

    enum Size {
        SMALL,
        LARGE
    }

    record Site<T>(T name, UUID owner) {}

    record Place(@MaxLength(4) String row, int number, long serial, Size size, Site<String> site) {

        Place {
            if (number < 0) {
                throw new IllegalArgumentException("No place in row " + row);
            }
        }
    }

    @Key
    protected abstract Place place();

    @MaxLength(8)
    protected abstract String content();

    protected abstract void content(String value);

    record Rent(@Key Place place) implements KeyedSpawning<Cabinet> {}

    @FromBrowser
    record Put(String item) implements Message<Cabinet> {}

    @FromBrowser
    record Swap(String item) implements Question<Cabinet, String> {}

    @FromBrowser(authority = "ROLE_ADMIN")
    record Inspect() implements Question<Cabinet, String> {}

    @FromBrowser
    record Values(Instant at, Duration took, LocalDate day, Nest nest, Id<Board> board, Id<Lockable> lockable,
            Id<Watcher> watcher) implements Question<Cabinet, Boolean> {}

    @FromBrowser
    record Nest(List<Nest> inside) implements Question<Cabinet, Boolean> {}

    @FromBrowser
    record Price(BigDecimal amount) implements Question<Cabinet, String> {}

    @Spawn
    void rent(Rent rent) {}

    @Receive
    void lock(Lock lock) {
        content("locked");
    }

    @Receive
    void put(Put put) {
        content(content() + put.item());
    }

    @Receive
    String swap(Swap swap) {
        String before = content();
        content(swap.item());
        return before;
    }

    @Receive
    String inspect(Inspect inspect) {
        return content();
    }

    @Receive
    boolean values(Values values) {
        return true;
    }

    @Receive
    boolean nest(Nest nest) {
        return true;
    }

    @Receive
    String price(Price price) {
        return price.amount().toString();
    }
}
