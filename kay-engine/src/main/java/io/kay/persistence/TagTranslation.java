package io.kay.persistence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.message.Block;
import io.kay.message.Envelope;
import io.kay.message.MessageType;
import io.kay.message.MessageTypes;
import io.kay.route.EncodedMessage;
import io.kay.snapshot.Manifest;

/** Maps the message tags in a snapshot or journal to the current message types. */
final class TagTranslation {

    private final String where;
    private final StoredKeyCheck keys;
    private final Map<Short, Manifest.MessageEntry> entries = new HashMap<>();
    private final Map<String, MessageType> byName = new HashMap<>();
    /** What was found already, by tag: a journal has many messages. */
    private final @Nullable MessageType[] known;

    /**
     * Creates the mapping for a file written with these entries.
     *
     * @param where its name in error messages
     */
    TagTranslation(String where, List<Manifest.MessageEntry> written, StoredKeys keys) {
        this.where = where;
        this.keys = new StoredKeyCheck(where, keys);
        written.forEach(entry -> entries.put(entry.tag(), entry));
        this.known = new MessageType[1 + written.stream().mapToInt(Manifest.MessageEntry::tag).max().orElse(-1)];
        keys.registry().messages().all().forEach(type -> byName.put(type.codec().type().getName(), type));
    }

    /** The entries for a file that this build writes: its message classes, then its keys. */
    static List<Manifest.MessageEntry> entries(MessageTypes messages) {
        return StoredMessages.entries(messages);
    }

    /**
     * The type of the message at an offset.
     *
     * @throws SnapshotException if it can no longer be read, or if its key has changed its meaning
     */
    MessageType checked(Block block, int offset) {
        MessageType type = of(Envelope.tag(block, offset));
        keys.check(block, offset, type);
        keys.requirePartition(block, offset);
        return type;
    }

    /**
     * The message type of a tag in the file.
     *
     * @throws SnapshotException if messages with this tag can no longer be read
     */
    MessageType of(short tag) {
        MessageType type = tag >= 0 && tag < known.length ? known[tag] : null;
        if (type == null) {
            type = find(tag);
            known[tag] = type;
        }
        return type;
    }

    private MessageType find(short tag) {
        Manifest.MessageEntry entry = entries.get(tag);
        if (entry == null) {
            throw new SnapshotException("The " + where + " contains a message with the unknown tag " + tag);
        }
        MessageType type = byName.get(entry.className());
        String what = "The " + where + " contains unread messages " + entry.className();
        String wayOut = ". Start the version that wrote the " + where
                + " again, stop it when its inboxes are empty, then upgrade";
        if (type == null) {
            throw new SnapshotException(
                    what + " " + entry.schema() + ", which no actor type handles any longer" + wayOut);
        }
        if (!type.codec().schema().equals(entry.schema())) {
            throw new SnapshotException(what + " whose components were " + entry.schema() + " and are now "
                    + type.codec().schema() + wayOut);
        }
        return type;
    }

    /**
     * A message of the file. If its class refuses the bytes, the recipient is the first to find out.
     *
     * @param letter its envelope and payload
     * @throws SnapshotException as {@link #checked}
     */
    EncodedMessage message(byte[] letter) {
        return EncodedMessage.in(letter, checked(EncodedMessage.open(letter), 0));
    }
}
