package io.kay.internal.route;

import io.kay.Id;

/**
 * The incarnations that one domain gives to its guests. In a cluster each domain has its own, so the id of a guest tells to
 * which domain it is connected. No machine has to know which guests the others have.
 *
 * @param from the lowest one
 * @param to the one after the highest
 * @param first the one that the domain gives out first
 */
public record GuestIncarnations(int from, int to, int first) {

    /** How many domains a cluster can have at a time. Their numbers leave different remainders. */
    public static final int DOMAINS = 64;

    private static final int ALL = 1 << 16;
    private static final int SHARE = ALL / DOMAINS;
    /** Lies between the first ones of two domains that have the same share, one after the other. */
    public static final int APART = 4;

    /** Those of a system without a cluster. */
    public static GuestIncarnations all() {
        return new GuestIncarnations(0, ALL, 0);
    }

    /** Those of one domain of a cluster. */
    public static GuestIncarnations of(int domain) {
        int from = shareOfDomain(domain) * SHARE;
        return new GuestIncarnations(from, from + SHARE, from + domain / DOMAINS * APART);
    }

    /** Which share a domain has. Domains that exist at the same time must have different ones. */
    public static int shareOfDomain(int domain) {
        return domain % DOMAINS;
    }

    /** The share to which the incarnation of a guest belongs. */
    static int shareOfGuest(int incarnation) {
        return incarnation / SHARE;
    }

    /** The next incarnation after a number of others. When all were used, they are used again. */
    public int after(int others) {
        return from + (first - from + others) % (to - from);
    }

    /** Whether an incarnation is one of these. */
    public boolean contains(int incarnation) {
        return incarnation >= from && incarnation < to;
    }

    /** Whether an id belongs to a guest with one of these incarnations. */
    public boolean containsGuest(long id) {
        return OtherDomains.isOfGuest(id) && contains(Id.incarnation(id));
    }
}
