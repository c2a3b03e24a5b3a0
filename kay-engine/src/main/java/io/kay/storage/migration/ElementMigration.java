package io.kay.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.message.schema.Schema;
import io.kay.state.ElementTexts;
import io.kay.state.FieldKind;
import io.kay.state.SlottedPage;
import io.kay.state.StateField;
import io.kay.state.ValueCodec;

/** Converts the elements of one list or map. One thread. */
final class ElementMigration {

    final StateField before;

    private final StateField now;
    private final FieldMigration components;
    /** The bytes of an element, without its key and its texts. */
    private final int size;
    private final boolean unchanged;
    /** The constants that the keys of a map may be, if they have changed. */
    private @Nullable List<String> keys;

    /** Compares the elements of a list or map as it was stored with those that are declared. */
    ElementMigration(StateField before, StateField now, Findings findings) {
        this.before = before;
        this.now = now;
        List<StateField> parts = FieldSchemas.parts(now);
        components = new FieldMigration(now.name(), FieldSchemas.parts(before), parts, findings);
        size = parts.stream().mapToInt(part -> part.offset() + part.size()).max().orElse(0);
        boolean plain = FieldSchemas.holdsPlainValues(now);
        if (plain != FieldSchemas.holdsPlainValues(before) && components.steps().isEmpty()) {
            findings.problems()
                    .add(now.name() + (plain ? " held records and now holds plain values"
                            : " held plain values and now holds records without a @Formerly(\"this\") component"));
        }
        if (FieldSchemas.textKey(before) instanceof Schema.Enumeration was
                && FieldSchemas.textKey(now) instanceof Schema.Enumeration is && !was.equals(is)) {
            findings.constants(now.name() + ": each key", was.constants(), is.constants());
            keys = is.constants();
        }
        unchanged = keys == null && before.kind() == now.kind() && before.elementBytes() == now.elementBytes()
                && before.element().equals(now.element());
    }

    boolean drops() {
        return components.drops();
    }

    void countDropped(byte[] content) {
        for (SlottedPage.Entry entry : entries(content)) {
            Map<String, MemorySegment> texts = new HashMap<>();
            texts(entry.value()).forEach((name, text) -> texts.put(name, MemorySegment.ofArray(text)));
            components.countDropped(entry.value(), texts);
        }
    }

    byte[] convert(byte[] content) {
        if (content.length == 0 || unchanged) {
            return content;
        }
        List<SlottedPage.Entry> entries = entries(content).stream().map(this::convert).toList();
        if (now.kind().isSlotted()) {
            return SlottedPage.write(entries);
        }
        byte[] converted = new byte[entries.size() * now.elementBytes()];
        int at = 0;
        for (SlottedPage.Entry entry : entries) {
            System.arraycopy(entry.key(), 0, converted, at, entry.key().length);
            System.arraycopy(entry.value(), 0, converted, at + entry.key().length, size);
            at += now.elementBytes();
        }
        return converted;
    }

    private SlottedPage.Entry convert(SlottedPage.Entry stored) {
        if (keys != null) {
            var _ = FieldStep.ordinal("a key of " + now.name(), ValueCodec.TEXT.decode(stored.key()), keys);
        }
        FieldBytes fields = components.convert(new FieldBytes(stored.value(), texts(stored.value())), size);
        if (now.holdsTexts()) {
            return new SlottedPage.Entry(stored.key(), fields.get(now.element().getFirst()));
        }
        ElementTexts element = new ElementTexts(fields.bytes());
        for (StateField part : now.element()) {
            if (part.hasTail()) {
                element.add(part.offset(), fields.get(part));
            }
        }
        return new SlottedPage.Entry(stored.key(), element.toBytes());
    }

    private List<SlottedPage.Entry> entries(byte[] content) {
        if (before.kind().isSlotted()) {
            return SlottedPage.read(content);
        }
        int key = FieldSchemas.container(before) == FieldKind.RECORD_LIST ? 0 : Long.BYTES;
        List<SlottedPage.Entry> entries = new ArrayList<>();
        for (int at = 0; at < content.length; at += before.elementBytes()) {
            entries.add(new SlottedPage.Entry(Arrays.copyOfRange(content, at, at + key),
                    Arrays.copyOfRange(content, at + key, at + before.elementBytes())));
        }
        return entries;
    }

    private Map<String, byte[]> texts(byte[] stored) {
        Map<String, byte[]> texts = new HashMap<>();
        for (StateField part : before.element()) {
            if (part.hasTail()) {
                texts.put(part.name(), before.holdsTexts() ? stored
                        : ElementTexts.read(MemorySegment.ofArray(stored), 0, part.offset()));
            }
        }
        return texts;
    }
}
