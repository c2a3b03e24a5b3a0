package io.kay.reference;

import java.util.List;

/**
 * A route as a comment in the code describes it.
 *
 * @param path below {@code /actuator}, or with a leading slash below the application's root
 * @param owner the name of the class, method or constant that has the comment
 * @param description as Markdown
 */
record Route(String method, String path, String owner, String description) {

    /** The id of its endpoint; empty outside actuator. */
    String endpoint() {
        return segments().getFirst();
    }

    /** The segments of the path below its endpoint. */
    List<String> below() {
        return segments().subList(1, segments().size());
    }

    private List<String> segments() {
        return List.of(path.split("/", -1));
    }
}
