package io.kay.cluster.transport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.kay.internal.link.PeerMessages;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.message.QuestionCodec;
import io.kay.internal.storage.migration.Versions;

/**
 * A message class of one build, as other machines see it.
 *
 * @param name its name
 * @param form its kind and its components. If two builds have the same, they understand each other's messages.
 */
record MessageClass(String name, String form) {

    /** All classes of this build, by tag, then its {@linkplain MessageTypes#keys keys}, then the second entries of {@link OneWayTags}. */
    static List<MessageClass> of(MessageTypes types) {
        List<MessageClass> all = new ArrayList<>();
        types.all().forEach(type -> all.add(of(type)));
        types.keys().forEach((name, form) -> all.add(new MessageClass(name, form)));
        types.all()
                .stream()
                .map(MessageType::codec)
                .filter(OneWayTags::concerns)
                .forEach(codec -> all.add(of(codec, MessageCodec.Kind.MESSAGE, "")));
        return List.copyOf(all);
    }

    /** As {@link #of(MessageTypes)}, followed by what another version needs to convert them. */
    static List<MessageClass> described(MessageTypes types) {
        List<MessageClass> all = new ArrayList<>(of(types));
        all.add(new MessageClass(Versions.ENTRY, Versions.describe(types)));
        return List.copyOf(all);
    }

    private static String description(List<MessageClass> entries) {
        return entries.stream()
                .filter(entry -> entry.name.equals(Versions.ENTRY))
                .map(MessageClass::form)
                .findFirst()
                .orElse("");
    }

    private boolean isKey() {
        return name.startsWith(MessageTypes.KEY_OF);
    }

    private static MessageClass of(MessageType type) {
        MessageCodec<?> codec = type.codec();
        String answer = codec instanceof QuestionCodec<?, ?> question ? " -> " + question.answerSchema() : "";
        return of(codec, codec.kind(), answer);
    }

    private static MessageClass of(MessageCodec<?> codec, MessageCodec.Kind kind, String answer) {
        return new MessageClass(codec.name(),
                (codec.essential() ? "essential " : "") + kind + " " + codec.schema() + answer);
    }

    /** The tag that each entry has within its build. A second entry of a class has that of the first. */
    static Map<MessageClass, Short> tags(List<MessageClass> entries) {
        Map<String, Short> byName = new HashMap<>();
        Map<MessageClass, Short> tags = new HashMap<>();
        for (short tag = 0; tag < entries.size(); tag++) {
            Short first = byName.putIfAbsent(entries.get(tag).name, tag);
            tags.put(entries.get(tag), first == null ? tag : first);
        }
        return tags;
    }

    /** Translates the tags of another build: to the tag here of the same class with the same form. */
    static PeerMessages translate(List<MessageClass> theirs, List<MessageClass> ours) {
        Map<MessageClass, Short> tags = tags(ours);
        short[] translated = new short[theirs.size()];
        Map<String, String> otherKeys = new HashMap<>();
        for (int tag = 0; tag < translated.length; tag++) {
            MessageClass entry = theirs.get(tag);
            translated[tag] = entry.isKey() ? PeerMessages.UNKNOWN : tags.getOrDefault(entry, PeerMessages.UNKNOWN);
            if (entry.isKey() && !tags.containsKey(entry) && !entry.name.equals(Versions.ENTRY)) {
                otherKeys.put(entry.name, entry.form);
            }
        }
        PeerMessages equal =
                PeerMessages.of(translated, theirs.stream().map(MessageClass::name).toList()).withKeys(otherKeys);
        return Versions.translating(equal, description(ours), description(theirs));
    }

    /** Names each class that only one of two builds has, or that differs between them. */
    static List<String> differences(List<MessageClass> theirs, List<MessageClass> ours) {
        Map<String, String> forms = new HashMap<>();
        ours.stream().filter(type -> !type.isKey()).forEach(type -> forms.putIfAbsent(type.name, type.form));
        List<String> differences = new ArrayList<>();
        Set<String> passing =
                theirs.stream().filter(Set.copyOf(ours)::contains).map(MessageClass::name).collect(Collectors.toSet());
        Set<String> seen = new HashSet<>();
        for (MessageClass type : theirs.stream().filter(entry -> !entry.isKey() && seen.add(entry.name)).toList()) {
            String form = forms.remove(type.name);
            if (form == null) {
                differences.add(type.name + " (only there)");
            } else if (!form.equals(type.form)) {
                differences.add(type.name + " (there " + type.form + ", here " + form
                        + (passing.contains(type.name) ? "; it passes one-way)" : ")"));
            }
        }
        forms.keySet().stream().sorted().forEach(name -> differences.add(name + " (only here)"));
        return differences;
    }
}
