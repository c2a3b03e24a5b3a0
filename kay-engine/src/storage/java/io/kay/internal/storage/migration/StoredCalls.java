package io.kay.internal.storage.migration;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Stream;

import io.kay.internal.dispatch.plain.OnlineMigration;
import io.kay.internal.message.MessageCodec;
import io.kay.internal.message.MessageType;
import io.kay.internal.route.FormerCalls;
import io.kay.internal.route.Registry;
import io.kay.internal.storage.file.Manifest;
import io.kay.internal.storage.file.SnapshotReader;
import io.kay.internal.transaction.KeyEntry;

/**
 * What a snapshot tells the next version about calls, as lines in the section of {@link StoredBackfills}:
 *
 * <pre>
 * signature/1 what pods tell each other about one call      only in a cluster
 * former-call name, a tab, and one of its former schemas    the newest first
 * </pre>
 */
public final class StoredCalls {

    private static final String SIGNATURES = "signature/1 ";
    private static final String FORMER = "former-call ";
    /** A request that outlives more changes of its call is compared by its id and class only. */
    private static final int MAX_VERSIONS = 8;
    /** Keeps reflection out of the snapshots for which a moving domain waits. */
    private static final Map<MessageCodec<?>, Signature> DESCRIBED = Collections.synchronizedMap(new WeakHashMap<>());

    private StoredCalls() {}

    static void addFormer(Registry registry, StringBuilder lines) {
        for (MessageType type : registry.messages().all()) {
            for (FormerCalls.Former former : registry.formerCalls().of(type.codec())) {
                lines.append(FORMER + type.codec().name() + "\t" + former.schema() + "\n");
            }
        }
    }

    static void addSignatures(Registry registry, StringBuilder lines) {
        signatures(registry).forEach(signature -> lines.append(SIGNATURES).append(signature.line()).append('\n'));
    }

    private static List<String> read(String prefix, SnapshotReader snapshot) {
        return StoredBackfills.read(snapshot)
                .stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()))
                .toList();
    }

    public static boolean isOfCluster(SnapshotReader snapshot) {
        return !read(SIGNATURES, snapshot).isEmpty();
    }

    /** Those of this build, without the messages that never leave their domain. */
    static List<Signature> signatures(Registry registry) {
        List<? extends MessageCodec<?>> codecs = registry.messages()
                .all()
                .stream()
                .map(MessageType::codec)
                .filter(codec -> !OnlineMigration.Call.class.isAssignableFrom(codec.type())
                        && !isOfParking(codec.name()))
                .toList();
        return RoundTrips.mark(codecs.stream().map(codec -> DESCRIBED.computeIfAbsent(codec, Signature::of)).toList(),
                codecs);
    }

    private static boolean isOfParking(String messageClass) {
        return messageClass.startsWith("io.kay.parking.");
    }

    /** Is empty if the release that wrote the snapshot did not store them. */
    static List<Signature> signatures(SnapshotReader snapshot) {
        return read(SIGNATURES, snapshot).stream().map(Signature::parse).toList();
    }

    /** Tells a registry the former schemas of all calls that can have a request id. */
    static void restore(SnapshotReader snapshot, Registry registry) {
        Map<String, List<String>> schemas = new HashMap<>();
        for (Manifest.MessageEntry entry : snapshot.manifest().messageTypes()) {
            schemas.computeIfAbsent(entry.className(), _ -> new ArrayList<>()).add(entry.schema());
        }
        for (String line : read(FORMER, snapshot)) {
            int tab = line.indexOf('\t');
            schemas.computeIfAbsent(line.substring(0, tab), _ -> new ArrayList<>()).add(line.substring(tab + 1));
        }
        // Any call can create an instance with a generated key, under a request id that is no parameter.
        boolean generatesKeys = registry.messages().contains(KeyEntry.Keep.class);
        for (MessageType type : registry.messages().all()) {
            MessageCodec<?> codec = type.codec();
            if (generatesKeys || codec.requestIdName() != null) {
                registry.formerCalls()
                        .put(codec, Stream.concat(Stream.of(codec.name()), codec.formerNames().stream())
                                .flatMap(name -> schemas.getOrDefault(name, List.of()).stream())
                                .filter(schema -> !schema.equals(codec.schema()))
                                .distinct()
                                .limit(MAX_VERSIONS).<FormerCalls
                                        .Former>map(schema -> new FormerCall(codec, schema))
                                .toList());
            }
        }
    }
}
