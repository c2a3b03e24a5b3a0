package io.kay.internal.processor.source;

/** The three kinds of records that actors handle. */
public enum MessageKind {

    MESSAGE("message"), QUESTION("question"), SPAWNING("spawning");

    private final String word;

    MessageKind(String word) {
        this.word = word;
    }

    /** The name in errors. */
    public String word() {
        return word;
    }
}
