package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.message.MessageTypes;
import io.kay.internal.storage.file.Manifest;

/**
 * The {@code @RequestId} of a message class. Files list it after their message classes, as
 * {@code request id of shop.Wallet$Pay} with the text {@code request 86400000000}. Those of the release Cedar do not.
 */
record RequestRule(String component, long keepMicros) {

    private static final String OF = "request id of ";

    /** Returns the rule for a message class, or null if it has no request id. */
    static @Nullable RequestRule of(MessageCodec<?> codec) {
        String component = codec.requestIdName();
        return component == null ? null : new RequestRule(component, codec.keepMicros());
    }

    /** Appends the rules of this build to the entries for a file. */
    static void addEntries(MessageTypes messages, List<Manifest.MessageEntry> entries) {
        for (MessageType type : messages.all()) {
            RequestRule rule = of(type.codec());
            if (rule != null) {
                entries.add(new Manifest.MessageEntry((short) entries.size(), OF + type.codec().name(),
                        rule.component + " " + rule.keepMicros));
            }
        }
    }

    /** The rules of a file, by name of the class. If there are none, the file may be too old to tell. */
    static Map<String, RequestRule> read(List<Manifest.MessageEntry> entries) {
        Map<String, RequestRule> rules = new HashMap<>();
        for (Manifest.MessageEntry entry : entries) {
            if (entry.className().startsWith(OF)) {
                String[] words = entry.schema().split(" ", -1);
                rules.put(entry.className().substring(OF.length()),
                        new RequestRule(words[0], Long.parseLong(words[1])));
            }
        }
        return rules;
    }

    /** A component of a message: its present and former names, and its type as a schema has it. */
    record Component(List<String> names, String type) {}

    /** The component of a stored schema that the request id of a class continues; null if that is new, or absent. */
    static @Nullable Component predecessor(MessageCodec<?> codec, String storedSchema) {
        Component id = id(codec);
        List<Component> stored = components(storedSchema);
        for (String name : id == null ? List.<String>of() : id.names) {
            for (Component component : stored) {
                if (component.names.contains(name)) {
                    return component;
                }
            }
        }
        return null;
    }

    /** The component with the request id of a class; null if there is none. */
    static @Nullable Component id(MessageCodec<?> codec) {
        return components(codec.declaredSchema()).stream()
                .filter(component -> component.names.getFirst().equals(codec.requestIdName()))
                .findFirst()
                .orElse(null);
    }

    /** Whether the request id of a class is in the component that had it under this rule. */
    boolean isContinuedBy(MessageCodec<?> codec) {
        Component id = id(codec);
        return id != null && id.names.contains(component);
    }

    /** Leaves out what is nested, as no request id is. */
    private static List<Component> components(String schema) {
        StringBuilder outermost = new StringBuilder();
        int depth = 0;
        for (int i = 0; i < schema.length(); i++) {
            char c = schema.charAt(i);
            if ("([{".indexOf(c) >= 0) {
                depth++;
            } else if (")]}".indexOf(c) >= 0) {
                depth--;
            } else if (depth == 1) {
                outermost.append(c);
            }
        }
        List<Component> components = new ArrayList<>();
        for (String component : outermost.toString().split(", ", -1)) {
            String[] words = component.split(" ", -1);
            components.add(new Component(List.of(words[0].split("\\|", -1)), words.length > 1 ? words[1] : ""));
        }
        return components;
    }
}
