package io.kay.imports;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import io.kay.Actor;
import io.kay.KeyedSpawning;
import io.kay.Question;
import io.kay.RecordList;
import io.kay.annotation.ActorType;
import io.kay.annotation.ExpireWhenIdle;
import io.kay.annotation.Key;
import io.kay.annotation.MaxLength;
import io.kay.annotation.Receive;
import io.kay.annotation.Spawn;

/**
 * The record of one run of a correction. It names no recipient, so an erasure need not reach it.
 *
 * <p>It has the failure policy of the system.
 */
@ActorType(name = "KayCorrection", partitions = 1)
@ExpireWhenIdle("365d")
abstract class PastCorrection implements Actor<PastCorrection> {

    /** The outcome of a run that is under way, or whose process has ended before it. */
    static final String UNFINISHED = "UNFINISHED";

    record About(Instant began, String name, String type, String handler, String user, String reason, int recipients) {}

    /** The fields mean the same as in {@link CorrectionRun.Result}. */
    record Counts(String outcome, int done, int applied, int repeated, int failed, int refused, int unknown) {}

    record Sum(@MaxLength(256) String name, @MaxLength(256) String value) {}

    record Begin(@Key UUID run, About about) implements KeyedSpawning<PastCorrection> {}

    record Update(Counts counts, List<Sum> sums) implements Question<PastCorrection, Boolean> {}

    @Key
    abstract UUID run();

    abstract About about();

    abstract void about(About value);

    abstract Counts counts();

    abstract void counts(Counts value);

    abstract RecordList<Sum> sums();

    @Spawn
    void begin(Begin begin) {
        about(begin.about());
        counts(new Counts(UNFINISHED, 0, 0, 0, 0, 0, begin.about().recipients()));
    }

    /** An update that has timed out may arrive after the last one, and must not replace it. */
    @Receive
    Boolean update(Update update) {
        boolean open = counts().outcome().equals(UNFINISHED);
        if (open) {
            counts(update.counts());
            sums().clear();
            update.sums().forEach(sums()::add);
        }
        return open;
    }
}
