package io.kay.internal.runs.state;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;

import io.kay.ActorSystem;
import io.kay.AskTimeoutException;
import io.kay.DomainLostException;
import io.kay.internal.engine.DomainParts;
import io.kay.internal.route.RegisteredType;
import io.kay.internal.runs.state.Request.Kind;
import io.kay.parking.ParkedMessage;

/**
 * All instances of some actor types, in all domains. Each method blocks, and is for one thread at a time, while no step
 * of these types runs.
 *
 * <p>Each throws a {@link DomainLostException} if a domain does not respond, and an {@link AskTimeoutException} if a
 * wait exceeds the limit. A change may then be done in part, so {@link #remove} comes next. With commits, a change is
 * durable when its method returns. A domain that goes back to a snapshot between two requests is not noticed here.
 */
public final class Instances {

    private static final long PAUSE_NANOS = 1_000_000;

    private final ActorSystem system;
    private final Domains domains;
    /** Sorted by name, like the next two. */
    private final List<RegisteredType<?>> types;
    private final List<String> names;
    private final List<InstanceCodec> codecs;

    /**
     * @param limit the longest wait for one response, and for the end of all messages
     * @param watch runs about once a second during waits, and throws a {@link DomainLostException} if they are in vain
     */
    public Instances(ActorSystem system, Collection<? extends Class<?>> types, Duration limit, Runnable watch) {
        this.system = system;
        this.domains = new Domains(DomainParts.of(system), limit, watch);
        this.types = types.stream()
                .distinct()
                .<RegisteredType<?>>map(domains::type)
                .sorted(Comparator.comparing(RegisteredType::name))
                .toList();
        this.names = this.types.stream().map(RegisteredType::name).toList();
        this.codecs = this.types.stream().map(type -> new InstanceCodec(type.definition())).toList();
    }

    /** Throws an {@link IllegalArgumentException} if the class of a type shows that a checkpoint would lose something. */
    public void requireSavable() {
        types.forEach(type -> Savable.require(type.definition()));
    }

    private void requireRemovable() {
        types.forEach(type -> Savable.requireRemovable(type.definition()));
    }

    public long count() {
        return sum(Kind.COUNT);
    }

    private long sum(Kind kind) {
        return domains.callEach(domains.all(), new Request(kind, names)).stream().mapToLong(Response::number).sum();
    }

    /**
     * Returns when no message to these types is under way, other than those that a panic holds up.
     *
     * <p>The domains report at different moments, so one round proves nothing. Each reports only when the others have
     * received what it had sent. So all is over if two rounds in a row find all domains idle, with no work in between.
     * This is Mattern's double counting.
     */
    public void settle() {
        long since = System.nanoTime();
        List<Activity> before = List.of();
        while (true) {
            List<Integer> senders = Stream.concat(domains.all().stream(), Stream.of(domains.own())).distinct().toList();
            List<Activity> now =
                    domains.callEach(senders, new Request(Kind.LOOK, names)).stream().map(Activity::of).toList();
            boolean idle = now.stream().allMatch(Activity::idle);
            if (idle && now.equals(before)) {
                return;
            } else if (!before.isEmpty()) {
                requireInTime(since);
                LockSupport.parkNanos(idle ? 0 : PAUSE_NANOS);
            }
            before = now;
        }
    }

    private void requireInTime(long since) {
        if (Duration.ofNanos(System.nanoTime() - since).compareTo(domains.limit()) > 0) {
            throw new AskTimeoutException("Messages to " + String.join(", ", names) + " have not ended within "
                    + domains.limit() + ". Look for an endless chain of messages, for a sender outside the run, and at"
                    + " the links of all machines");
        }
    }

    /**
     * Removes all instances with their panics and parked messages. No earlier message is under way afterwards. A message
     * that a panic has held up may create an instance or be parked, so it goes on until a round finds nothing.
     */
    public void remove() {
        requireRemovable();
        long since = System.nanoTime();
        do {
            requireInTime(since);
            settle();
        } while (removeWhatIsThere(since) > 0);
    }

    private long removeWhatIsThere(long since) {
        long all = 0;
        for (long some = sum(Kind.REMOVE); some > 0; some = sum(Kind.REMOVE)) {
            all += some;
            requireInTime(since);
        }
        return all + domains.awaitParked(parked -> parked.drop(this::isToThese));
    }

    private boolean isToThese(ParkedMessage message) {
        return names.contains(message.type());
    }

    /**
     * Creates instances, and returns when the messages are handled that their births have sent to these types.
     *
     * @param position tells the populations of one run apart, so that each has its own random numbers
     */
    public void populate(Population<?> population, long seed, int position) {
        requireRemovable();
        long parkedBefore = domains.awaitParked(parked -> parked.count(this::isToThese));
        new Births<>(system, domains, population, seed, position).giveAll();
        settle();
        if (domains.awaitParked(parked -> parked.count(this::isToThese)) > parkedBefore) {
            String which = domains.awaitParked(parked -> parked.list(this::isToThese, 1))
                    .stream()
                    .map(first -> ", such as " + first.messageClass() + " because of " + first.causeClass())
                    .findFirst()
                    .orElse("");
            throw new IllegalStateException("The births of " + population.type().getSimpleName()
                    + " have sent messages that were not handled" + which
                    + ". Mend the handler, or populate their recipients first");
        }
    }

    /** Writes a file that does not exist yet, and forces it to the disk. After a failure, what it has written is damaged. */
    public void save(Path file) {
        requireSavable();
        List<Integer> all = domains.all();
        try (var out = new InstanceFile.Writer(file)) {
            out.begin(codecs);
            for (int type = 0; type < codecs.size(); type++) {
                save(type, all, out);
            }
            out.finish();
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be written: " + e, e);
        }
    }

    /** Joins small pages, as a restore waits for a commit after each. */
    private void save(int type, List<Integer> all, InstanceFile.Writer out) throws IOException {
        Page page = new Page();
        for (int domain : all) {
            for (Cursor cursor = Cursor.START; !cursor.equals(Cursor.END);) {
                byte[] read =
                        domains.await(domains.call(domain, new Request(Kind.READ, codecs.get(type), cursor.toBytes())));
                cursor = Cursor.of(read);
                page.put(read, Cursor.BYTES, read.length - Cursor.BYTES);
                if (page.isFull()) {
                    out.write(type, page.take());
                }
            }
        }
        if (!page.isEmpty()) {
            out.write(type, page.take());
        }
    }

    /** Reads a whole file, and throws a {@link io.kay.SnapshotException} if {@link #restore} could not use it. */
    public void check(Path file) {
        read(file, (_, _) -> {});
    }

    /** Creates the instances of a file without running a handler. The types must have no others. */
    public void restore(Path file) {
        List<Integer> all = domains.all();
        domains.requireSameHomes();
        long[] restored = {0};
        read(file, (page, type) -> restored[0] += restore(type, Page.instances(page), all, restored[0]));
        long found = count();
        if (found != restored[0]) {
            throw new DomainLostException(String.join(", ", names) + " have " + found + " instances, but "
                    + restored[0] + " were restored. A domain has restarted meanwhile, or others create instances too");
        }
    }

    private void read(Path file, ObjIntConsumer<byte[]> pages) {
        requireSavable();
        try {
            InstanceFile.read(file, codecs, pages);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " cannot be read: " + e, e);
        }
    }

    /** Each domain gets a stretch of a page without keys. Which one gets the longest depends on the pages before. */
    private int restore(int type, List<ByteBuffer> instances, List<Integer> all, long earlier) {
        RegisteredType<?> registered = types.get(type);
        List<Integer> rotated = new ArrayList<>(all);
        Collections.rotate(rotated, (int) (-earlier % all.size()));
        Spread spread = new Spread(rotated, instances.size());
        Map<Integer, Page> byDomain = new TreeMap<>();
        for (ByteBuffer instance : instances) {
            int domain = registered.keyFormat() == null ? spread.next()
                    : domains.home(registered, InstanceCodec.key(instance));
            byDomain.computeIfAbsent(domain, _ -> new Page()).add(instance);
        }
        var _ = domains.awaitAll(byDomain.entrySet()
                .stream()
                .map(part -> domains.call(part.getKey(),
                        new Request(Kind.CREATE, codecs.get(type), part.getValue().take())))
                .toList());
        return instances.size();
    }
}
