package io.kay.internal.storage.image;

/** The way out for a system that has found the files of another domain. */
public final class DomainAdvice {

    private DomainAdvice() {}

    public static String toOpen(int stored) {
        return "Ids contain the number of their domain: set kay.domain=" + stored + ", or domain(" + stored
                + ") of the builder";
    }
}
