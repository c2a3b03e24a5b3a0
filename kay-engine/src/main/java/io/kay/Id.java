package io.kay;

/**
 * The address of one instance, of all instances of an actor type, or of all instances of a trait. It has 64 bits, from
 * the highest: domain 14, type 10, slot 28, version 12. When an instance has died, its slot is reused with the next
 * version. A slot whose versions are used up is retired, so an id never reaches another instance.
 *
 * @param <A> the actor type or trait it addresses
 * @param bits the address as a number; 0 is {@link #none()}
 */
public record Id<A>(long bits) {

    /** Slot of an id that addresses all instances. */
    public static final int ALL_SLOTS = (1 << 28) - 1;
    /** Highest version of a slot. */
    public static final int MAX_VERSION = (1 << 12) - 1;
    /** Highest number of an actor type or trait. */
    public static final int MAX_TYPE = (1 << 10) - 1;
    /** Highest number of a domain. */
    public static final int MAX_DOMAIN = (1 << 14) - 1;
    /** Domain of an address that means all domains. */
    public static final int EVERYWHERE = MAX_DOMAIN;
    /** Domain of an address that means the domain of the system that uses it. */
    public static final int HERE = MAX_DOMAIN - 1;

    /** Length of the longest text form of an id. */
    private static final int MAX_TEXT = "16383.1023.268435455.4095".length();
    private static final int SLOT_SHIFT = 12;
    private static final int TYPE_SHIFT = 40;
    private static final int DOMAIN_SHIFT = 50;
    private static final int GUEST_SLOT_BITS = 16;
    private static final int GUEST_VERSION_BITS = 8;
    private static final int GUEST_INCARNATION_BITS_IN_VERSION = 4;
    private static final Id<?> NONE = new Id<>(0);

    /**
     * {@return the id of nobody, the initial value of an id in the state} Messages to it become dead letters.
     *
     * @param <A> an actor type or a trait
     */
    @SuppressWarnings("unchecked")
    public static <A> Id<A> none() {
        return (Id<A>) NONE;
    }

    /**
     * {@return the same address, typed by a trait that the id's actor type has}
     *
     * @param <T> the trait, or another supertype
     * @param id an address
     */
    @SuppressWarnings("unchecked") // an id holds no value of its type
    public static <T> Id<T> of(Id<? extends T> id) {
        return (Id<T>) id;
    }

    /**
     * Builds an address from its parts, unchecked.
     *
     * @param domain 0 to {@link #MAX_DOMAIN}
     * @param type 0 to {@link #MAX_TYPE}
     * @param slot 0 to {@link #ALL_SLOTS}
     * @param version 0 to {@link #MAX_VERSION}
     * @return the address as {@link #bits()}
     */
    public static long bits(int domain, int type, int slot, int version) {
        return (long) domain << DOMAIN_SHIFT | (long) type << TYPE_SHIFT | (long) slot << SLOT_SHIFT | version;
    }

    /** {@return an address with the domain {@link #HERE} instead of its own} */
    public static long here(long bits) {
        return bits(HERE, type(bits), slot(bits), version(bits));
    }

    /** {@return the domain in an address} */
    public static int domain(long bits) {
        return (int) (bits >>> DOMAIN_SHIFT);
    }

    /** {@return the number of the actor type or trait in an address} */
    public static int type(long bits) {
        return (int) (bits >>> TYPE_SHIFT) & MAX_TYPE;
    }

    /** {@return the slot in an address; {@link #ALL_SLOTS} addresses all instances} */
    public static int slot(long bits) {
        return (int) (bits >>> SLOT_SHIFT) & ALL_SLOTS;
    }

    /** {@return the version in an address, 1 or more for an instance} */
    public static int version(long bits) {
        return (int) bits & MAX_VERSION;
    }

    /**
     * {@return the incarnation in the id of an instance in a page of a browser, 0 to 65535} Pages use the upper bits of
     * slot and version for it: the number of their domain is used again for other pages.
     */
    public static int incarnation(long bits) {
        return slot(bits) >>> GUEST_SLOT_BITS << GUEST_INCARNATION_BITS_IN_VERSION
                | version(bits) >>> GUEST_VERSION_BITS;
    }

    /**
     * {@return the same address in one domain} For an address of all instances, such as {@code system.all(Car.class).in(3)},
     * it means those of that domain.
     *
     * @param number 0 to {@link #MAX_DOMAIN}
     */
    public Id<A> in(int number) {
        return new Id<>(bits(number, type(bits), slot(bits), version(bits)));
    }

    /** {@return whether this is the id of nobody} */
    public boolean isNone() {
        return bits == 0;
    }

    /** {@return whether this addresses all instances of a type or trait} */
    public boolean isAll() {
        return slot(bits) == ALL_SLOTS;
    }

    /**
     * Parses exactly the output of {@link #toString()}: each id has one text form. Does not check what the id
     * addresses; it may be all instances of any type. For text from outside use {@link Actors#parse} or
     * {@link ActorSystem#parse}, which accept only ids of instances of the requested type.
     *
     * @param <A> an actor type or a trait
     * @param text the output of {@link Id#toString()}
     * @return the address
     * @throws InvalidIdException if the text does not have that form
     */
    public static <A> Id<A> parse(String text) {
        if (text.length() > MAX_TEXT) {
            throw InvalidIdException.notAnId(text);
        }
        int dot1 = text.indexOf('.');
        int dot2 = text.indexOf('.', dot1 + 1);
        int dot3 = text.indexOf('.', dot2 + 1);
        if (dot1 < 0 || dot2 < 0 || dot3 < 0) {
            throw InvalidIdException.notAnId(text);
        }
        return new Id<>(bits(part(text, 0, dot1, MAX_DOMAIN), part(text, dot1 + 1, dot2, MAX_TYPE),
                part(text, dot2 + 1, dot3, ALL_SLOTS), part(text, dot3 + 1, text.length(), MAX_VERSION)));
    }

    private static int part(String text, int from, int to, int max) {
        int value = 0;
        for (int i = from; i < to; i++) {
            int digit = text.charAt(i) - '0';
            if (digit < 0 || digit > 9 || (value == 0 && i > from)) { // no leading zeros
                throw InvalidIdException.notAnId(text);
            }
            value = 10 * value + digit;
            if (value > max) {
                throw InvalidIdException.notAnId(text);
            }
        }
        if (from == to) {
            throw InvalidIdException.notAnId(text);
        }
        return value;
    }

    /** {@code domain.type.slot.version} in decimal, safe in a URL path. */
    @Override
    public String toString() {
        return domain(bits) + "." + type(bits) + "." + slot(bits) + "." + version(bits);
    }
}
