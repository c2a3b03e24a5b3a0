package io.kay.internal.storage.file;

import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.kay.SnapshotException;
import io.kay.internal.memory.ChunkImage;
import io.kay.internal.memory.ChunkPart;
import io.kay.internal.memory.KeyIndexImage;
import io.kay.internal.memory.SavedChunk;
import io.kay.internal.memory.StoreImage;
import io.kay.internal.memory.TailImage;
import io.kay.internal.memory.TimerTableImage;
import io.kay.internal.message.schema.FieldForms;
import io.kay.internal.row.FieldForm;
import io.kay.internal.row.FieldKind;
import io.kay.internal.row.StateField;
import io.kay.internal.row.StateLayout;

/** Reads what {@link ManifestWriter} wrote. An unexpected word may cause any exception; see {@link #read}. */
final class ManifestReader {

    private static final byte NEWLINE = '\n';
    private static final FileFormat FORMAT = new FileFormat("snapshot", ManifestWriter.VERSION);
    private static final Pattern FIRST_LINE = Pattern.compile(ManifestWriter.FORMAT + " ([1-9]\\d{0,8})\\s");

    private final List<String[]> lines = new ArrayList<>();
    private int next;
    private String name = "";

    private ManifestReader() {}

    /**
     * Checks the version, and nothing else.
     *
     * @throws SnapshotException if the manifest has a newer format
     */
    static void requireKnownFormat(Path file, byte[] bytes) {
        String text = new String(bytes, StandardCharsets.ISO_8859_1); // keeps every byte
        Matcher first = FIRST_LINE.matcher(text);
        if (first.lookingAt()) {
            int version = Integer.parseInt(first.group(1));
            if (FORMAT.isNewer(version, known -> isIntactAs(known, text.substring(first.end(1))))) {
                throw new SnapshotException(FORMAT.refusal(file, version));
            }
        }
    }

    /** Whether an intact manifest has an earlier format than this release writes. */
    static boolean isEarlier(byte[] bytes) {
        Matcher first = FIRST_LINE.matcher(new String(bytes, StandardCharsets.ISO_8859_1));
        return first.lookingAt() && Integer.parseInt(first.group(1)) < ManifestWriter.VERSION;
    }

    private static boolean isIntactAs(int version, String rest) {
        return isIntact((ManifestWriter.FORMAT + " " + version + rest).getBytes(StandardCharsets.ISO_8859_1));
    }

    /**
     * Reads a manifest.
     *
     * @throws IllegalArgumentException if the bytes are not a manifest, with the reason
     */
    static Manifest read(byte[] bytes) {
        if (!isIntact(bytes)) {
            throw new IllegalArgumentException("its checksum does not match its content");
        }
        ManifestReader reader = new ManifestReader();
        new String(bytes, 0, lastLine(bytes), StandardCharsets.UTF_8).lines()
                .forEach(
                        line -> reader.lines.add(line.split(" ", -1)));
        return reader.all();
    }

    private static int lastLine(byte[] bytes) {
        int lastLine = Math.max(0, bytes.length - 1);
        while (lastLine > 0 && bytes[lastLine - 1] != NEWLINE) {
            lastLine--;
        }
        return lastLine;
    }

    private static boolean isIntact(byte[] bytes) {
        int lastLine = lastLine(bytes);
        String expected = ManifestWriter.CHECKSUM + Checksum.show(Checksum.of(bytes, lastLine)) + "\n";
        return Arrays.equals(bytes, lastLine, bytes.length, expected.getBytes(StandardCharsets.UTF_8), 0,
                expected.length());
    }

    private Manifest all() {
        String[] format = take(ManifestWriter.FORMAT);
        if (!FORMAT.reads(Integer.parseInt(format[1]))) {
            throw new IllegalArgumentException("there is no format " + format[1]);
        }
        name = text(take("name")[1]);
        String system = text(take("system")[1]);
        int domain = Integer.parseInt(take("machine")[1]);
        Instant time = Instant.parse(take("time")[1]);
        ByteOrder order =
                take("order")[1].equals(ByteOrder.LITTLE_ENDIAN.toString()) ? ByteOrder.LITTLE_ENDIAN
                        : ByteOrder.BIG_ENDIAN;
        long instances = Long.parseLong(take("instances")[1]);
        long messages = Long.parseLong(take("messages")[1]);
        long bytes = Long.parseLong(take("bytes")[1]);
        Manifest.Thin thin = isNext(ManifestWriter.THIN) ? thin() : null;
        List<Manifest.Type> types = new ArrayList<>();
        while (isNext("type")) {
            types.add(type());
        }
        List<Manifest.Numbered> traits = numbered("trait");
        List<Manifest.Numbered> retired = numbered("retired");
        List<Manifest.MessageEntry> messageTypes = new ArrayList<>();
        while (isNext("message")) {
            String[] words = take("message");
            messageTypes.add(new Manifest.MessageEntry(Short.parseShort(words[1]), text(words[2]), text(words[3])));
        }
        List<Manifest.Store> stores = new ArrayList<>();
        while (isNext("store")) {
            stores.add(store());
        }
        List<Manifest.Section> sections = new ArrayList<>();
        while (isNext("section")) {
            String[] words = take("section");
            sections.add(new Manifest.Section(text(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]),
                    checksum(words[4])));
        }
        if (next < lines.size()) {
            throw new IllegalArgumentException("unknown line: " + String.join(" ", lines.get(next)));
        }
        return new Manifest(name, system, domain, time, order, instances, messages, types, traits, retired,
                messageTypes, stores, sections, bytes, thin);
    }

    private Manifest.Thin thin() {
        String[] words = take(ManifestWriter.THIN);
        return new Manifest.Thin(Long.parseLong(words[1]), Long.parseLong(words[2]),
                Stream.of(words).skip(3).map(Integer::valueOf).collect(Collectors.toUnmodifiableSet()));
    }

    private Manifest.Type type() {
        String[] words = take("type");
        boolean columnar = isNext(ManifestWriter.COLUMNS);
        if (columnar) {
            take(ManifestWriter.COLUMNS);
        }
        List<StateField> fields = fields("field");
        return new Manifest.Type(Integer.parseInt(words[1]), text(words[2]), Integer.parseInt(words[3]),
                Integer.parseInt(words[4]), new StateLayout(fields, Integer.parseInt(words[5]), columnar));
    }

    private List<StateField> fields(String what) {
        List<StateField> fields = new ArrayList<>();
        while (isNext(what)) {
            String[] words = take(what);
            List<String> constants = words[6].equals(ManifestWriter.NONE) ? List.of()
                    : Arrays.stream(words[6].split(",", -1)).map(ManifestReader::text).toList();
            int inRow = isNext(ManifestWriter.IN_ROW) ? Integer.parseInt(take(ManifestWriter.IN_ROW)[1]) : 0;
            FieldForm form = isNext(ManifestWriter.FORM) ? FieldForms.named(text(take(ManifestWriter.FORM)[1])) : null;
            List<StateField> element = what.equals("field") ? fields("element") : List.of();
            fields.add(new StateField(text(words[1]), FieldKind.valueOf(words[2]), Integer.parseInt(words[3]),
                    Integer.parseInt(words[4]), constants, Integer.parseInt(words[5]), element, List.of(), inRow, form,
                    -1, null));
        }
        return fields;
    }

    private List<Manifest.Numbered> numbered(String what) {
        List<Manifest.Numbered> all = new ArrayList<>();
        while (isNext(what)) {
            String[] words = take(what);
            all.add(new Manifest.Numbered(Integer.parseInt(words[1]), text(words[2])));
        }
        return all;
    }

    private Manifest.Store store() {
        String[] words = take("store");
        boolean paged = isNext(ManifestWriter.PAGED);
        if (paged) {
            take(ManifestWriter.PAGED);
        }
        ChunkImage rows = chunks(Integer.parseInt(take("rows")[1]));
        ChunkImage slots = chunks(Integer.parseInt(take("slots")[1]));
        List<TailImage> tails = new ArrayList<>();
        while (isNext("tails")) {
            String[] size = take("tails");
            tails.add(new TailImage(Integer.parseInt(size[1]), Integer.parseInt(size[2]), Integer.parseInt(size[3]),
                    Integer.parseInt(size[4]), chunks(Integer.parseInt(size[5]))));
        }
        return new Manifest.Store(Integer.parseInt(words[1]), Integer.parseInt(words[2]),
                new StoreImage(Integer.parseInt(words[3]), Integer.parseInt(words[4]), rows, slots, tails,
                        isNext("keys") ? keys() : null, timers(),
                        words.length > 5 && words[5].equals(ManifestWriter.CLEARED), paged));
    }

    private List<TimerTableImage> timers() {
        List<TimerTableImage> tables = new ArrayList<>();
        while (isNext("timers")) {
            String[] words = take("timers");
            ChunkImage rows = chunks(Integer.parseInt(words[4]));
            take("bodies");
            tables.add(new TimerTableImage(Integer.parseInt(words[1]), Integer.parseInt(words[2]),
                    Long.parseLong(words[3]), rows, chunks(Integer.parseInt(words[5]))));
        }
        return tables;
    }

    private KeyIndexImage keys() {
        String[] words = take("keys");
        ChunkImage segments = chunks(Integer.parseInt(words[3]));
        take("directory");
        return new KeyIndexImage(Integer.parseInt(words[1]), Integer.parseInt(words[2]), segments,
                chunks(Integer.parseInt(words[4])));
    }

    private ChunkImage chunks(int shift) {
        List<ChunkPart> parts = new ArrayList<>();
        while (isNext("part")) {
            String[] words = take("part");
            boolean own = words[4].equals("own");
            ChunkPart part = new ChunkPart(text(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]), own);
            part.saved(new SavedChunk(name, own ? 0 : Long.parseLong(words[4]), checksum(words[5])));
            parts.add(part);
        }
        return new ChunkImage(shift, parts);
    }

    private static int checksum(String word) {
        return Integer.parseUnsignedInt(word, 16);
    }

    private boolean isNext(String keyword) {
        String[] line = peek();
        return line != null && line[0].equals(keyword);
    }

    private String @Nullable [] peek() {
        return next < lines.size() ? lines.get(next) : null;
    }

    private String[] take(String keyword) {
        String[] line = peek();
        if (line == null || !line[0].equals(keyword)) {
            throw new IllegalArgumentException("the line " + keyword + " is missing where it is expected");
        }
        next++;
        return line;
    }

    private static String text(String word) {
        if (word.equals(ManifestWriter.NONE)) {
            return "";
        }
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            if (c == '%') {
                text.append((char) Integer.parseInt(word.substring(i + 1, i + 5), 16));
                i += 4;
            } else {
                text.append(c);
            }
        }
        return text.toString();
    }
}
