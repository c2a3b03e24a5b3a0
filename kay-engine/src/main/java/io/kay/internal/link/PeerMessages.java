package io.kay.internal.link;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.MessageTypes;

/**
 * The message classes of another machine's build, as this one understands them. Both may be of different versions, so a
 * class is known only if its name, its kind and its components are the same. Any other may have a
 * {@link Translation}. Immutable; any thread.
 */
public final class PeerMessages {

    /** Instead of a tag: this build does not know the class, or has another version of it. */
    public static final short UNKNOWN = -1;

    private final short[] tags;
    /** Of the classes, by tag of the other build. */
    private final List<String> names;
    private final Map<String, String> otherKeys;
    /** The tags of this build that the other one has too. */
    private final boolean[] shared;

    /** For the classes that differ, by tag of the other build. */
    private final Map<Short, Translation> byTheirTag;
    private final Map<Short, Translation> byOurTag = new HashMap<>();

    private PeerMessages(short[] tags, List<String> names, Map<String, String> otherKeys,
            Map<Short, Translation> byTheirTag) {
        this.byTheirTag = byTheirTag;
        byTheirTag.values().forEach(translation -> byOurTag.put(translation.tag(), translation));
        this.tags = tags;
        this.names = names;
        this.otherKeys = otherKeys;
        this.shared = new boolean[IntStream.range(0, tags.length).map(i -> tags[i]).max().orElse(UNKNOWN) + 1];
        for (short tag : tags) {
            if (tag != UNKNOWN) {
                shared[tag] = true;
            }
        }
    }

    /** The messages of a machine with the same build. */
    public static PeerMessages same(MessageTypes messages) {
        short[] tags = new short[messages.size()];
        for (short tag = 0; tag < tags.length; tag++) {
            tags[tag] = tag;
        }
        return new PeerMessages(tags, messages.all().stream().map(type -> type.codec().name()).toList(), Map.of(),
                Map.of());
    }

    /**
     * The messages of another build.
     *
     * @param tags for each of its tags the tag of this build, or {@link #UNKNOWN}
     * @param names for each of its tags the name of the class
     */
    public static PeerMessages of(short[] tags, List<String> names) {
        return new PeerMessages(Arrays.copyOf(tags, tags.length), List.copyOf(names), Map.of(), Map.of());
    }

    /** The same messages, of a build with these {@link #otherKeys}. */
    public PeerMessages withKeys(Map<String, String> keys) {
        return new PeerMessages(tags, names, Map.copyOf(keys), byTheirTag);
    }

    /** The same messages with translations, by tag of the other build. */
    public PeerMessages with(Map<Short, Translation> translations) {
        return new PeerMessages(tags, names, otherKeys, new TreeMap<>(translations));
    }

    public Collection<Translation> translations() {
        return byTheirTag.values();
    }

    /** Null unless the class with a tag of the other build has another name or form in this one. */
    public @Nullable Translation translationOfTheirs(short tag) {
        return byTheirTag.get(tag);
    }

    /** Null unless the class with a tag of this build has another name or form in the other. */
    public @Nullable Translation translationOfOurs(short tag) {
        return byOurTag.get(tag);
    }

    /** Those {@linkplain MessageTypes#keys keys} of the other build that this one does not have with the same text. */
    public Map<String, String> otherKeys() {
        return otherKeys;
    }

    /**
     * The tag of this build for a tag of the other.
     *
     * @throws MalformedFrameException if the other build has no such tag either
     */
    public short tag(short theirs) {
        if (theirs < 0 || theirs >= tags.length) {
            throw new MalformedFrameException("The tag " + theirs + " belongs to no message class");
        }
        return tags[theirs];
    }

    /** Whether the other build reads the messages with a tag of this one. */
    public boolean reads(short ours) {
        return ours < shared.length && shared[ours];
    }

    /** The name of the class with a tag of the other build, which {@link #tag} has accepted. */
    public String name(short theirs) {
        return names.get(theirs);
    }
}
