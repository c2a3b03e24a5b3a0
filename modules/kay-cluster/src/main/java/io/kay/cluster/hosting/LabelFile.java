package io.kay.cluster.hosting;

import static io.kay.cluster.table.StoredDomain.FILE;

import java.io.IOException;
import java.io.OutputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.kay.cluster.ClusterDomain;
import io.kay.cluster.ClusterException;
import io.kay.cluster.table.StateMark;
import io.kay.cluster.table.StoredDomain;
import io.kay.cluster.table.StoredDomain.Other;
import io.kay.internal.storage.file.Disk;
import io.kay.internal.storage.file.FileFormat;

/** Reads and writes the label of a domain's directory. */
public final class LabelFile {

    /** Raised with each change of the file. One that states no format has the first. */
    public static final int VERSION = 2;

    private static final FileFormat FORMAT = new FileFormat("domain", VERSION);
    private static final String FORMAT_KEY = "format";
    private static final String NUMBER = "number";
    private static final String HOME = "home";
    private static final String INCARNATION = "incarnation";
    private static final String TYPE = "type.";
    private static final String TRAIT = "trait.";
    private static final String CLUSTER = "cluster";
    private static final String ORIGIN = "origin";
    private static final String EPOCH = "epoch";
    private static final String SNAPSHOT = "snapshot";
    private static final String JOURNAL = "journal";
    private static final String KEYS = "shares-keys-since";
    private static final String OTHER = "other.";
    /** {@code other.NUMBER=EPOCH INCARNATION SHARES-KEYS-SINCE living|lost HOME} */
    private static final Pattern LINE = Pattern.compile("(\\d+) (\\d+) (\\d+) (living|lost) (.*)");

    private LabelFile() {}

    /**
     * Reads it.
     *
     * @return empty if the directory belongs to no domain
     * @throws ClusterException if the file is damaged, or has a newer format
     */
    public static Optional<StoredDomain> read(Path directory) {
        Path file = directory.resolve(FILE);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(read(Files.readString(file), file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The same for the content of a file, which errors name. */
    static StoredDomain read(String text, Path file) {
        Properties properties = new Properties();
        try (Reader in = new StringReader(text)) {
            properties.load(in);
            int version = Integer.parseInt(properties.getProperty(FORMAT_KEY, "1"));
            if (FORMAT.isNewer(version)) {
                throw new ClusterException(FORMAT.refusal(file, version));
            }
            if (!FORMAT.reads(version)) {
                throw new IllegalArgumentException("there is no format " + version);
            }
            return parse(properties, version);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (IllegalArgumentException e) {
            throw new ClusterException(ClusterException.Reason.OTHER, file + " is damaged: " + e.getMessage()
                    + ". Restore it from a copy, or remove it: the next start then tells how to go on", e);
        }
    }

    private static StoredDomain parse(Properties properties, int version) {
        int number = Integer.parseInt(required(properties, NUMBER));
        String home = properties.getProperty(HOME, "");
        int incarnation = Integer.parseInt(required(properties, INCARNATION));
        Map<String, Integer> types = numbers(properties, TYPE);
        Map<String, Integer> traits = numbers(properties, TRAIT);
        if (version == 1) {
            return new StoredDomain(number, home, incarnation, types, traits);
        }
        StateMark mark = new StateMark(Integer.parseInt(required(properties, EPOCH)),
                Long.parseLong(required(properties, SNAPSHOT)), Boolean.parseBoolean(required(properties, JOURNAL)));
        List<Other> others = properties.stringPropertyNames()
                .stream()
                .filter(key -> key.startsWith(OTHER))
                .map(key -> other(Integer.parseInt(key.substring(OTHER.length())), required(properties, key)))
                .sorted(Comparator.comparingInt(Other::number))
                .toList();
        return new StoredDomain(number, home, incarnation, types, traits,
                Long.parseUnsignedLong(required(properties, CLUSTER), 16), required(properties, ORIGIN), mark,
                Integer.parseInt(required(properties, KEYS)), others);
    }

    private static String required(Properties properties, String key) {
        String value = properties.getProperty(key);
        if (value == null) {
            throw new IllegalArgumentException("it has no " + key);
        }
        return value;
    }

    private static Map<String, Integer> numbers(Properties properties, String prefix) {
        Map<String, Integer> numbers = new TreeMap<>();
        for (String key : properties.stringPropertyNames()) {
            if (key.startsWith(prefix)) {
                numbers.put(key.substring(prefix.length()), Integer.valueOf(properties.getProperty(key)));
            }
        }
        return numbers;
    }

    private static Other other(int number, String line) {
        Matcher parts = LINE.matcher(line);
        if (number < 0 || number > ClusterDomain.MAX_NUMBER || !parts.matches()) {
            throw new IllegalArgumentException(OTHER + number + " is " + line);
        }
        return new Other(number, parts.group(5), Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)),
                Integer.parseInt(parts.group(3)), parts.group(4).equals("lost"));
    }

    /** Writes it, so that a crash leaves the old file or the new one. */
    public static void write(StoredDomain label, Path directory) {
        write(label, directory, true);
    }

    /** As {@link #write(StoredDomain, Path)}, but fails if the directory is missing. */
    static void replace(StoredDomain label, Path directory) {
        write(label, directory, false);
    }

    private static void write(StoredDomain label, Path directory, boolean creates) {
        Properties properties = properties(label);
        Path next = directory.resolve(FILE + ".next");
        try {
            if (creates && !Files.isDirectory(directory)) {
                Files.createDirectories(directory);
                Disk.REAL.syncDirectory(directory.resolve(".."));
            }
            if (Files.isRegularFile(next)) {
                Files.delete(next); // a frozen former owner may have it open
            }
            try (FileChannel file = FileChannel.open(next, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                    StandardOpenOption.TRUNCATE_EXISTING); OutputStream out = Channels.newOutputStream(file)) {
                properties.store(out, null);
                file.force(true);
            }
            Files.move(next, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
            Disk.REAL.syncDirectory(directory); // the table is about to rely on it
        } catch (IOException e) {
            throw new UncheckedIOException(directory.resolve(FILE) + " cannot be written: " + e
                    + ". Make room, or make the directory writable", e);
        }
    }

    /** The content of the file, for a store. */
    static String text(StoredDomain label) {
        StringWriter text = new StringWriter();
        try {
            properties(label).store(text, null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static Properties properties(StoredDomain label) {
        Properties properties = new Properties();
        properties.setProperty(FORMAT_KEY, Integer.toString(VERSION));
        properties.setProperty(NUMBER, Integer.toString(label.number()));
        properties.setProperty(HOME, label.home());
        properties.setProperty(INCARNATION, Integer.toString(label.incarnation()));
        label.types().forEach((name, type) -> properties.setProperty(TYPE + name, type.toString()));
        label.traits().forEach((name, trait) -> properties.setProperty(TRAIT + name, trait.toString()));
        properties.setProperty(CLUSTER, Long.toHexString(label.cluster()));
        properties.setProperty(ORIGIN, label.origin());
        properties.setProperty(EPOCH, Integer.toString(label.mark().epoch()));
        properties.setProperty(SNAPSHOT, Long.toString(label.mark().snapshot()));
        properties.setProperty(JOURNAL, Boolean.toString(label.mark().journal()));
        properties.setProperty(KEYS, Integer.toString(label.sharesKeysSince()));
        label.others().forEach(other -> properties.setProperty(OTHER + other.number(), line(other)));
        return properties;
    }

    private static String line(Other other) {
        return other.epoch() + " " + other.incarnation() + " " + other.sharesKeysSince()
                + (other.lost() ? " lost " : " living ") + other.home();
    }
}
