package io.kay.cluster;

/**
 * What the table knows of a domain beyond {@link ClusterDomain}.
 *
 * @param origin the machine for which it was created, empty if that is not known
 * @param mark what its directory must have at least
 * @param obstacle why it does not run, as a machine has reported; empty if none has
 */
record DomainFacts(String origin, Knowledge knowledge, StateMark mark, String obstacle, Transfer transfer) {

    static final DomainFacts UNRECORDED = of("", Knowledge.UNRECORDED);

    /** What the mark is worth. */
    enum Knowledge {
        /** No handler has run, so there is nothing to lose. */
        NEW,
        /** The domain ran under a table of format 2, which has no marks. It is taken to have state. */
        UNRECORDED,
        /** The mark comes from directories, and the domain has not run since. Another directory may know better. */
        REBUILT,
        /** Its owner has reported the mark, or an operator has accepted it. */
        RECORDED
    }

    /**
     * The way of a domain to another machine.
     *
     * @param settles whether the present target becomes its home
     * @param ready whether the present target sees the owner's directory
     * @param failedOn the last target that could not take it, or empty
     * @param failure why not
     */
    record Transfer(boolean settles, boolean ready, String failedOn, String failure) {

        static final Transfer NONE = new Transfer(false, false, "", "");

        Transfer withoutTarget() {
            return new Transfer(false, false, failedOn, failure);
        }
    }

    static DomainFacts of(String origin, Knowledge knowledge) {
        return new DomainFacts(origin, knowledge, StateMark.NONE, "", Transfer.NONE);
    }

    DomainFacts with(Knowledge known, StateMark reached) {
        return new DomainFacts(origin, known, reached, obstacle, transfer);
    }

    DomainFacts with(Transfer next) {
        return new DomainFacts(origin, knowledge, mark, obstacle, next);
    }

    DomainFacts blocked(String reason) {
        return new DomainFacts(origin, knowledge, mark, reason, transfer);
    }
}
