package io.kay.internal.link.guest;

import io.kay.Actor;
import io.kay.Id;
import io.kay.IdList;
import io.kay.Message;
import io.kay.Question;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.FromBrowser;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.domain.DomainListener;

/** An actor of the server that pages subscribe to. */
@ActorType
abstract class Board implements Actor<Board>, DomainListener {

    protected abstract int total();

    protected abstract void total(int value);

    protected abstract IdList<Watcher> watchers();

    record Open() implements Spawning<Board> {}

    @FromBrowser
    record Subscribe(Id<Watcher> watcher) implements Message<Board> {}

    @FromBrowser
    record Post(int points) implements Message<Board> {}

    /** Tells all pages that have watchers. Not for pages. */
    record Announce() implements Message<Board> {}

    @FromBrowser
    record Total() implements Question<Board, Integer> {}

    @FromBrowser
    record Average() implements Question<Board, Integer> {}

    record Watchers() implements Question<Board, Integer> {}

    /** Has a watcher asked, and its answer added to the total. */
    record AddSeenBy(Id<Watcher> watcher) implements Message<Board> {}

    @Spawn
    void open(Open open) {
        total(0);
    }

    @Receive
    void subscribe(Subscribe subscribe) {
        watchers().add(subscribe.watcher());
    }

    @Receive
    void post(Post post, World world) {
        total(total() + post.points());
        if (post.points() < 0) {
            throw new IllegalArgumentException("negative points");
        }
        for (int i = 0; i < watchers().size(); i++) {
            world.send(watchers().get(i), new Watcher.Posted(total()));
        }
    }

    @Receive
    void announce(Announce announce, World world) {
        world.send(world.all(Watcher.class), new Watcher.Posted(total()));
    }

    @Receive
    int total(Total total) {
        return total();
    }

    @Receive
    int average(Average question) {
        return total() / watchers().size();
    }

    @Receive
    int watchers(Watchers question) {
        return watchers().size();
    }

    @Receive
    void addSeenBy(AddSeenBy message, World world) {
        world.ask(message.watcher(), new Watcher.Seen()).thenSend(id(), Post::new);
    }

    @Receive
    void domainGone(DomainGone gone) {
        for (int i = watchers().size() - 1; i >= 0; i--) {
            if (gone.holds(watchers().get(i))) {
                watchers().removeAt(i);
            }
        }
    }
}
