package io.kay.inspect;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.LongList;
import io.kay.Message;
import io.kay.Question;
import io.kay.TextMap;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Can be called, paused and filled. */
@ActorType
public abstract class Article implements Actor<Article> {

    public record Offer(@Key String sku) implements KeyedSpawning<Article> {}

    public record View() implements Message<Article> {}

    public record Price() implements Question<Article, Integer> {}

    public record Fill(int sales, String description, String review) implements Message<Article> {}

    public record Break() implements Message<Article> {}

    public record Withdraw() implements Message<Article> {}

    @Key
    protected abstract String sku();

    protected abstract LongList sales();

    protected abstract TextMap<Integer> reviews();

    protected abstract String description();

    protected abstract void description(String text);

    @Spawn
    void offer(Offer offer) {}

    @Receive
    void view(View view) {}

    @Receive
    int price(Price question) {
        return 1;
    }

    @Receive
    void fill(Fill fill) {
        for (int sale = 0; sale < fill.sales(); sale++) {
            sales().add(sale);
        }
        description(fill.description());
        if (!fill.review().isEmpty()) {
            reviews().put(fill.review(), 5);
        }
    }

    @Receive
    void fail(Break message) {
        throw new IllegalStateException("on purpose");
    }

    @Receive
    Fate withdraw(Withdraw message) {
        return Fate.DIE;
    }
}
