package io.kay.cluster.transport;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.kay.link.PeerMessages;
import io.kay.message.MessageCodec;
import io.kay.message.MessageType;
import io.kay.message.MessageTypes;
import io.kay.message.QuestionCodec;

/**
 * A message class of one build, as other machines see it.
 *
 * @param name its name
 * @param form its kind and its components. If two builds have the same, they understand each other's messages.
 */
record MessageClass(String name, String form) {

    /** All classes of this build, by tag, then its {@linkplain MessageTypes#keys keys}. */
    static List<MessageClass> of(MessageTypes types) {
        return Stream.concat(types.all().stream().map(MessageClass::of),
                types.keys().entrySet().stream().map(key -> new MessageClass(key.getKey(), key.getValue()))).toList();
    }

    private boolean isKey() {
        return name.startsWith(MessageTypes.KEY_OF);
    }

    private static MessageClass of(MessageType type) {
        MessageCodec<?> codec = type.codec();
        String answer = codec instanceof QuestionCodec<?, ?> question ? " -> " + question.answerSchema() : "";
        return new MessageClass(codec.type().getName(),
                (codec.essential() ? "essential " : "") + codec.kind() + " " + codec.schema() + answer);
    }

    /** Translates the tags of another build: to the tag here of the same class with the same form. */
    static PeerMessages translate(List<MessageClass> theirs, List<MessageClass> ours) {
        Map<MessageClass, Short> tags = new HashMap<>();
        for (short tag = 0; tag < ours.size(); tag++) {
            tags.put(ours.get(tag), tag);
        }
        short[] translated = new short[theirs.size()];
        Map<String, String> otherKeys = new HashMap<>();
        for (int tag = 0; tag < translated.length; tag++) {
            MessageClass entry = theirs.get(tag);
            translated[tag] = entry.isKey() ? PeerMessages.UNKNOWN : tags.getOrDefault(entry, PeerMessages.UNKNOWN);
            if (entry.isKey() && !tags.containsKey(entry)) {
                otherKeys.put(entry.name, entry.form);
            }
        }
        return PeerMessages.of(translated, theirs.stream().map(MessageClass::name).toList()).withKeys(otherKeys);
    }

    /** Names each class that only one of two builds has, or that differs between them. */
    static List<String> differences(List<MessageClass> theirs, List<MessageClass> ours) {
        Map<String, String> forms = new HashMap<>();
        ours.stream().filter(type -> !type.isKey()).forEach(type -> forms.put(type.name, type.form));
        List<String> differences = new ArrayList<>();
        for (MessageClass type : theirs.stream().filter(entry -> !entry.isKey()).toList()) {
            String form = forms.remove(type.name);
            if (form == null) {
                differences.add(type.name + " (only there)");
            } else if (!form.equals(type.form)) {
                differences.add(type.name + " (there " + type.form + ", here " + form + ")");
            }
        }
        forms.keySet().stream().sorted().forEach(name -> differences.add(name + " (only here)"));
        return differences;
    }
}
