package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.link.PeerMessages;
import io.kay.internal.link.Translation;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.route.HandlerLists;

/**
 * Lets two versions of an application understand each other. Each tells the other its {@link Signature}s when they link.
 * So both know the {@code @Formerly} and {@code @Backfill} of both, and need not know which of them is newer.
 *
 * <p>The receiver converts, as a stream keeps its frames and may send them again to yet another version. A sender can
 * apply the same {@link VersionRules} beforehand, to refuse what would not pass. Any thread.
 */
public final class Versions {

    /** The name of the description in a greeting, where it travels among the keys. */
    public static final String ENTRY = MessageTypes.KEY_OF + "the signatures/1";

    private Versions() {}

    /** One line for each message class of this build, by tag. */
    public static String describe(MessageTypes messages) {
        List<? extends MessageCodec<?>> codecs = messages.all().stream().map(MessageType::codec).toList();
        return RoundTrips.mark(codecs.stream().map(Signature::of).toList(), codecs)
                .stream()
                .map(Signature::line)
                .collect(Collectors.joining("\n"));
    }

    /** Reads what {@link #describe} has written. */
    public static List<Signature> parse(String description) {
        return description.lines().map(Signature::parse).toList();
    }

    /** The class of another build with the same name, or else the only one that a rename leads to; null if none. */
    public static @Nullable Signature counterpart(Signature one, List<Signature> others) {
        List<Signature> renamed = new ArrayList<>();
        for (Signature other : others) {
            if (other.name().equals(one.name())) {
                return other;
            } else if (other.formerNames().contains(one.name()) || one.formerNames().contains(other.name())) {
                renamed.add(other);
            }
        }
        return renamed.size() == 1 ? renamed.getFirst() : null;
    }

    /** As the other method, for a build that has not yet described itself. */
    public static PeerMessages translating(PeerMessages equal, MessageTypes ours, String theirs) {
        return translating(equal, describe(ours), theirs);
    }

    /**
     * Adds a translation for each class that differs between two builds.
     *
     * @param equal knows the classes that are the same in both
     */
    public static PeerMessages translating(PeerMessages equal, String ours, String theirs) {
        if (ours.equals(theirs)) {
            return equal;
        }
        List<Signature> own = parse(ours);
        List<Signature> others = parse(theirs);
        Map<Short, Translation> translations = new HashMap<>();
        Map<String, String> keys = equal.otherKeys();
        for (short tag = 0; tag < others.size(); tag++) {
            Signature other = others.get(tag);
            Signature mine = counterpart(other, own);
            if (mine != null && !mine.isSameAs(other) && other.equals(counterpart(mine, others))) {
                translations.put(tag, new Translation((short) own.indexOf(mine), other.name(), other.kind(),
                        other.schema(), other.answerSchema(), new Way(other, mine, false), new Way(mine, other, true)));
                keys = HandlerLists.withAlias(keys, other.name(), mine.name());
            }
        }
        return equal.withKeys(keys).with(translations);
    }

    /**
     * A round trip is refused where a sender can be told: before a message leaves, or if it is asked. Any other message
     * would only wait, and get the same {@code @Backfill} after the update. So a handler, whose messages nobody
     * refuses, gets no answer that has lost such a value in the first place.
     */
    private record Way(VersionRules calls, VersionRules answers, VersionRules refusableCalls,
            VersionRules answersToHandlers, boolean outward) implements Translation.Way {

        Way(Signature sender, Signature receiver, boolean outward) {
            this(VersionRules.ofCall(sender, receiver), VersionRules.ofAnswer(receiver, sender),
                    VersionRules.ofCall(sender, receiver, true), VersionRules.ofAnswer(receiver, sender, true),
                    outward);
        }

        @Override
        public boolean isPossible() {
            return Stream.concat(calls.obstacles().stream(), answers.obstacles().stream())
                    .noneMatch(VersionRules.Obstacle::always);
        }

        @Override
        public byte[] call(byte[] payload, boolean asked) {
            if (asked) {
                answers.requirePossible();
            }
            return (asked || outward ? refusableCalls : calls).convert(payload);
        }

        @Override
        public byte[] answer(byte[] answer, boolean toHandler) {
            return (toHandler ? answersToHandlers : answers).convert(answer);
        }
    }
}
