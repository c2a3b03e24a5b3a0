package io.kay.internal.storage.migration;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.kay.Snapshot;
import io.kay.SnapshotException;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.storage.file.Manifest;

/**
 * Keeps a replay from judging repetitions otherwise than the run did. A journal has each retry, so a build that does not
 * recognise them would handle them all. One thread.
 */
final class JournaledRequests {

    private static final Logger LOG = LoggerFactory.getLogger(Snapshot.class);

    private final Map<String, RequestRule> rules;
    private final Map<String, String> schemas = new HashMap<>();
    private final Set<String> checked = new HashSet<>();

    JournaledRequests(List<Manifest.MessageEntry> entries) {
        this.rules = RequestRule.read(entries);
        entries.forEach(entry -> schemas.put(entry.className(), entry.schema()));
    }

    /**
     * Checks the class of a message in the journal.
     *
     * @throws SnapshotException if its request id was removed or moved, or if a stored component has become one
     */
    void requireSameRule(StoredClass stored) {
        if (!checked.add(stored.name())) {
            return;
        }
        MessageCodec<?> codec = stored.type().codec();
        RequestRule before = rules.get(stored.name());
        boolean hadId = before != null || schemas.containsKey(KeptAnswers.ANSWER_TO + stored.name());
        String id = codec.requestIdName();
        if (hadId && id == null) {
            throw refusal(stored, "whose @RequestId was removed. A replay would handle each retry among them again");
        }
        if (before != null && !before.isContinuedBy(codec)) {
            throw refusal(stored, "whose @RequestId was " + before.component() + " and is now " + id
                    + ". A replay would not recognise the retries among them");
        }
        if (!hadId && !rules.isEmpty()
                && RequestRule.predecessor(codec, schemas.getOrDefault(stored.name(), "")) != null) {
            throw refusal(stored, "whose component " + id + " has become a @RequestId. A replay would drop those with"
                    + " equal values, although they were handled");
        }
        if (before != null && before.keepMicros() != codec.keepMicros()) {
            LOG.warn(
                    "The journal contains messages {} whose keep was {} and is now {}. The replay judges by the new one"
                            + " which of them are retries",
                    stored.name(), Duration.of(before.keepMicros(), ChronoUnit.MICROS),
                    Duration.of(codec.keepMicros(), ChronoUnit.MICROS));
        }
    }

    private static SnapshotException refusal(StoredClass stored, String change) {
        return new SnapshotException("The journal contains messages " + stored.name() + " " + change
                + ". Start the version that wrote the journal again and stop it, then upgrade");
    }
}
