package io.kay.chaos;

/**
 * Something that the outside has learnt, and that must stay true.
 *
 * @param order number of an order; each takes effect at most once
 * @param digest that of a wallet's history at some time
 */
record Fact(Output output, Claim claim, long order, long digest) {

    enum Claim {
        /** The order takes effect. */
        DONE,
        /** It never does. */
        NOT_DONE,
        /** A wallet had the digest. */
        SEEN,
        /** The order is done, a wallet had the digest, and each repetition gets the same. */
        ANSWERED
    }

    static Fact done(Output output, long order) {
        return new Fact(output, Claim.DONE, order, 0);
    }

    static Fact notDone(Output output, long order) {
        return new Fact(output, Claim.NOT_DONE, order, 0);
    }

    static Fact seen(Output output, long digest) {
        return new Fact(output, Claim.SEEN, 0, digest);
    }

    static Fact answered(Output output, long order, long digest) {
        return new Fact(output, Claim.ANSWERED, order, digest);
    }

    static Fact parse(String line) {
        String[] words = line.split(" ", -1);
        return new Fact(Output.valueOf(words[0]), Claim.valueOf(words[1]), Long.parseLong(words[2]),
                Long.parseLong(words[3]));
    }

    @Override
    public String toString() {
        return output + " " + claim + " " + order + " " + digest;
    }
}
