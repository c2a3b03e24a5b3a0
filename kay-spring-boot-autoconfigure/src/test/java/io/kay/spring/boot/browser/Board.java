package io.kay.spring.boot.browser;

import java.util.List;

import io.kay.Actor;
import io.kay.Answer;
import io.kay.Id;
import io.kay.IdList;
import io.kay.Message;
import io.kay.Question;
import io.kay.RefusedException;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Caller;
import io.kay.annotation.FromBrowser;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.RequestId;
import io.kay.annotation.Spawn;
import io.kay.domain.DomainListener;
import io.kay.failure.Refusal;

/** An actor of the server on which pages post. */
@ActorType
abstract class Board implements Actor<Board>, DomainListener, Lockable {

    protected abstract int posts();

    protected abstract void posts(int value);

    protected abstract IdList<Watcher> watchers();

    @MaxLength(100)
    protected abstract String last();

    protected abstract void last(String value);

    record Open() implements Spawning<Board> {}

    @FromBrowser
    record Subscribe(Id<Watcher> watcher) implements Message<Board> {}

    /** Watchers in a list, as ids hide in depth. */
    @FromBrowser
    record SubscribeAll(List<Id<Watcher>> watchers) implements Message<Board> {}

    @FromBrowser
    record Post(String text) implements Message<Board> {}

    @FromBrowser
    record Sign(String text, @Caller @MaxLength(10) String author) implements Message<Board> {}

    @FromBrowser(authority = "ROLE_ADMIN")
    record Clear() implements Message<Board> {}

    /** Not for pages. */
    record Burn() implements Message<Board> {}

    @FromBrowser
    record Posts() implements Question<Board, Integer> {}

    /** Not for pages. */
    record Last() implements Question<Board, String> {}

    /** Counts as posts, and is answered by another handler. Over 100 are refused, and 0 lose the handle. */
    @FromBrowser
    record Book(@RequestId String request, int posts) implements Question<Board, Integer> {}

    /** As {@link Posts}, answered by another handler. */
    @FromBrowser
    record PostsLater() implements Question<Board, Integer> {}

    @Refusal(status = 409)
    record Overbooked(long by, List<String> free) {}

    record Confirm(Answer<Integer> answer) implements Message<Board> {}

    record Watchers() implements Question<Board, Integer> {}

    record First() implements Question<Board, Id<Watcher>> {}

    /** Has a number of long messages sent to all watchers. */
    record Flood(int messages) implements Message<Board> {}

    @Spawn
    void open(Open open) {
        posts(0);
    }

    @Receive
    void subscribe(Subscribe subscribe) {
        watchers().add(subscribe.watcher());
    }

    @Receive
    void subscribeAll(SubscribeAll subscribe) {
        subscribe.watchers().forEach(watchers()::add);
    }

    @Receive
    void post(Post post, World world) {
        last(post.text()); // throws if it is too long
        posts(posts() + 1);
        for (int i = 0; i < watchers().size(); i++) {
            world.send(watchers().get(i), new Watcher.Posted(post.text()));
        }
    }

    @Receive
    void sign(Sign sign) {
        last(sign.text() + " by " + sign.author());
    }

    @Receive
    void clear(Clear clear) {
        posts(0);
    }

    @Receive
    void burn(Burn burn) {
        posts(-1);
    }

    @Receive
    void lock(Lock lock) {
        posts(-2);
    }

    @Receive
    int posts(Posts question) {
        if (posts() < 0) {
            throw new RefusedException("This board is gone");
        }
        return posts();
    }

    @Receive
    String last(Last question) {
        return last();
    }

    @Receive
    int watchers(Watchers question) {
        return watchers().size();
    }

    @Receive
    Id<Watcher> first(First question) {
        return watchers().get(0);
    }

    @Receive
    void flood(Flood flood, World world) {
        Watcher.Posted posted = new Watcher.Posted("x".repeat(10_000));
        for (int i = 0; i < flood.messages(); i++) {
            for (int watcher = 0; watcher < watchers().size(); watcher++) {
                world.send(watchers().get(watcher), posted);
            }
        }
    }

    @Receive
    void domainGone(DomainGone gone) {
        for (int i = watchers().size() - 1; i >= 0; i--) {
            if (gone.holds(watchers().get(i))) {
                watchers().removeAt(i);
            }
        }
    }

    @Receive
    void book(Book book, Answer<Integer> answer, World world) {
        if (book.posts() > 100) {
            throw new RefusedException(new Overbooked(book.posts() - 100, List.of("Monday")));
        }
        posts(posts() + book.posts());
        world.send(book.posts() == 0 ? Id.none() : id(), new Confirm(answer));
    }

    @Receive
    void postsLater(PostsLater question, Answer<Integer> answer, World world) {
        world.send(id(), new Confirm(answer));
    }

    @Receive
    void confirm(Confirm confirm, World world) {
        world.answer(confirm.answer(), posts());
    }
}
