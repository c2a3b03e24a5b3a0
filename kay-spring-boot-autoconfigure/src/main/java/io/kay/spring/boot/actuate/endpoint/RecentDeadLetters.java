package io.kay.spring.boot.actuate.endpoint;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import io.kay.DeadLetter;
import io.kay.internal.guard.StoredName;
import io.kay.spring.boot.actuate.endpoint.DeadLettersDescriptor.Letter;

/** Remembers the last dead letters of each domain of this machine for {@link KayEndpoint}. Any thread. */
public final class RecentDeadLetters {

    private static final int KEPT = 100;

    private final Map<Integer, Ring> domains = new ConcurrentHashMap<>();

    /** Creates one that knows no domain. */
    public RecentDeadLetters() {}

    /**
     * Begins an empty list for a domain.
     *
     * @param domain its number
     * @return the listener for the dead letters of its system
     */
    public Consumer<DeadLetter> begin(int domain) {
        Ring ring = new Ring();
        domains.put(domain, ring);
        return letter -> ring.add(new Letter(Instant.now(), letter.type(),
                letter.key() == null ? letter.recipient().toString() : null,
                letter.message() instanceof String unreadable ? unreadable
                        : StoredName.of(letter.message().getClass())));
    }

    /** Newest first. */
    List<Letter> of(int domain) {
        Ring ring = domains.get(domain);
        return ring == null ? List.of() : ring.copy();
    }

    private static final class Ring {

        private final Deque<Letter> letters = new ArrayDeque<>();

        synchronized void add(Letter letter) {
            if (letters.size() == KEPT) {
                letters.removeLast();
            }
            letters.addFirst(letter);
        }

        synchronized List<Letter> copy() {
            return List.copyOf(letters);
        }
    }
}
