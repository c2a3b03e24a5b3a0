package io.kay.spring.boot.actuate.upload;

import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

/** Imports the files that are posted to the endpoint, which decides who may post and how much. Any thread. */
public interface Importer {

    /** The prefix of the properties behind {@link Settings}. */
    String PROPERTIES = "management.endpoint.kay.import";

    /**
     * What the properties allow.
     *
     * @param enabled whether files may be posted
     * @param maxBytes the largest one
     * @param sizeProperty the property that sets that limit
     * @param concurrency the most imports at a time
     */
    record Settings(boolean enabled, long maxBytes, String sizeProperty, int concurrency) {}

    /**
     * How an import has ended.
     *
     * @param status that of HTTP
     * @param detail one sentence, for the caller
     * @param logged the same for the log, without any text of the file
     * @param result becomes JSON; null if the import was refused or has stopped
     */
    record Ending(int status, String detail, String logged, @Nullable Object result) {}

    /** An import that only lacks its file. */
    interface Job {

        /** {@return the name of the birth} */
        String birth();

        /** {@return whether it changes nothing} */
        boolean isDryRun();

        /**
         * Reads the whole file, and only then checks and imports it.
         *
         * @param file is not closed
         * @param size its bytes, or -1 if unknown
         * @param progress gets what becomes JSON, after the file is read; if it throws, the import stops
         * @return how it has ended
         */
        Ending run(InputStream file, long size, Consumer<Object> progress);
    }

    /** {@return what the properties allow} */
    Settings settings();

    /** {@return the births with their columns, which become JSON} */
    List<?> births();

    /** {@return the names of the parameters of an import} */
    List<String> parameters();

    /**
     * {@return an import with its options}
     *
     * @param type the name of an actor type of the system
     * @param parameters those of the request
     * @throws IllegalArgumentException if one is wrong
     */
    Job prepare(String type, Map<String, List<String>> parameters);
}
