package io.kay.badges;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

import io.kay.Actor;
import io.kay.Fate;
import io.kay.KeyedSpawning;
import io.kay.Message;
import io.kay.Question;
import io.kay.annotation.ActorType;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

@ActorType
abstract class Badge implements Actor<Badge> {

    record Issue(@Key String code, String name) implements KeyedSpawning<Badge> {}

    record Rename(String name) implements Message<Badge> {}

    record Shout(String name) implements Question<Badge, String> {}

    record Note(@MaxLength(4) String tag, Optional<Note> next) {}

    record Annotate(List<Note> notes) implements Message<Badge> {}

    record Print(List<String> lines) implements Message<Badge> {}

    record Charge(BigDecimal amount) implements Message<Badge> {}

    record Revoke() implements Message<Badge> {}

    record Name() implements Question<Badge, String> {}

    abstract @Key @MaxLength(8) String code();

    abstract @MaxLength(8) String name();

    abstract void name(String value);

    @Spawn
    void issue(Issue issue) {
        name(issue.name());
    }

    @Receive
    void rename(Rename rename) {
        name(rename.name());
    }

    @Receive
    String shout(Shout shout) {
        name(shout.name() + "!");
        return name();
    }

    @Receive
    void annotate(Annotate annotate) {}

    @Receive
    void print(Print print) {}

    @Receive
    void charge(Charge charge) {}

    @Receive
    Fate revoke(Revoke revoke) {
        return Fate.DIE;
    }

    @Receive
    String tell(Name question) {
        return name();
    }
}
