package io.kay.internal.storage.parking;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

import io.kay.Id;
import io.kay.internal.guard.StoredName;
import io.kay.internal.guard.UserCode;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.route.EncodedMessage;
import io.kay.internal.row.RowAlarm;
import io.kay.message.Block;
import io.kay.parking.ParkedMessage;

/** A parked message as users see it. It decodes only what they ask for. Immutable. */
final class ListedMessage implements ParkedMessage {

    private final int domain;
    private final ParkedEntry entry;
    private final String stackTrace;
    private final Map<String, MessageCodec<?>> codecs;

    ListedMessage(int domain, ParkedEntry entry, String stackTrace, Map<String, MessageCodec<?>> codecs) {
        this.domain = domain;
        this.entry = entry;
        this.stackTrace = stackTrace;
        this.codecs = codecs;
    }

    long number() {
        return entry.number();
    }

    /** About what it takes on the heap. */
    long bytes() {
        return entry.evidence().length + entry.contents().stream().mapToLong(one -> one.payload().length).sum();
    }

    @Override
    public String id() {
        return domain + "-" + entry.number();
    }

    @Override
    public String type() {
        return entry.type();
    }

    @Override
    public Optional<Id<?>> recipient() {
        return Optional.<Id<?>>of(new Id<>(entry.recipient())).filter(id -> !id.isNone());
    }

    @Override
    public Optional<String> key() {
        return entry.key();
    }

    @Override
    public String messageClass() {
        return entry.contents().getLast().className();
    }

    @Override
    public boolean is(Class<?> type) {
        return entry.contents().stream().anyMatch(content -> content.className().equals(StoredName.of(type)));
    }

    @Override
    public Optional<Object> message() {
        return decode(entry.contents().getLast());
    }

    @Override
    public Optional<Object> birth() {
        return entry.contents().size() > 1 ? decode(entry.contents().getFirst()) : Optional.empty();
    }

    private Optional<Object> decode(ParkedEntry.Content content) {
        MessageCodec<?> codec = codecs.get(content.className());
        if (codec == null || !codec.schema().equals(content.schema())) {
            return Optional.empty();
        }
        return Optional.ofNullable(UserCode.<Object>call(() -> {
            Block block = EncodedMessage.open(content.payload());
            var _ = codec.check(block, 0, block.capacity()); // it may come from another process
            return codec.read(block, 0);
        }).value());
    }

    @Override
    public int attempts() {
        return entry.attempts();
    }

    @Override
    public Instant firstFailure() {
        return instant(entry.number());
    }

    @Override
    public Instant lastFailure() {
        return instant(Math.max(entry.number(), evidence().micros()));
    }

    @Override
    public Optional<Instant> nextRetry() {
        return entry.nextRetry() == RowAlarm.UNSET ? Optional.empty() : Optional.of(instant(entry.nextRetry()));
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    @Override
    public boolean isRetriedAutomatically() {
        return entry.automatic();
    }

    private Evidence evidence() {
        return Evidence.read(entry.evidence());
    }

    @Override
    public String causeClass() {
        return evidence().causeClass();
    }

    @Override
    public String causeMessage() {
        return evidence().causeMessage();
    }

    @Override
    public List<String> deeperMessages() {
        return evidence().deeperMessages();
    }

    @Override
    public String stackTrace() {
        return stackTrace;
    }

    @Override
    public Optional<String> traceId() {
        return Evidence.traceId(evidence().trace());
    }

    @Override
    public SequencedMap<String, Object> before() {
        return evidence().before();
    }

    @Override
    public SequencedMap<String, Object> after() {
        Evidence evidence = evidence();
        SequencedMap<String, Object> after = new LinkedHashMap<>(evidence.before());
        after.putAll(evidence.changed());
        return after;
    }

    /** Without values, so that it can be logged. */
    @Override
    public String toString() {
        return "parked message " + id() + ": " + messageClass() + " to " + type()
                + recipient().map(id -> " " + id).orElse("") + " failed with " + causeClass();
    }
}
