package io.kay.internal.message;

/**
 * Decides which ids a page may put into what it sends. Generated code asks for each id. The id of nobody is allowed
 * everywhere, and an address of all instances nowhere.
 *
 * <p>{@code id} is the address as bits, {@code type} the actor type or trait that the component declares, and
 * {@code component} what an error calls it. Every method throws {@link MalformedMessageException} to refuse the id.
 */
public interface BrowserIds {

    /** Checks an id that must name an actor of the page that sends. The type lives in pages. */
    void ofPage(long id, Class<?> type, String component);

    /** Checks an id that must name an instance on the server. The type does not live in pages. */
    void ofServer(long id, Class<?> type, String component);

    /** Checks an id that may name either. The type lives in pages. */
    void ofPageOrServer(long id, Class<?> type, String component);
}
