package io.kay.internal.transaction;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.Envelope;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.route.KeyHomes;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.turn.Bytes;

/** Takes each {@link Read} of one partition from its arrival, through its locks, to its answer. Owner only. */
final class IncomingReads {

    private final Site site;
    private final InstanceStore store;
    private final RegisteredType<?> type;
    private final Locks locks;
    private final CallOrder order;
    private final DomainQueries queries;

    IncomingReads(Site site, Locks locks, CallOrder order) {
        this.site = site;
        this.store = site.store;
        this.type = site.turn.type();
        this.locks = locks;
        this.order = order;
        this.queries = DomainQueries.of(site.domain);
    }

    /** Whether a query of a transaction waits until the inbox has been read. */
    boolean needsInbox() {
        return queries.needsInbox(site.turn.mailbox());
    }

    void arrive(Note.Call note, Branch branch) {
        Incoming read = note.invocation().read() instanceof Read.OfBranches tour ? new OfBranch(note, branch, tour)
                : new OfInstance(note, branch);
        branch.open.add(read);
        read.later(read::begin);
    }

    private abstract class Incoming implements Branch.OpenCall, Lock.Waiter {

        final Note.Call note;
        final Attempt attempt;
        final Branch branch;
        CallOrder.@Nullable Follower follower;
        private @Nullable Lock awaited;
        private boolean exclusive;
        private boolean ended;

        Incoming(Note.Call note, Branch branch) {
            this.note = note;
            this.attempt = note.attempt();
            this.branch = branch;
        }

        abstract void begin();

        abstract void locked(Lock lock);

        final void later(Runnable step) {
            site.ready.add(() -> {
                if (!ended) {
                    step.run();
                }
            });
        }

        final void acquire(Lock lock, boolean alone) {
            awaited = lock;
            exclusive = alone;
            if (!((lock.holders.contains(attempt) || lock.next() == null) && tryRun())) {
                lock.calls().add(this);
            }
            locks.wake(lock);
        }

        @Override
        public final boolean tryRun() {
            Lock lock = Objects.requireNonNull(awaited);
            if (lock.isHeldByOthers(attempt) && (exclusive || lock.exclusive)) {
                return false;
            }
            lock.calls().remove(this);
            awaited = null;
            if (locks.take(lock, attempt, exclusive, site.now())) {
                branch.locks.add(lock);
            }
            locked(lock);
            return true;
        }

        final void passOn(Invocation next) {
            close();
            site.send(next.to(), note.with(note.progress(), next));
        }

        final void answer(byte[] bytes) {
            finish(new Outcome(Outcome.Kind.ANSWER, bytes, null));
        }

        /** A read has nothing to undo, so it gives its number back. */
        final void finish(Outcome outcome) {
            close();
            site.send(note.from(),
                    note.end(outcome,
                            new AttemptProgress(number() - 1, note.progress().undone(), note.progress().sites(),
                                    note.progress().hasWritten())));
        }

        private void close() {
            ended = true;
            branch.open.remove(this);
        }

        @Override
        public final void cancel() {
            if (follower != null) {
                follower.cancel();
            }
            if (awaited != null) {
                awaited.calls().remove(this);
                locks.wake(awaited);
            }
            close();
        }

        @Override
        public final int number() {
            return note.progress().calls();
        }

        @Override
        public final long age() {
            return attempt.age();
        }

        @Override
        public final boolean belongsTo(Attempt holder) {
            return attempt.equals(holder);
        }

        @Override
        public final void resume(Note.Return back) {
            throw new IllegalStateException("A read has got an answer, although it calls nobody");
        }
    }

    private final class OfInstance extends Incoming {

        private final Invocation call;

        OfInstance(Note.Call note, Branch branch) {
            super(note, branch);
            this.call = note.invocation();
        }

        /** As any query, it follows the messages that have arrived before it. */
        @Override
        void begin() {
            if (!type.undoes()) {
                decline(type.name() + " lacks the failure policy undo, which locks need. Give it that policy");
            } else if (site.turn.isPaused()) {
                decline(type.name() + " is paused");
            } else {
                follower = order.follow(note, branch, this::lockName, () -> later(this::lock));
                if (follower == null) {
                    lock();
                }
            }
        }

        private long lockName() {
            return call.isByKey() ? call.keyHash() : locks.nameOfId(call.to());
        }

        private void lock() {
            acquire(locks.open(lockName()), false);
        }

        @Override
        void locked(Lock lock) {
            try {
                read(find(lock));
            } catch (RuntimeException | OutOfMemoryError e) { // a query must not panic the system
                finish(Outcome.text(Outcome.Kind.THROTTLED, "The query of " + type.name() + " has failed with "
                        + e.getClass().getName() + "; try again"));
            }
        }

        private void read(DomainQueries.@Nullable Seen found) {
            if (found == null) {
                missing();
            } else if (type.isPaused() || site.turn.paused().reason(found.id()) != null) {
                decline("the " + type.name() + " that it names is paused by a panic. Resolve that panic");
            } else if (call.read() instanceof Read.OfRow row) {
                byte[] response = queries.rows().run(type, row.plan(), found);
                answer(ByteBuffer.allocate(Long.BYTES + response.length).putLong(found.id()).put(response).array());
            } else {
                List<?> owners = (List<?>) Objects.requireNonNull(queries.rows().value("owners", found));
                ByteBuffer ids = ByteBuffer.allocate(owners.size() * Long.BYTES);
                owners.forEach(owner -> ids.putLong(((Id<?>) owner).bits()));
                answer(ids.array());
            }
        }

        /** A key that is missing here may live in the domain that has taken it over. */
        private void missing() {
            byte[] suffix = call.suffix();
            int next = call.isByKey() ? site.routing.registry()
                    .homes()
                    .next(type.shardHash(MemorySegment.ofArray(suffix), suffix.length), site.turn.mailbox().lane())
                    : KeyHomes.NONE;
            Attempt parent = call.isByKey() ? null : site.domain.promised.get(call.to());
            if (next != KeyHomes.NONE) {
                passOn(call.at(type.keyedIn(next, call.keyHash())));
            } else if (parent != null && !parent.equals(attempt)) {
                site.send(attempt.root(), new Note.Restart(attempt, site.address,
                        Setback.busy("the birth of " + type.name() + " " + new Id<>(call.to()))));
            } else {
                answer(Bytes.NONE);
            }
        }

        private DomainQueries.@Nullable Seen find(Lock lock) {
            WriteSet.Change own = branch.lastChange(lock, call, note.progress().undone());
            if (own != null) {
                int row = own.born() ? InstanceStore.NONE : store.find(own.id());
                return own.dies() || (row == InstanceStore.NONE && !own.born()) ? null
                        : new DomainQueries.Seen(store, own.id(), row, own.state());
            }
            int row = call.isByKey() ? rowOf(call.key()) : store.find(call.to());
            return row == InstanceStore.NONE ? null : new DomainQueries.Seen(store, store.id(row), row, null);
        }

        private int rowOf(byte[] key) {
            return Objects.requireNonNull(store.keys()).find(MemorySegment.ofArray(key), 0, key.length, call.keyHash());
        }

        private void decline(String reason) {
            finish(Outcome.text(Outcome.Kind.ILLEGAL, reason));
        }
    }

    /**
     * Two transactions that have only read a member would share her lock, count the same loans, and add one each. So
     * whatever is to guard a query must be locked exclusively before it.
     */
    private final class OfBranch extends Incoming {

        private final Read.OfBranches tour;

        OfBranch(Note.Call note, Branch branch, Read.OfBranches tour) {
            super(note, branch);
            this.tour = tour;
        }

        @Override
        void begin() {
            List<Long> sites = note.progress().sites();
            if (sites.get(tour.visited()) != site.address) {
                passOn(tour.at(sites.get(tour.visited()), Bytes.NONE));
                return;
            }
            boolean guards = type.type() != KeyEntry.class && type.type() != Receipt.class && !branch.locks.isEmpty();
            if (guards && !attempt.readOnly()) {
                for (Lock lock : branch.locks) {
                    if (!lock.exclusive) {
                        acquire(lock, true);
                        return;
                    }
                    lock.guardsQueries = true;
                }
            }
            Read.OfBranches next = new Read.OfBranches(tour.type(), tour.visited() + 1, tour.locks() || guards,
                    tour.changes() || branch.versions.stream().anyMatch(this::changesQueriedType));
            if (next.visited() < sites.size()) {
                passOn(next.at(sites.get(next.visited()), Bytes.NONE));
            } else {
                answer(next.bytes());
            }
        }

        @Override
        void locked(Lock lock) {
            later(this::begin);
        }

        private boolean changesQueriedType(Branch.Version version) {
            WriteSet writes = version.writes();
            return !note.progress().undone().get(version.call())
                    && ((type.number() == tour.type() && !writes.changes.isEmpty()) || writes.letters.stream()
                            .map(EncodedMessage::open)
                            .anyMatch(letter -> Envelope.isSpawn(Envelope.kind(letter, 0))
                                    && Id.type(Envelope.recipient(letter, 0)) == tour.type()));
        }
    }
}
