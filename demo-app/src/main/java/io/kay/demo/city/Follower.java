package io.kay.demo.city;

import io.kay.Actor;
import io.kay.External;
import io.kay.Fate;
import io.kay.Id;
import io.kay.Message;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Essential;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;
import io.kay.failure.DropsDeadLetters;

/**
 * Follows a road user for a page: asks it again and again, and shows the page what it answers. It ends when the user has
 * left the city or the page is closed. All of it is essential: a car that crashed can be followed too.
 */
@ActorType
@DropsDeadLetters
public abstract class Follower implements Actor<Follower> {

    /** Failed attempts before it gives up. An attempt may fail before the news has come that the user is leaving. */
    private static final int MAX_MISSES = 20;

    private final Followers followers;
    private final Borders borders;

    protected Follower(Followers followers, Borders borders) {
        this.followers = followers;
        this.borders = borders;
    }

    /** Nobody while it is between two districts. */
    protected abstract Id<RoadUser> user();

    protected abstract void user(Id<RoadUser> user);

    /** How often it has looked in vain since it saw the user last. */
    protected abstract int misses();

    protected abstract void misses(int count);

    /** The stream to the page; its end tells the page that nothing more follows. */
    protected abstract External<Page> page();

    /**
     * Begins to follow.
     *
     * @param page what {@link Followers} knows it by
     */
    @Essential
    public record Start(Id<RoadUser> user, long page) implements Spawning<Follower> {}

    /** It is time to ask again. */
    @Essential
    public record Look() implements Message<Follower> {}

    /** The user's answer. */
    @Essential
    public record Seen(RoadUser.State state) implements Message<Follower> {}

    /** The user has not answered. */
    @Essential
    public record Missed() implements Message<Follower> {}

    /** The user has left its district. It waits at the border for as long as the next machine is paused or missing. */
    @Essential
    record Leaving(Id<RoadUser> user) implements Message<Follower> {}

    /** The user has crossed a border, and has another id now. */
    @Essential
    record Moved(Id<RoadUser> user) implements Message<Follower> {}

    /** Follow no longer. */
    @Essential
    public record Stop() implements Message<Follower> {}

    @Spawn
    void start(Start start, World world) {
        follow(start.user(), world);
        followers.take(start.page()).ifPresent(page()::set);
        world.send(id(), new Look());
    }

    private void follow(Id<RoadUser> user, World world) {
        user(user);
        if (!borders.areNone()) {
            world.send(user, new RoadUser.Follow(id()));
        }
    }

    /** A page does not survive its process: then there is nobody to look for. */
    @Receive
    Fate look(Look look, World world) {
        if (!page().isPresent()) {
            return Fate.DIE;
        }
        if (!user().isNone()) {
            world.ask(user(), new RoadUser.Describe())
                    .thenSend(id(), state -> new Seen(state))
                    .orElseSend(id(), _ -> new Missed());
        }
        return Fate.LIVE;
    }

    @Receive
    void seen(Seen seen) {
        misses(0);
        page().get().ifPresent(page -> page.show(seen.state()));
    }

    @Receive
    Fate missed(Missed missed) {
        misses(misses() + 1);
        return borders.areNone() || (misses() > MAX_MISSES && !user().isNone()) ? Fate.DIE : Fate.LIVE;
    }

    /** The other district may have been quicker to tell the new id. */
    @Receive
    void leaving(Leaving leaving) {
        if (leaving.user().equals(user())) {
            user(Id.none());
        }
    }

    @Receive
    void moved(Moved moved, World world) {
        misses(0);
        follow(moved.user(), world);
    }

    @Receive
    Fate stop(Stop stop) {
        return Fate.DIE;
    }
}
