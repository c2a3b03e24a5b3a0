package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Allows pages in browsers to send a message or question to one instance on the server. Without this annotation a page
 * is refused. On an actor type it allows the messages of the type's traits that are annotated themselves; the type's
 * own messages do not need that. In a plain class, it goes on a public method.
 *
 * <p>A page decides what the components contain, within their types. An id in them is no proof of a right. Use
 * {@link Caller} to learn the name of the user.
 *
 * <p>A message without this annotation is not in the generated scripts, and calling it there says so. An actor type
 * without any such message is not exported at all.
 *
 * <p>A page may address an instance by its key, but cannot spawn one. The server looks up the id, and then applies the
 * rules for ids, including {@code BrowserAccess.maySend}. Later messages of the page wait for the lookup, so the order
 * holds across keys and ids. A message is refused if its key is not looked up within 10 seconds, or if 1 MB waits
 * already.
 *
 * <p>If the handler of a page's message throws, the state is rolled back and the message is skipped. Unlike a panic,
 * this pauses nothing. The log shows one such failure a second for each partition.
 */
@Documented
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.CLASS)
public @interface FromBrowser {

    /** {@return the authority that the page's user must have, such as {@code ROLE_ADMIN}; empty for none} */
    String authority() default "";

    /**
     * {@return whether an {@code Id} of a type that lives in pages may name an instance of the server, too} By default
     * it names an actor of the page that sends. Has no effect on an actor type.
     */
    boolean serverIds() default false;
}
