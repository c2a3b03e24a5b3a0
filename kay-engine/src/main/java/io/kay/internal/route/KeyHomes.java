package io.kay.internal.route;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Which domains have the instances with a key. Domains that join a cluster together share all keys by rendezvous hashing
 * (Thaler and Ravishankar, 1998). Domains that join later take over some of these keys, but no instance moves to them.
 *
 * <p>So a message by key goes to the domain that has had the key for the longest time. If no instance there has it, the
 * domain passes the message on to the next one that took the key over, and so on. Only the last one spawns an instance
 * with the key. A domain that has passed on a key never spawns one with it, so there are never two. That holds also while
 * some domains do not know yet that another one has joined.
 *
 * <p>Pods spare most messages that way: one whose key is in no {@link KeyFilter} goes straight to the last domain. The
 * hashes here are those of {@link Sharding}.
 *
 * <p>Any thread.
 */
public final class KeyHomes {

    /** Instead of a domain: no other one has taken over the key. */
    public static final int NONE = -1;

    /** The golden ratio, as in SplitMix64 (Steele, Lea and Flood, 2014): spreads the numbers of domains. */
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;
    private static final long MIX_1 = 0xBF58476D1CE4E5B9L;
    private static final long MIX_2 = 0x94D049BB133111EBL;

    private final int own;
    private final Successors successors = new Successors();
    /**
     * The domains that joined together, from the first ones to the last. Volatile: the thread that follows the cluster
     * replaces it, and any sender reads it.
     */
    private volatile int[][] joined = {};
    /** Volatile, as the field above, and replaced before it: whoever finds a key at a new home knows of the loss. */
    private volatile List<Integer> lost = List.of();

    /** The keys of a domain that has all of them until it hears of others. */
    KeyHomes(int own) {
        this.own = own;
    }

    /**
     * Shares the keys among the domains of a cluster.
     *
     * @param domains the numbers of those that joined together, from the first ones to the last
     */
    public void share(List<List<Integer>> domains) {
        joined = domains.stream()
                .map(together -> together.stream().mapToInt(Integer::intValue).toArray())
                .toArray(int[][]::new);
    }

    /** Sets the domains that were given up, before others get their keys. Returns whether that is news. */
    public boolean lose(List<Integer> domains) {
        boolean news = !domains.equals(lost);
        lost = domains;
        return news;
    }

    /** All domains that were ever given up, in ascending order. */
    public List<Integer> lost() {
        return lost;
    }

    /** The domain that has had the keys with a hash for the longest time. */
    public int first(long hash) {
        int[][] known = joined;
        return known.length == 0 ? own : best(known[0], hash);
    }

    /** The domain that spawns the instances whose keys have a hash. */
    public int last(long hash) {
        int last = first(hash);
        for (int[] together : joined) {
            int best = best(together, hash);
            if (weight(best, hash) > weight(last, hash)) {
                last = best;
            }
        }
        return last;
    }

    /**
     * The next domain after this one that has taken over the keys with a hash, or {@link #NONE}. It may have begun together
     * with this one: before this one knew the others, it had all keys.
     */
    public int next(long hash) {
        int[][] known = joined;
        for (int later = place(known); later < known.length; later++) {
            int best = best(known[later], hash);
            if (weight(best, hash) > weight(own, hash)) {
                return best;
            }
        }
        return NONE;
    }

    /** As {@link #next(long)}, for a partition that may not know all {@link Successors} yet. */
    public int next(long hash, int lane) {
        int next = next(hash);
        return next == NONE || successors.isKnown(lane, next) || beganWith(next) ? next : NONE;
    }

    /** Whether a domain has ever had the keys with a hash. One of which this domain has not heard may have any. */
    public boolean mayHave(int domain, long hash) {
        long weight = weight(domain, hash);
        boolean outweighed = false;
        for (int[] together : joined) {
            for (int i = 0; i < together.length && !outweighed; i++) {
                outweighed = weight(together[i], hash) > weight;
            }
            if (contains(together, domain)) {
                return !outweighed;
            }
        }
        return true;
    }

    /** All domains that share the keys; none until this one has heard of them. */
    public List<Integer> all() {
        return Arrays.stream(joined).flatMapToInt(Arrays::stream).boxed().toList();
    }

    /** Whether this domain has learnt its place among the others. */
    public boolean isShared() {
        return beganWith(own);
    }

    /** The domains that joined after this one. */
    public Set<Integer> later() {
        int[][] known = joined;
        return Arrays.stream(known)
                .skip(place(known) + 1L)
                .flatMapToInt(Arrays::stream)
                .boxed()
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Which of the {@linkplain #later later domains} each partition knows. */
    public Successors successors() {
        return successors;
    }

    private boolean beganWith(int domain) {
        int[][] known = joined;
        int place = place(known);
        return place < known.length && contains(known[place], domain);
    }

    private int place(int[][] known) {
        int place = 0;
        while (place < known.length && !contains(known[place], own)) {
            place++;
        }
        return place;
    }

    private static boolean contains(int[] domains, int wanted) {
        for (int domain : domains) {
            if (domain == wanted) {
                return true;
            }
        }
        return false;
    }

    private static int best(int[] domains, long hash) {
        int best = domains[0];
        for (int domain : domains) {
            if (weight(domain, hash) > weight(best, hash)) {
                best = domain;
            }
        }
        return best;
    }

    /** Different for each domain. All domains of a cluster compute the same, so it must never change. */
    static long weight(int domain, long hash) {
        long mixed = hash ^ (domain + 1) * GOLDEN;
        mixed = (mixed ^ mixed >>> 30) * MIX_1;
        mixed = (mixed ^ mixed >>> 27) * MIX_2;
        return mixed ^ mixed >>> 31;
    }
}
