package market;

import io.kay.Alarm;
import io.kay.Fate;
import io.kay.Id;
import io.kay.World;
import io.kay.dispatch.Dependencies;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.AlarmDefinition;
import io.kay.internal.dispatch.BufferedDispatcher;
import io.kay.internal.dispatch.Dispatcher;
import io.kay.internal.dispatch.GeneratedVersion;
import io.kay.internal.dispatch.Stage;
import io.kay.internal.message.CompiledAgainst;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.row.AlarmClock;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RowAccess;
import io.kay.internal.row.RowAlarm;
import io.kay.internal.row.Rows;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;
import io.kay.internal.row.Tails;
import io.kay.message.Block;
import java.lang.Object;
import java.lang.Override;
import java.lang.SuppressWarnings;
import java.lang.Thread;
import java.lang.foreign.MemorySegment;
import java.util.List;
import javax.annotation.processing.Generated;
import org.jspecify.annotations.NullUnmarked;

/**
 * What the engine knows about {@link Lease}.
 */
@Generated("io.kay.processor.KayProcessor")
@NullUnmarked
@SuppressWarnings({"all", "deprecation", "doclint", "removal"})
@GeneratedVersion(11)
@CompiledAgainst({
        @CompiledAgainst.Type(name = "market.Lease", role = CompiledAgainst.Role.ACTOR, declarations = {
            "@ActorType Lease",
            "@ExpireWhenIdle(value=90d) Lease",
            "@OnAlarm(every=P7D, value=rent) void Lease.charge()",
            "@OnAlarm(value=end) Fate Lease.expire(World)",
            "@OnAlarm(value=idle) void Lease.abandoned()",
            "@Spawn void Lease.sign(Lease.Sign)",
            "abstract Alarm Lease.end()",
            "abstract Alarm Lease.rent()",
            "new Lease()"}),
        @CompiledAgainst.Type(name = "market.Lease$Sign", role = CompiledAgainst.Role.MESSAGE, declarations = {
            "Lease.Sign is Spawning<Lease>"})})
public final class Lease__ActorType extends ActorTypeDefinition<Lease> {
    private static final long STRIDE = 32;

    public Lease__ActorType() {
        super(Lease.class, "Lease", 0, rowLayout(),
                List.of(),
                List.<MessageCodec<?>>of(Lease__Codecs.Sign__Codec.INSTANCE));
    }

    private static StateLayout rowLayout() {
        return new StateLayout(List.of(
                StateField.of("end", FieldKind.ALARM, 8),
                StateField.of("rent", FieldKind.ALARM, 16),
                StateField.of("#idle", FieldKind.ALARM, 24)), (int) STRIDE);
    }

    @Override
    public Dispatcher dispatcher(Dependencies dependencies, Tails tails) {
        return new LeaseDispatcher(this, new Row(), tails);
    }

    @Override
    public List<AlarmDefinition> alarms() {
        return List.of(
                new AlarmDefinition("end", 8, 0L, false),
                new AlarmDefinition("rent", 16, 604800000000L, false),
                new AlarmDefinition("idle", 24, 7776000000000L, true));
    }

    /**
     * A window onto one row, moved from instance to instance.
     */
    private static final class Row extends Lease {
        MemorySegment chunk;

        Thread owner;

        long row;

        long wrote0;

        long was8;

        long was16;

        long was24;

        AlarmClock alarmClock;

        Stage stage;

        long held;

        long storing;

        long saved;

        Row() {
        }

        @Override
        public Id<Lease> id() {
            Dispatcher.requireHere(this.owner, "Lease");
            return new Id<>(cell$0());
        }

        @Override
        Alarm end() {
            Dispatcher.requireHere(this.owner, "Lease");
            return new RowAlarm() {
                @Override
                public AlarmClock clock() {
                    return alarmClock;
                }

                @Override
                public long instance() {
                    return chunk.get(RowAccess.LONG, row + StateLayout.ID_OFFSET);
                }

                @Override
                public long read() {
                    Dispatcher.requireHere(owner, "Lease");
                    return chunk.get(RowAccess.LONG, row + 8);
                }

                @Override
                public void write(long due) {
                    set_8(due);
                }
            };
        }

        @Override
        Alarm rent() {
            Dispatcher.requireHere(this.owner, "Lease");
            return new RowAlarm() {
                @Override
                public AlarmClock clock() {
                    return alarmClock;
                }

                @Override
                public long instance() {
                    return chunk.get(RowAccess.LONG, row + StateLayout.ID_OFFSET);
                }

                @Override
                public long read() {
                    Dispatcher.requireHere(owner, "Lease");
                    return chunk.get(RowAccess.LONG, row + 16);
                }

                @Override
                public void write(long due) {
                    set_16(due);
                }
            };
        }

        void set_8(long due) {
            stage.beforeDirectWrite(chunk, row);
            if ((this.wrote0 & 0x1L) == 0) {
                this.wrote0 |= 0x1L;
                this.was8 = chunk.get(RowAccess.LONG, row + 8);
            }
            chunk.set(RowAccess.LONG, row + 8, due);
        }

        Fate fire_8(World world) {
            return this.expire(world);
        }

        void set_16(long due) {
            stage.beforeDirectWrite(chunk, row);
            if ((this.wrote0 & 0x2L) == 0) {
                this.wrote0 |= 0x2L;
                this.was16 = chunk.get(RowAccess.LONG, row + 16);
            }
            chunk.set(RowAccess.LONG, row + 16, due);
        }

        Fate fire_16(World world) {
            this.charge();
            return Fate.LIVE;
        }

        void set_24(long due) {
            stage.beforeDirectWrite(chunk, row);
            if ((this.wrote0 & 0x4L) == 0) {
                this.wrote0 |= 0x4L;
                this.was24 = chunk.get(RowAccess.LONG, row + 24);
            }
            chunk.set(RowAccess.LONG, row + 24, due);
        }

        Fate fire_24(World world) {
            this.abandoned();
            return Fate.DIE;
        }

        long cell$0() {
            return stage.word(0);
        }

        void load$0(MemorySegment chunk, long row) {
            held = 0x0L;
        }
    }

    /**
     * Calls the handlers by number.
     */
    private static final class LeaseDispatcher extends BufferedDispatcher {
        private final Row self;

        LeaseDispatcher(Lease__ActorType definition, Row self, Tails tails) {
            super(definition, tails);
            this.self = self;
            self.stage = stage;
        }

        @Override
        public MemorySegment chunk() {
            return self.chunk;
        }

        @Override
        public void flush() {
        }

        @Override
        public void at(MemorySegment chunk, long row) {
            if (self.chunk != chunk) {
                self.chunk = chunk;
            }
            Thread thread = Thread.currentThread();
            if (self.owner != thread) {
                self.owner = thread;
            }
            self.row = row;
            self.wrote0 = 0;
            self.held = self.saved = 0;
            stage.forget();
        }

        @Override
        public void leave() {
            self.chunk = null;
            self.owner = null;
        }

        @Override
        public long row() {
            return self.row;
        }

        @Override
        public long id() {
            return self.chunk == null ? 0 : self.chunk.get(RowAccess.LONG, self.row + StateLayout.ID_OFFSET);
        }

        @Override
        public void before(MemorySegment image) {
            if ((self.wrote0 & 0x1L) != 0) {
                image.set(RowAccess.LONG, 8, self.was8);
            }
            if ((self.wrote0 & 0x2L) != 0) {
                image.set(RowAccess.LONG, 16, self.was16);
            }
            if ((self.wrote0 & 0x4L) != 0) {
                image.set(RowAccess.LONG, 24, self.was24);
            }
            stage.before(image);
        }

        @Override
        public void spawn(int handler, Block block, int offset, World world) {
            begin(handler);
            try {
                switch (handler) {
                    case 0 -> {
                        self.load$0(self.chunk, self.row);
                        self.sign(Lease__Codecs.Sign__Codec.INSTANCE.read(block, offset));
                    }
                    default -> throw unknown(handler);
                }
            } finally {
                flush();
            }
        }

        @Override
        public int receive(int handler, Block block, int[] payloads, int[] rows, Rows store,
                int from, int to, World world) {
            begin(handler);
            try {
                throw unknown(handler);
            } finally {
                flush();
            }
        }

        @Override
        public int tellBatch(int handler, Object message, long row, int count, World world) {
            throw unknown(handler);
        }

        @Override
        public void alarmClock(AlarmClock clock) {
            self.alarmClock = clock;
        }

        @Override
        public void setAlarm(int alarm, long due) {
            switch (alarm) {
                case 0 -> self.set_8(due);
                case 1 -> self.set_16(due);
                case 2 -> self.set_24(due);
                default -> throw unknown(alarm);
            }
        }

        @Override
        public Fate alarm(int alarm, World world) {
            begin(1 + alarm);
            try {
                return switch (alarm) {
                    case 0 -> {
                        self.load$0(self.chunk, self.row);
                        yield self.fire_8(world);
                    }
                    case 1 -> {
                        self.load$0(self.chunk, self.row);
                        yield self.fire_16(world);
                    }
                    case 2 -> {
                        self.load$0(self.chunk, self.row);
                        yield self.fire_24(world);
                    }
                    default -> throw unknown(alarm);
                };
            } finally {
                flush();
            }
        }
    }
}
