package io.kay.internal.storage.parking;

import java.lang.foreign.MemorySegment;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Fate;
import io.kay.Id;
import io.kay.World;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.AlarmDefinition;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.row.AlarmClock;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateReader;
import io.kay.internal.row.Tails;
import io.kay.message.Block;

/**
 * The definition of {@link Parked}. The processor cannot write it, as no accessor can have a name such as {@code #letter}.
 * The type has one partition, so that its owner can retry messages in their order. Its dependency is the {@link Retries}
 * of that partition.
 */
final class ParkedType extends ActorTypeDefinition<Parked> {

    ParkedType() {
        super(Parked.class, Parked.NAME, 1, ParkedRows.LAYOUT, List.of(),
                List.of(ParkedBirth.CODEC, Overtaken.CODEC));
    }

    @Override
    public List<AlarmDefinition> alarms() {
        return List.of(new AlarmDefinition("nextRetry", ParkedRows.NEXT_RETRY, 0, false));
    }

    @Override
    public Dispatcher dispatcher(Dependencies dependencies, Tails tails) {
        return new Handlers(dependencies.get(0, Retries.class), tails);
    }

    private static final class Handlers extends Dispatcher {

        private final Retries retries;
        private final Tails tails;
        private @Nullable AlarmClock clock;
        private @Nullable MemorySegment chunk;
        private long row;
        /** The alarm is all that a call overwrites; a birth starts afresh when it is retried. */
        private long alarmBefore;

        Handlers(Retries retries, Tails tails) {
            this.retries = retries;
            this.tails = tails;
        }

        @Override
        public void at(MemorySegment rows, long offset) {
            chunk = rows;
            row = offset;
            tails.enter();
            alarmBefore = rows.get(RowAccess.LONG, offset + ParkedRows.NEXT_RETRY);
        }

        @Override
        public void leave() {
            chunk = null;
            tails.leave();
        }

        @Override
        public long row() {
            return row;
        }

        @Override
        public long id() {
            return chunk == null ? Id.none().bits() : StateReader.id(chunk, row);
        }

        @Override
        public void before(MemorySegment image) {
            image.set(RowAccess.LONG, ParkedRows.NEXT_RETRY, alarmBefore);
        }

        @Override
        public void alarmClock(AlarmClock alarms) {
            clock = alarms;
        }

        @Override
        public void setAlarm(int alarm, long due) {
            Objects.requireNonNull(chunk).set(RowAccess.LONG, row + ParkedRows.NEXT_RETRY, due);
        }

        @Override
        public void spawn(int handler, Block block, int offset, World world) {
            retryAt(retries.born(id(), ParkedBirth.CODEC.read(block, offset)));
        }

        @Override
        public int receive(int handler, Block block, int[] payloads, int[] rows, Rows store, int from, int to,
                World world) {
            for (int message = from; message < to; message++) {
                reached(message);
                at(store.chunk(rows[message]), store.offset(rows[message]));
                retries.overtaken(rows[message]);
            }
            return to;
        }

        @Override
        public Fate alarm(int alarm, World world) {
            long next = retries.due(id());
            if (next == RowAlarm.NEVER) {
                return Fate.DIE;
            }
            retryAt(next);
            return Fate.LIVE;
        }

        private void retryAt(long due) {
            if (due != RowAlarm.UNSET) {
                Objects.requireNonNull(clock).dueEarlier(id(), due);
                setAlarm(0, due);
            }
        }
    }
}
