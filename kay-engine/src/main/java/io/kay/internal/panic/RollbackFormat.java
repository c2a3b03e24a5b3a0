package io.kay.internal.panic;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.kay.internal.row.StateBefore;
import io.kay.internal.row.StateLayout;

/** The bytes of the state that an instance had before its handler threw, or gets by a transaction, relative to its stored state. */
public final class RollbackFormat {

    /** Written instead of the old length of a growing value if the handler that threw did not change it. */
    private static final int UNCHANGED = -1;
    /** Written instead of that length if the changes follow. */
    private static final int CHANGED = -2;

    private RollbackFormat() {}

    public static void write(DataOutputStream out, StateBefore.@Nullable Image before) throws IOException {
        out.writeInt(before == null ? -1 : before.row().length);
        if (before != null) {
            out.write(before.row());
            List<StateBefore.@Nullable Content> contents = before.contents();
            out.writeInt(contents.size());
            for (StateBefore.Content content : contents) {
                content(out, content);
            }
        }
    }

    public static StateBefore.@Nullable Image read(DataInputStream in, StateLayout layout) throws IOException {
        int bytes = in.readInt();
        if (bytes < 0) {
            return null;
        }
        byte[] row = in.readNBytes(bytes);
        List<StateBefore.@Nullable Content> contents = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            contents.add(content(in));
        }
        return StateBefore.Image.of(layout, row, contents);
    }

    /** The old content of a growing value, as far as known. Earlier versions wrote all of it, after its length. */
    private static void content(DataOutputStream out, StateBefore.@Nullable Content content) throws IOException {
        if (content == null) {
            out.writeInt(UNCHANGED);
            return;
        }
        out.writeInt(CHANGED);
        out.writeInt(content.used());
        out.writeInt(content.savedFrom());
        int saved = content.used() - content.savedFrom();
        out.writeInt(saved);
        out.write(content.saved(), content.saved().length - saved, saved);
        out.writeInt(content.log().length);
        out.write(content.log());
    }

    private static StateBefore.@Nullable Content content(DataInputStream in) throws IOException {
        int length = in.readInt();
        return switch (length) {
            case UNCHANGED -> null;
            case CHANGED -> new StateBefore.Content(in.readInt(), in.readInt(),
                    bytes(in, in.readInt()), bytes(in, in.readInt()));
            default -> StateBefore.Content.whole(bytes(in, length));
        };
    }

    /** Unlike {@code readNBytes}, this needs their memory only once. */
    public static byte[] bytes(DataInputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }
}
