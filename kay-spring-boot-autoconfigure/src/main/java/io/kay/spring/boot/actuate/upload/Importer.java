package io.kay.spring.boot.actuate.upload;

import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

import io.kay.Id;
import io.kay.query.Query;

/** Imports the files that are posted to the endpoint, which decides who may post and how much. Any thread. */
public interface Importer {

    /** The prefix of the properties behind {@link Settings}. */
    String PROPERTIES = "management.endpoint.kay.import";
    String CORRECTION_PROPERTIES = "management.endpoint.kay.corrections";

    /** What becomes of the rows of a file. */
    enum Kind {
        IMPORT("import", "import", PROPERTIES, "some rows may be born", "spawns"),
        CORRECTION("correction", "correct", CORRECTION_PROPERTIES, "some instances may be corrected", "changes");

        /** Its plural is the route that lists what is possible. */
        public final String noun;
        /** Also the last segment of the route that does it. */
        public final String verb;
        public final String properties;
        /** What the client is told of an unexpected exception. */
        public final String failure;

        Kind(String noun, String verb, String properties, String doubt, String effect) {
            this.noun = noun;
            this.verb = verb;
            this.properties = properties;
            this.failure = "The " + noun + " has failed, and " + doubt
                    + "; see the log of the application. Repeating it " + effect + " nobody twice";
        }
    }

    /**
     * A request without its body.
     *
     * @param user empty for an anonymous one
     * @param instance the id or the address of the key that it names
     * @param search the instances that meet its condition
     * @param mask gives what the user may see of the text of an exception
     * @param remembered tells which instances have had a request
     * @param incarnation gives a text that is the same on all pods, and changes when ids may have passed to other
     *     instances
     */
    record Request(String type, Map<String, List<String>> parameters, String user, Optional<Object> instance,
            Optional<Query<?>> search, UnaryOperator<String> mask, Remembered remembered,
            Supplier<String> incarnation) {}

    /** Looks into the request ids that instances remember. */
    interface Remembered {

        /**
         * Returns for each instance whether it has had a request. Those on a machine that cannot tell are left out.
         * Throws a {@code KayEndpointException} if a domain does not answer.
         */
        Map<Id<?>, Boolean> by(List<Id<?>> instances, String requestId);
    }

    /**
     * {@return the latest runs, which become JSON} Only corrections keep any.
     *
     * @param mask takes a key and a value, and gives what the user may see of the value
     */
    default List<?> past(BinaryOperator<String> mask) {
        return List.of();
    }

    Kind kind();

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
        String subject();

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
    List<?> offers();

    /** {@return the names of the parameters of an import} */
    List<String> parameters();

    /**
     * {@return an import with its options}
     *
     * @param request what the operator asks for
     * @throws IllegalArgumentException if a parameter is wrong
     */
    Job prepare(Request request);
}
