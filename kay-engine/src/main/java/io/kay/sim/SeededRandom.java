package io.kay.sim;

import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.kay.api.Internal;
import io.kay.value.ConvertedBy;

/**
 * A random generator of eight bytes, for a field of a plain actor class. It is state like any other: what a failed
 * handler has drawn is undone, and after a restart the sequence goes on where it was.
 *
 * {@snippet :
 * private SeededRandom random;
 *
 * @Spawn public void born(SeededRandom random) { this.random = random; }
 *
 * public void move() { x += random.nextDouble(-1, 1); }
 * }
 *
 * <p>A field has no seed until a handler assigns it, and drawing from it then throws an {@link IllegalStateException}.
 * A message carries a copy, which repeats the numbers of the original, so pass {@link #split()} instead. The build
 * fails for such a copy, for one seed in all instances, and for a static or final generator of an actor. A handler that
 * only calls the methods of its field allocates nothing. If the class also hands the generator to other code, each call
 * gets a new object.
 *
 * <p>The algorithm is SplitMix64 (Steele, Lea and Flood, 2014). The results of {@code split} and of all methods that
 * begin with {@code next} depend only on the seed and on the earlier calls. They are the same on each machine, with each
 * JDK and in each release of kay. The numbers are predictable, so do not use them for secrets. For one thread at a time.
 */
@ConvertedBy(SeededRandom.Stored.class)
public final class SeededRandom implements RandomGenerator {

    private static final long INCREMENT = 0x9e3779b97f4a7c15L;
    /** The bytes of a new instance are zeros. The sequence skips this state. */
    private static final long NO_SEED = 0;

    /** What the next number is made of. */
    private long state;

    /**
     * Begins the sequence of a seed.
     *
     * @param seed any number; neighbouring seeds give unrelated sequences
     */
    public SeededRandom(long seed) {
        state = after(seed);
    }

    private SeededRandom() {}

    private static long after(long state) {
        long next = state + INCREMENT;
        return next == NO_SEED ? INCREMENT : next;
    }

    /**
     * Makes a generator with a sequence of its own, as for a child. That draws one number from this generator.
     *
     * @return the new generator
     */
    public SeededRandom split() {
        return new SeededRandom(nextLong());
    }

    @Override
    public long nextLong() {
        long bits = state;
        if (bits == NO_SEED) {
            throw new IllegalStateException("This SeededRandom has no seed; assign its field first, in the @Spawn"
                    + " method, or in a migration if the instance is older than the field");
        }
        state = after(bits);
        bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }

    // The interface has defaults for all that follows, but a JDK is free to change what they return.

    @Override
    public long nextLong(long bound) {
        return nextLong(0, bound);
    }

    /** Multiplies instead of dividing, and rejects the few products that would favour some results (Lemire, 2019). */
    @Override
    public long nextLong(long origin, long bound) {
        if (origin >= bound) {
            throw badRange(origin, bound);
        }
        long range = bound - origin; // unsigned
        long bits = nextLong();
        while (Long.compareUnsigned(bits * range, range) < 0
                && Long.compareUnsigned(bits * range, Long.remainderUnsigned(-range, range)) < 0) {
            bits = nextLong();
        }
        return origin + Math.unsignedMultiplyHigh(bits, range);
    }

    @Override
    public int nextInt() {
        return (int) (nextLong() >>> Integer.SIZE);
    }

    @Override
    public int nextInt(int bound) {
        return (int) nextLong(0, bound);
    }

    @Override
    public int nextInt(int origin, int bound) {
        return (int) nextLong(origin, bound);
    }

    @Override
    public boolean nextBoolean() {
        return nextLong() < 0;
    }

    @Override
    public void nextBytes(byte[] bytes) {
        long bits = 0;
        for (int i = 0; i < bytes.length; i++) {
            bits = i % Long.BYTES == 0 ? nextLong() : bits >>> Byte.SIZE;
            bytes[i] = (byte) bits;
        }
    }

    @Override
    public double nextDouble() {
        return (nextLong() >>> (Long.SIZE - Double.PRECISION)) * 0x1p-53;
    }

    @Override
    public double nextDouble(double bound) {
        return nextDouble(0, bound);
    }

    @Override
    public double nextDouble(double origin, double bound) {
        double value = between(origin, bound);
        return value < bound ? value : Math.nextDown(bound);
    }

    @Override
    public float nextFloat() {
        return (nextLong() >>> (Long.SIZE - Float.PRECISION)) * 0x1p-24f;
    }

    @Override
    public float nextFloat(float bound) {
        return nextFloat(0, bound);
    }

    @Override
    public float nextFloat(float origin, float bound) {
        float value = (float) between(origin, bound);
        return value < bound ? value : Math.nextDown(bound);
    }

    /** Rounding may make the result equal to the bound. */
    private double between(double origin, double bound) {
        if (!(origin < bound && Double.isFinite(origin) && Double.isFinite(bound))) {
            throw badRange(origin, bound);
        }
        double width = bound - origin;
        return Double.isFinite(width) ? origin + nextDouble() * width : 2 * between(origin / 2, bound / 2);
    }

    /** Uses Marsaglia's polar method. Its second number is dropped, as keeping it would take eight more bytes. */
    @Override
    public double nextGaussian() {
        while (true) {
            double x = 2 * nextDouble() - 1;
            double y = 2 * nextDouble() - 1;
            double square = x * x + y * y;
            if (square > 0 && square < 1) {
                return x * StrictMath.sqrt(-2 * StrictMath.log(square) / square);
            }
        }
    }

    @Override
    public double nextGaussian(double mean, double stddev) {
        if (stddev < 0) {
            throw new IllegalArgumentException("The standard deviation is " + stddev + "; it must not be negative");
        }
        return mean + stddev * nextGaussian();
    }

    @Override
    public double nextExponential() {
        return -StrictMath.log1p(-nextDouble());
    }

    private static IllegalArgumentException badRange(Number origin, Number bound) {
        return new IllegalArgumentException("No random number can be drawn from " + origin + " up to " + bound
                + "; both must be finite, and the bound must be the greater");
    }

    /** Two generators are equal if they will give the same numbers. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SeededRandom random && random.state == state;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(state);
    }

    @Override
    public String toString() {
        return "SeededRandom[" + (state == NO_SEED ? "no seed" : Long.toString(state)) + "]";
    }

    /** The converter. What it returns is a stored format, and never changes. */
    @Internal
    public static final class Stored {

        private Stored() {}

        /**
         * {@return the state of a generator}
         *
         * @param random the generator
         */
        public static long toStored(SeededRandom random) {
            return random.state;
        }

        /**
         * {@return a generator with a state}
         *
         * @param state what was stored
         */
        public static SeededRandom fromStored(long state) {
            SeededRandom random = new SeededRandom();
            random.state = state;
            return random;
        }

        /**
         * Lets generated code use one object for instance after instance.
         *
         * @param from has the state
         * @param to gets it
         */
        public static void copy(SeededRandom from, SeededRandom to) {
            to.state = from.state;
        }
    }
}
