package io.kay.internal.route;

import java.util.Arrays;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.internal.inbox.Inbox;

/**
 * The other domains, as the senders of this one see them. Each domain of a cluster has a place with two inboxes, which a
 * link empties. All guests share one place. A system without a cluster and without guests has room for none. Any thread.
 *
 * <p>A place is used again after its domain has ended. A message that was still on its way to the former one reaches a
 * domain that does not have its recipient.
 */
public final class OtherDomains {

    /** Instead of a place: the domain is unknown. */
    public static final int UNKNOWN = -1;
    /** The lowest number of a guest. */
    public static final int FIRST_GUEST = 8192;
    /** The highest number of a guest. */
    public static final int LAST_GUEST = 16_381;

    /** The incarnations of the guests of this domain. */
    private final GuestIncarnations own;
    /** How many domains of a cluster there can be at a time. The guests have the place after theirs. */
    private final int most;
    private final Inbox[] user;
    private final Inbox[] essential;
    /** By place, the number of its domain plus one, 0 for none. Volatile: senders read it without a lock. */
    private final AtomicReferenceArray<@Nullable Integer> domains;
    /** By domain, its place plus one. Replaced as a whole; volatile, so that a sender sees a whole one. */
    private volatile byte[] places = {};
    /** By the share of incarnations that a domain gives to its guests, its place plus one. Like {@link #places}. */
    private volatile byte[] hosts = new byte[GuestIncarnations.DOMAINS];
    /** By place, who empties its inboxes. Volatile: set when the first link is made. */
    private final AtomicReferenceArray<@Nullable IntConsumer> ready;
    private int guests;
    /** The domains of the cluster. Replaced as a whole, like {@link #places}. */
    private volatile Set<Integer> all = Set.of();
    /** No later place of a domain was ever taken. Volatile: raised before a sender can find the place. */
    private volatile int taken;
    /** Volatile: set when the system is built, called by any sender. */
    private volatile LongConsumer missed = _ -> {};
    /** Volatile: set when the system is built, called when a machine fails. */
    private volatile IntConsumer interrupted = _ -> {};

    /**
     * Room for other domains.
     *
     * @param own the incarnations of the guests of this domain
     * @param most how many domains of a cluster there can be at a time, up to 126
     * @param guests whether there can be guests
     */
    public OtherDomains(GuestIncarnations own, int most, boolean guests) {
        this.own = own;
        this.most = most;
        int count = guests ? most + 1 : most;
        user = inboxes(count);
        essential = inboxes(count);
        domains = new AtomicReferenceArray<>(count);
        ready = new AtomicReferenceArray<>(count);
    }

    /** Whether a number belongs to a guest, connected or not. */
    public static boolean isGuest(int domain) {
        return domain >= FIRST_GUEST && domain <= LAST_GUEST;
    }

    /** Whether an address means one instance of a guest, connected or not. */
    static boolean isOfGuest(long address) {
        return isGuest(Id.domain(address)) && Id.slot(address) != Id.ALL_SLOTS;
    }

    private static Inbox[] inboxes(int count) {
        Inbox[] inboxes = new Inbox[count];
        Arrays.setAll(inboxes, _ -> new Inbox());
        return inboxes;
    }

    /** How many domains of a cluster there can be at a time. */
    int most() {
        return most;
    }

    /** Number of places, including the one of the guests. */
    int places() {
        return user.length;
    }

    /** Whether guests of this domain can be reached. */
    boolean hasGuests() {
        return most < places() && domains.get(most) != null;
    }

    /** One of the two inboxes of all guests. */
    public Inbox guestInbox(boolean ofEssential) {
        return inbox(most, ofEssential);
    }

    /** One of the two inboxes at a place. */
    public Inbox inbox(int place, boolean toEssential) {
        return toEssential ? essential[place] : user[place];
    }

    /** The place of a domain, or {@link #UNKNOWN}. */
    public int place(int domain) {
        byte[] known = places;
        return domain < known.length ? known[domain] - 1 : UNKNOWN;
    }

    /** The place of the domain in an address. A guest of another domain of the cluster is reached through that one. */
    int placeOf(long address) {
        int domain = Id.domain(address);
        return isOfGuest(address) ? placeOfGuest(domain, Id.incarnation(address)) : place(domain);
    }

    /** The place through which a guest is reached. */
    int placeOfGuest(int guest, int incarnation) {
        return own.contains(incarnation) ? place(guest) : hosts[GuestIncarnations.shareOfGuest(incarnation)] - 1;
    }

    /** The incarnations of the guests of this domain. */
    public GuestIncarnations ownGuests() {
        return own;
    }

    /** The domain at a place, null if there is none; {@link #FIRST_GUEST} stands for all guests. */
    public @Nullable Integer domain(int place) {
        return domains.get(place);
    }

    /** The numbers of all domains of the cluster that can be reached. */
    public Set<Integer> all() {
        return all;
    }

    private void listAll() {
        Set<Integer> present = new TreeSet<>();
        for (int place = 0; place < most; place++) {
            Integer domain = domains.get(place);
            if (domain != null) {
                present.add(domain);
            }
        }
        all = Collections.unmodifiableSet(present);
    }

    /** A measure of the inboxes at all places, added up. */
    public long sum(ToLongFunction<Inbox> measure) {
        long sum = most < places() ? sumAt(most, measure) : 0;
        for (int place = taken - 1; place >= 0; place--) {
            sum += sumAt(place, measure);
        }
        return sum;
    }

    private long sumAt(int place, ToLongFunction<Inbox> measure) {
        return measure.applyAsLong(user[place]) + measure.applyAsLong(essential[place]);
    }

    /** Has someone told the number of a domain of the cluster for which blocks wait. */
    public void onReady(IntConsumer listener) {
        for (int place = 0; place < most; place++) {
            ready.set(place, listener);
        }
    }

    /** Has someone told that blocks wait for guests. Before the first one is {@linkplain #admit admitted}. */
    public void onReadyForGuests(Runnable listener) {
        ready.set(most, _ -> listener.run());
    }

    /** Has someone told the ids of guests that are gone, each time a message for one becomes a dead letter. */
    public void onMissedGuest(LongConsumer listener) {
        missed = listener;
    }

    /** A message for one instance of a guest became a dead letter. */
    void missed(long to) {
        missed.accept(to);
    }

    /** Has someone told the number of each domain of the cluster that has failed or ended, and its guests with it. */
    public void onInterrupted(IntConsumer listener) {
        interrupted = listener;
    }

    /** The machine of another domain has failed. */
    public void interrupted(int domain) {
        interrupted.accept(domain);
    }

    /** Blocks wait at a place. */
    public void ready(int place) {
        Integer domain = domains.get(place);
        IntConsumer told = ready.get(place);
        if (domain != null && told != null) {
            told.accept(domain);
        }
    }

    /**
     * A domain can be reached from now on.
     *
     * @throws IllegalStateException if there are too many
     */
    public synchronized void add(int domain) {
        if (place(domain) != UNKNOWN) {
            return;
        }
        for (int place = 0; place < most; place++) {
            if (domains.get(place) == null) {
                taken = Math.max(taken, place + 1);
                domains.set(place, domain);
                listAll(); // first, or a cut could miss what waits for it
                put(domain, place + 1);
                host(domain, place + 1);
                return;
            }
        }
        throw new IllegalStateException("A system can reach " + most + " other domains; domain " + domain
                + " is one too many. Let fewer machines join the cluster");
    }

    /** A domain has ended: messages to it are dead letters from now on. */
    public synchronized void remove(int domain) {
        int place = place(domain);
        if (place != UNKNOWN) {
            put(domain, 0);
            if (hosts[GuestIncarnations.shareOfDomain(domain)] == place + 1) { // else another domain has its share now
                host(domain, 0);
            }
            domains.set(place, null);
            listAll();
        }
    }

    /** A guest can be reached from now on. */
    public synchronized void admit(int guest) {
        if (guests++ == 0) {
            domains.set(most, FIRST_GUEST);
        }
        put(guest, most + 1);
    }

    /** An admitted guest has gone: messages to it are dead letters from now on. */
    public synchronized void dismiss(int guest) {
        put(guest, 0);
        if (--guests == 0) {
            domains.set(most, null);
        }
    }

    private void put(int domain, int placePlusOne) {
        byte[] next = Arrays.copyOf(places, Math.max(places.length, domain + 1));
        next[domain] = (byte) placePlusOne;
        places = next;
    }

    private void host(int domain, int placePlusOne) {
        byte[] next = hosts.clone();
        next[GuestIncarnations.shareOfDomain(domain)] = (byte) placePlusOne;
        hosts = next;
    }
}
