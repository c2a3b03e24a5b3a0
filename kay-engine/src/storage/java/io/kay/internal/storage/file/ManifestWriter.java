package io.kay.internal.storage.file;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;

import io.kay.internal.memory.ChunkImage;
import io.kay.internal.memory.ChunkPart;
import io.kay.internal.memory.KeyIndexImage;
import io.kay.internal.memory.SavedChunk;
import io.kay.internal.memory.StoreImage;
import io.kay.internal.memory.TailImage;
import io.kay.internal.memory.TimerTableImage;
import io.kay.internal.row.FieldForm;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/**
 * Writes a manifest as lines of words that people can read too. One line of each kind, with what it says:
 *
 * <pre>
 * kay-snapshot 8                           version of the format
 * name 2026-11-27T21-43-39-1
 * system bank
 * machine 0                                domain
 * time 2026-11-27T21:43:39.725517477Z
 * order LITTLE_ENDIAN
 * instances 100
 * messages 18
 * bytes 16625                              size of all other files
 * thin 9120 37 256 257                     only in a thin snapshot: the values of {@link Manifest.Thin}
 * type 1 Account 2 256 48                  number, name, partitions, first slot never used, size of a row
 * columns                                  if the rows of the type are stored by column
 * field balance LONG 16 8 0 -              name, kind, offset, size, size of an element, constants
 * in-row 4                                 elements of a bounded list, or digits of a decimal, that the row holds
 * form LocalDateTime                       what the stored value stands for; see {@link FieldForm}
 * element road ID 0 8 0 -                  as field, for a record in a list or map
 * trait 2 Payer                            number, name
 * retired 3 Loan                           as trait, for a type or trait that no longer exists
 * message 4 Account$Pay (amount%0020long)  tag, class, components; %0020 is a blank. Keys follow in the same form
 * store 1 0 40 1 cleared                   type, partition, instances, first companion handle never used; whether unused
 *                                          bytes are zero, which formats before 5 do not say
 * paged                                    only if lists and maps may have pages, here or in the commits that follow
 * rows 6                                   a row's number shifted right by this is its chunk's number
 * part rows-1-0-0 2048 1920 1841 a4f25a8e  name, capacity, bytes used, offset or "own" for a file of its own, checksum
 * slots 10                                 as rows; parts follow
 * tails 1 3 -1 0 8                         size class, places used, first hole, holes, shift as for rows; parts follow
 * keys 2 4 9 8                            depth of the directory, segments, shifts as for rows; parts of the segments follow
 * directory                                parts follow
 * timers 0 12 48 19 19                     table, rows, last number, shifts as for rows; parts of the rows follow
 * bodies                                   parts follow
 * section user-1-0 0 144 165a1080          name, offset, length, checksum
 * crc32c 47634d09                          checksum of the lines before it
 * </pre>
 */
public final class ManifestWriter {

    /** The section that lists the applied migrations. */
    public static final String MIGRATIONS = "migrations";

    static final String FORMAT = "kay-snapshot";
    /** Also that of the unread messages, here and in the commits that follow. */
    static final int VERSION = 8;
    static final String FORM = "form";
    static final String IN_ROW = "in-row";
    public static final String CHECKSUM = "crc32c ";
    /** Stands for an empty list or text. */
    static final String NONE = "-";
    static final String COLUMNS = "columns";
    static final String CLEARED = "cleared";
    static final String PAGED = "paged";
    static final String THIN = "thin";

    private final StringBuilder text = new StringBuilder();

    private ManifestWriter() {}

    static byte[] write(Manifest manifest) {
        ManifestWriter writer = new ManifestWriter();
        writer.all(manifest);
        byte[] lines = writer.text.toString().getBytes(StandardCharsets.UTF_8);
        String last = CHECKSUM + Checksum.show(Checksum.of(lines, lines.length)) + "\n";
        return (writer.text + last).getBytes(StandardCharsets.UTF_8);
    }

    /** A layout as the manifest shows it. Layouts that store the same fields in the same way are equal. */
    public static String layout(StateLayout layout) {
        ManifestWriter writer = new ManifestWriter();
        writer.fields(layout);
        writer.line("stride", layout.stride());
        return writer.text.toString();
    }

    private void all(Manifest manifest) {
        line(FORMAT, VERSION);
        line("name", word(manifest.name()));
        line("system", word(manifest.system()));
        line("machine", manifest.domain());
        line("time", manifest.time());
        line("order", manifest.order());
        line("instances", manifest.instances());
        line("messages", manifest.messages());
        line("bytes", manifest.bytes());
        Manifest.Thin thin = manifest.thin();
        if (thin != null) {
            line(Stream.concat(Stream.of(THIN, thin.commonBytes(), thin.commits()), thin.stores().stream().sorted())
                    .toArray());
        }
        for (Manifest.Type type : manifest.types()) {
            line("type", type.number(), word(type.name()), type.partitions(), type.freshSlot(),
                    type.layout().stride());
            fields(type.layout());
        }
        manifest.traits().forEach(trait -> line("trait", trait.number(), word(trait.name())));
        manifest.retired().forEach(gone -> line("retired", gone.number(), word(gone.name())));
        manifest.messageTypes()
                .forEach(type -> line("message", type.tag(), word(type.className()), word(type.schema())));
        manifest.stores().forEach(this::store);
        manifest.sections()
                .forEach(section -> line("section", word(section.name()), section.offset(), section.length(),
                        Checksum.show(section.crc())));
    }

    private void fields(StateLayout layout) {
        if (layout.columnar()) {
            line(COLUMNS);
        }
        fields("field", layout.fields());
    }

    private void fields(String what, List<StateField> fields) {
        for (StateField field : fields) {
            line(what, word(field.name()), field.kind(), field.offset(), field.size(), field.elementBytes(),
                    field.constants().isEmpty() ? NONE
                            : String.join(",", field.constants().stream().map(ManifestWriter::word).toList()));
            if (field.inRow() > 0) {
                line(IN_ROW, field.inRow());
            }
            FieldForm form = field.form();
            if (form != null) {
                line(FORM, word(form.name()));
            }
            fields("element", field.element());
        }
    }

    private void store(Manifest.Store store) {
        StoreImage image = store.image();
        line("store", store.type(), store.partition(), image.count(), image.externals(),
                image.cleared() ? CLEARED : NONE);
        if (image.paged()) {
            line(PAGED);
        }
        line("rows", image.rows().shift());
        parts(image.rows());
        line("slots", image.slots().shift());
        parts(image.slots());
        for (TailImage tails : image.tails()) {
            line("tails", tails.number(), tails.count(), tails.firstHole(), tails.holes(), tails.chunks().shift());
            parts(tails.chunks());
        }
        KeyIndexImage keys = image.keys();
        if (keys != null) {
            line("keys", keys.depth(), keys.count(), keys.segments().shift(), keys.directory().shift());
            parts(keys.segments());
            line("directory");
            parts(keys.directory());
        }
        for (TimerTableImage timers : image.timers()) {
            line("timers", timers.table(), timers.count(), timers.lastNumber(), timers.rows().shift(),
                    timers.bodies().shift());
            parts(timers.rows());
            line("bodies");
            parts(timers.bodies());
        }
    }

    private void parts(ChunkImage chunks) {
        for (ChunkPart part : chunks.parts()) {
            SavedChunk saved = Objects.requireNonNull(part.saved(), part.name());
            line("part", word(part.name()), part.capacity(), part.used(), part.isFull() ? "own" : saved.offset(),
                    Checksum.show(saved.crc()));
        }
    }

    private void line(Object... words) {
        StringJoiner line = new StringJoiner(" ", "", "\n");
        for (Object word : words) {
            line.add(word.toString());
        }
        text.append(line);
    }

    /** A text without blanks. */
    static String word(String value) {
        if (value.isEmpty()) {
            return NONE;
        }
        StringBuilder word = new StringBuilder();
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c <= ' ' || c == '%' || c == ',' || Character.isSurrogate(c) || (c == '-' && value.length() == 1)) {
                word.append('%').append(String.format("%04x", (int) c));
            } else {
                word.append(c);
            }
        }
        return word.toString();
    }
}
