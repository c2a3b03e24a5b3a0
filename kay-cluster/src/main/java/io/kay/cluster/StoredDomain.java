package io.kay.cluster;

import java.io.IOException;
import java.io.OutputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;

import io.kay.file.FileFormat;

/**
 * What the directory of a domain tells about it, from before it handles its first message. So its machine finds it again
 * after a crash, whatever was saved until then.
 *
 * @param number in the ids of its instances
 * @param home name of the machine to which it belongs
 * @param incarnation in which it last began on that machine. It may have had higher ones since
 * @param numbers of the actor types and traits in its ids
 */
record StoredDomain(int number, String home, int incarnation, AgreedNumbers numbers) {

    /** Raised with each change of the file. One that states no format has the first. */
    static final int VERSION = 1;

    private static final FileFormat FORMAT = new FileFormat("domain", VERSION);
    private static final String FILE = "domain.properties";
    private static final String FORMAT_KEY = "format";
    private static final String NUMBER = "number";
    private static final String HOME = "home";
    private static final String INCARNATION = "incarnation";
    private static final String TYPE = "type.";
    private static final String TRAIT = "trait.";

    /**
     * Reads it.
     *
     * @return empty if the directory belongs to no domain
     * @throws ClusterException if the file is damaged, or has a newer format
     */
    static Optional<StoredDomain> read(Path directory) {
        Path file = directory.resolve(FILE);
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(file)) {
            properties.load(in);
            int version = Integer.parseInt(properties.getProperty(FORMAT_KEY, "1"));
            if (FORMAT.isNewer(version)) {
                throw new ClusterException(FORMAT.refusal(file, version));
            }
            if (!FORMAT.reads(version)) {
                throw new IllegalArgumentException("there is no format " + version);
            }
            return Optional.of(new StoredDomain(Integer.parseInt(properties.getProperty(NUMBER)),
                    properties.getProperty(HOME, ""), Integer.parseInt(properties.getProperty(INCARNATION)),
                    new AgreedNumbers(numbers(properties, TYPE), numbers(properties, TRAIT))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (IllegalArgumentException e) {
            throw new ClusterException(ClusterException.Reason.OTHER, file + " is damaged: " + e.getMessage()
                    + ". Restore it from a copy", e);
        }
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

    /** Writes it, so that a crash leaves the old file or the new one. */
    void write(Path directory) {
        Properties properties = new Properties();
        properties.setProperty(FORMAT_KEY, Integer.toString(VERSION));
        properties.setProperty(NUMBER, Integer.toString(number));
        properties.setProperty(HOME, home);
        properties.setProperty(INCARNATION, Integer.toString(incarnation));
        numbers.types().forEach((name, type) -> properties.setProperty(TYPE + name, type.toString()));
        numbers.traits().forEach((name, trait) -> properties.setProperty(TRAIT + name, trait.toString()));
        Path next = directory.resolve(FILE + ".next");
        try {
            Files.createDirectories(directory);
            try (FileChannel file = FileChannel.open(next, StandardOpenOption.CREATE, StandardOpenOption.WRITE,
                    StandardOpenOption.TRUNCATE_EXISTING); OutputStream out = Channels.newOutputStream(file)) {
                properties.store(out, null);
                file.force(true);
            }
            Files.move(next, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
