package io.kay.internal.query;

import java.math.BigDecimal;

import io.kay.Actor;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.TextList;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

@ActorType
abstract class Article implements Actor<Article> {

    /** Its text is the label, filled up with x. */
    record Write(int rank, String label, int length) implements Spawning<Article> {}

    record Rank(int rank) implements Message<Article> {}

    /** Its price becomes {@code digits / 10^scale}, which no message could hold. */
    record Price(long digits, int scale) implements Message<Article> {}

    record Annotate(int notes, int length) implements Message<Article> {}

    record WhichRank() implements Question<Article, Integer> {}

    abstract int rank();

    abstract void rank(int value);

    abstract int shelf();

    abstract void shelf(int value);

    abstract String text();

    abstract void text(String value);

    abstract BigDecimal price();

    abstract void price(BigDecimal value);

    abstract TextList notes();

    @Spawn
    void write(Write write) {
        rank(write.rank());
        shelf(write.rank() % 1000);
        text(write.label() + "x".repeat(Math.max(0, write.length() - write.label().length())));
        price(BigDecimal.valueOf(write.rank(), 2));
    }

    @Receive
    void rerank(Rank rank) {
        rank(rank.rank());
    }

    @Receive
    void reprice(Price price) {
        price(BigDecimal.valueOf(price.digits(), price.scale()));
    }

    @Receive
    void annotate(Annotate annotate) {
        for (int i = 0; i < annotate.notes(); i++) {
            notes().add("n".repeat(annotate.length()));
        }
    }

    @Receive
    Integer tell(WhichRank question) {
        return rank();
    }
}
