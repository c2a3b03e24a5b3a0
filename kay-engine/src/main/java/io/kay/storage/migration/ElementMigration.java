package io.kay.storage.migration;

import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.kay.state.ElementTexts;
import io.kay.state.FieldKind;
import io.kay.state.SlottedPage;
import io.kay.state.StateField;

/**
 * Converts the elements of one list or map.
 *
 * @param before the list or map as it was stored
 * @param now the same as it is declared
 * @param components the migration of one element's fields
 */
record ElementMigration(StateField before, StateField now, FieldMigration components) {

    void countDropped(byte[] content) {
        for (SlottedPage.Entry entry : entries(content)) {
            Map<String, MemorySegment> texts = new HashMap<>();
            for (StateField part : before.element()) {
                if (part.hasTail()) {
                    texts.put(part.name(), MemorySegment.ofArray(text(entry.value(), part)));
                }
            }
            components.countDropped(entry.value(), 0, texts);
        }
    }

    byte[] convert(byte[] content) {
        if (content.length == 0 || now.holdsTexts()) {
            return content;
        }
        List<SlottedPage.Entry> entries = entries(content);
        if (now.kind().isSlotted()) {
            int bytes = now.element().stream().mapToInt(part -> part.offset() + part.size()).max().orElse(0);
            return SlottedPage.write(entries.stream()
                    .map(entry -> new SlottedPage.Entry(entry.key(), element(entry.value(), new byte[bytes])))
                    .toList());
        }
        byte[] converted = new byte[entries.size() * now.elementBytes()];
        int at = 0;
        for (SlottedPage.Entry entry : entries) {
            System.arraycopy(entry.key(), 0, converted, at, entry.key().length);
            components.convert(entry.value(), 0, converted, at + entry.key().length);
            at += now.elementBytes();
        }
        return converted;
    }

    private List<SlottedPage.Entry> entries(byte[] content) {
        if (before.kind().isSlotted()) {
            return SlottedPage.read(content);
        }
        int key = before.kind() == FieldKind.RECORD_LIST ? 0 : Long.BYTES;
        List<SlottedPage.Entry> entries = new ArrayList<>();
        for (int at = 0; at < content.length; at += before.elementBytes()) {
            entries.add(new SlottedPage.Entry(Arrays.copyOfRange(content, at, at + key),
                    Arrays.copyOfRange(content, at + key, at + before.elementBytes())));
        }
        return entries;
    }

    private byte[] element(byte[] stored, byte[] fields) {
        components.convert(stored, 0, fields, 0);
        ElementTexts texts = new ElementTexts(fields);
        for (StateField part : now.element()) {
            if (part.hasTail()) {
                StateField source = components.pairs().get(part);
                texts.add(part.offset(), source == null ? components.initialContent(part) : text(stored, source));
            }
        }
        return texts.toBytes();
    }

    private byte[] text(byte[] stored, StateField part) {
        return before.holdsTexts() ? stored : ElementTexts.read(MemorySegment.ofArray(stored), 0, part.offset());
    }
}
