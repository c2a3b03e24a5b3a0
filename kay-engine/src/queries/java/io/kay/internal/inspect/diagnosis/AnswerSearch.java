package io.kay.internal.inspect.diagnosis;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.kay.Answer;
import io.kay.internal.extension.Listing;
import io.kay.internal.inspect.diagnosis.InstanceView.Owed;
import io.kay.internal.memory.InstanceStore;
import io.kay.internal.message.AnswerHandles;
import io.kay.internal.message.LateAnswer;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.RequestTable;
import io.kay.internal.row.StoredHandles;
import io.kay.internal.turn.run.Partition;

/** Finds the answers that one instance may owe. Owner only; for one search. */
final class AnswerSearch {

    /** Reading as much takes a few milliseconds. */
    private static final int MAX_BYTES = 2 << 20;

    private final Partition owner;
    private final InstanceStore store;
    private final MemorySegment chunk;
    private final long offset;
    /** By the hash of the question. */
    private final Map<Integer, Owed> owed = new TreeMap<>();
    private @Nullable String unknown;

    AnswerSearch(Partition owner, int row) {
        this.owner = owner;
        this.store = owner.store();
        this.chunk = store.chunk(row);
        this.offset = store.offset(row);
    }

    Listing<Owed> run() {
        requests().values().forEach(question -> add(question, 1, 0));
        RequestTable own = table(0);
        for (Answer<?> handle : handles()) {
            boolean ofOwnRequest =
                    own != null && AnswerHandles.leadsToRecord(handle) && own.hasTicket(AnswerHandles.ticket(handle));
            if (!AnswerHandles.leadsNowhere(handle) && !ofOwnRequest) {
                add(AnswerHandles.question(handle), 0, 1);
            }
        }
        return new Listing<>((long) owed.size(), new ArrayList<>(owed.values()), unknown);
    }

    private void add(int question, int requests, int handles) {
        MessageTypes messages = owner.messages();
        MessageType asked = messages.questionOf(question);
        owed.merge(question, new Owed(asked == null ? null : asked.codec().name(), requests, handles),
                (one, other) -> new Owed(one.question(), one.requests() + other.requests(),
                        one.handles() + other.handles()));
    }

    /** Returns the requests that the instance remembers at a time, or null if its type answers none later. */
    private @Nullable RequestTable table(long now) {
        if (!owner.type().definition().handled().contains(LateAnswer.CODEC)) {
            return null;
        }
        return store.layout()
                .fields()
                .stream()
                .filter(field -> field.name().equals(RequestTable.FIELD))
                .map(field -> new RequestTable(store.tails(), chunk, offset, field.offset(), now))
                .findAny()
                .orElse(null);
    }

    /** The question of each request without an answer, by its ticket. */
    private Map<Integer, Integer> requests() {
        Map<Integer, Integer> questions = new HashMap<>();
        RequestTable table = table(Long.MAX_VALUE); // by then every waiter has expired, so it lists them all
        if (table != null && table.bytes() > MAX_BYTES) {
            unknown = "Its table of requests is too large to be searched";
        } else if (table != null) {
            table.expiredWaiters()
                    .forEach(waiter -> questions.merge(waiter.ticket(), AnswerHandles.question(waiter.asker()),
                            (known, other) -> known == 0 ? other : known));
        }
        return questions;
    }

    private List<Answer<?>> handles() {
        StoredHandles stored = new StoredHandles(store.layout());
        long bytes = store.layout()
                .fields()
                .stream()
                .filter(field -> field.element().stream().anyMatch(part -> part.kind() == FieldKind.ANSWER))
                .mapToLong(field -> (long) store.tails().count(chunk, offset, field) * field.elementBytes())
                .sum();
        if (bytes > MAX_BYTES) {
            unknown = "Its lists and maps of answer handles are too large to be searched";
            return List.of();
        }
        return stored.isEmpty() ? List.of() : stored.of(chunk, offset, store.tails());
    }
}
