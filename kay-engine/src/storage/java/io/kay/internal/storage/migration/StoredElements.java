package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import io.kay.internal.row.FieldKind;
import io.kay.internal.row.SlottedPage;
import io.kay.internal.row.StateField;

/** Takes the stored content of a list or a map apart, and puts it together. */
final class StoredElements {

    private StoredElements() {}

    /** The bytes of an element of a list or map, without its key and its texts. */
    static int size(StateField collection) {
        return FieldSchemas.parts(collection).stream().mapToInt(part -> part.offset() + part.size()).max().orElse(0);
    }

    static List<SlottedPage.Entry> entries(StateField field, byte[] content) {
        if (field.kind().isSlotted()) {
            return SlottedPage.read(content);
        }
        int key = FieldSchemas.container(field) == FieldKind.RECORD_LIST ? 0 : Long.BYTES;
        List<SlottedPage.Entry> entries = new ArrayList<>();
        for (int at = 0; at < content.length; at += field.elementBytes()) {
            entries.add(new SlottedPage.Entry(Arrays.copyOfRange(content, at, at + key),
                    Arrays.copyOfRange(content, at + key, at + field.elementBytes())));
        }
        return entries;
    }

    /** The way back from {@link #entries}. */
    static byte[] content(StateField now, List<SlottedPage.Entry> entries) {
        if (now.kind().isSlotted()) {
            return SlottedPage.write(entries);
        }
        byte[] converted = new byte[entries.size() * now.elementBytes()];
        int size = size(now);
        int at = 0;
        for (SlottedPage.Entry entry : entries) {
            System.arraycopy(entry.key(), 0, converted, at, entry.key().length);
            System.arraycopy(entry.value(), 0, converted, at + entry.key().length, size);
            at += now.elementBytes();
        }
        return converted;
    }
}
