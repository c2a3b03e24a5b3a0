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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.kay.file.Disk;
import io.kay.file.FileFormat;

/**
 * The label of a domain's directory, written before the domain handles a message. It tells whose state the directory
 * has and how new that is, and enough of the table to rebuild it.
 *
 * @param number in the ids of its instances
 * @param home name of the machine to which it belongs
 * @param incarnation in which it last began. With format 1 it may have had higher ones since
 * @param numbers of the actor types and traits in its ids
 * @param cluster the id of its cluster. With {@link ClusterFacts#NO_ID}, nothing after this is recorded
 * @param origin as {@link DomainFacts#origin}
 * @param mark what the directory had when this was written
 * @param sharesKeysSince as {@link ClusterDomain#sharesKeysSince}
 * @param others all other domains that ever existed, in the order of their numbers
 */
record StoredDomain(int number, String home, int incarnation, AgreedNumbers numbers, long cluster, String origin,
        StateMark mark, int sharesKeysSince, List<Other> others) {

    /** Raised with each change of the file. One that states no format has the first. */
    static final int VERSION = 2;
    static final String FILE = "domain.properties";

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

    /**
     * Another domain. In the file: {@code other.NUMBER=EPOCH INCARNATION SHARES-KEYS-SINCE living|lost HOME}.
     *
     * @param epoch that its directory has at least
     * @param lost whether it is lost, or will be when its machine stops
     */
    record Other(int number, String home, int epoch, int incarnation, int sharesKeysSince, boolean lost) {

        private static final Pattern LINE = Pattern.compile("(\\d+) (\\d+) (\\d+) (living|lost) (.*)");

        private static Other parse(int number, String line) {
            Matcher parts = LINE.matcher(line);
            if (number < 0 || number > ClusterDomain.MAX_NUMBER || !parts.matches()) {
                throw new IllegalArgumentException(OTHER + number + " is " + line);
            }
            return new Other(number, parts.group(5), Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)),
                    Integer.parseInt(parts.group(3)), parts.group(4).equals("lost"));
        }

        private String line() {
            return epoch + " " + incarnation + " " + sharesKeysSince + (lost ? " lost " : " living ") + home;
        }
    }

    /** A label that names no cluster. One that is being founded adopts the domain. */
    StoredDomain(int number, String home, int incarnation, AgreedNumbers numbers) {
        this(number, home, incarnation, numbers, ClusterFacts.NO_ID, home, StateMark.NONE, ClusterDomain.NOT_YET,
                List.of());
    }

    /** The label for a domain of a table. */
    static StoredDomain of(ClusterTable table, ClusterDomain domain, StateMark mark) {
        ClusterFacts facts = table.facts();
        List<Other> others = table.domains()
                .values()
                .stream()
                .filter(other -> other.number() != domain.number())
                .map(other -> new Other(other.number(), other.home(), facts.of(other.number()).mark().epoch(),
                        other.incarnation(), other.sharesKeysSince(),
                        other.state() == ClusterDomain.State.LOST || table.endsWithOwner(other)))
                .toList();
        return new StoredDomain(domain.number(), domain.home(), domain.incarnation(), table.numbers(), facts.id(),
                facts.of(domain.number()).origin(), mark, domain.sharesKeysSince(), others);
    }

    /** Whether the state comes from a system without a cluster, and has not run in one since. */
    boolean isOfSingleSystem() {
        return incarnation == 0;
    }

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
            return Optional.of(parse(properties, version));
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
        AgreedNumbers numbers = new AgreedNumbers(numbers(properties, TYPE), numbers(properties, TRAIT));
        if (version == 1) {
            return new StoredDomain(number, home, incarnation, numbers);
        }
        StateMark mark = new StateMark(Integer.parseInt(required(properties, EPOCH)),
                Long.parseLong(required(properties, SNAPSHOT)), Boolean.parseBoolean(required(properties, JOURNAL)));
        List<Other> others = properties.stringPropertyNames()
                .stream()
                .filter(key -> key.startsWith(OTHER))
                .map(key -> Other.parse(Integer.parseInt(key.substring(OTHER.length())), required(properties, key)))
                .sorted(Comparator.comparingInt(Other::number))
                .toList();
        return new StoredDomain(number, home, incarnation, numbers,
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

    /** Writes it, so that a crash leaves the old file or the new one. */
    void write(Path directory) {
        Properties properties = new Properties();
        properties.setProperty(FORMAT_KEY, Integer.toString(VERSION));
        properties.setProperty(NUMBER, Integer.toString(number));
        properties.setProperty(HOME, home);
        properties.setProperty(INCARNATION, Integer.toString(incarnation));
        numbers.types().forEach((name, type) -> properties.setProperty(TYPE + name, type.toString()));
        numbers.traits().forEach((name, trait) -> properties.setProperty(TRAIT + name, trait.toString()));
        properties.setProperty(CLUSTER, Long.toHexString(cluster));
        properties.setProperty(ORIGIN, origin);
        properties.setProperty(EPOCH, Integer.toString(mark.epoch()));
        properties.setProperty(SNAPSHOT, Long.toString(mark.snapshot()));
        properties.setProperty(JOURNAL, Boolean.toString(mark.journal()));
        properties.setProperty(KEYS, Integer.toString(sharesKeysSince));
        others.forEach(other -> properties.setProperty(OTHER + other.number(), other.line()));
        Path next = directory.resolve(FILE + ".next");
        try {
            if (!Files.isDirectory(directory)) {
                Files.createDirectories(directory);
                Disk.REAL.syncDirectory(directory.resolve(".."));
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
}
