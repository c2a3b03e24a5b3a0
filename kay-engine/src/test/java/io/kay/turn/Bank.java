package io.kay.turn;

import io.kay.Actor;
import io.kay.Id;
import io.kay.Message;
import io.kay.Spawning;
import io.kay.World;
import io.kay.annotation.ActorType;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/** Opens accounts for its customers, and learns what becomes of them. */
@ActorType
public abstract class Bank implements Actor<Bank> {

    public record Found() implements Spawning<Bank> {}

    public record Wish(int limit) implements Message<Bank> {}

    public record Opened(Id<Account> account) implements Message<Bank> {}

    public record Refused(String reason) implements Message<Bank> {}

    public record Seen(Id<Account> account) implements Message<Bank> {}

    @Spawn
    void found(Found found) {}

    @Receive
    void wish(Wish wish, World world) {
        world.trySpawn(new Account.Open(wish.limit()))
                .thenSend(id(), Opened::new)
                .orElseSend(id(),
                        reason -> new Refused(reason.getClass().getSimpleName() + ": " + reason.getMessage()));
    }

    @Receive
    void opened(Opened opened) {}

    @Receive
    void refused(Refused refused) {}

    @Receive
    void seen(Seen seen) {}
}
