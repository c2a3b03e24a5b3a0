package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an actor type or a trait whose instances live in pages of browsers. Only messages of such types and traits leave
 * the server, apart from answers to a page's questions.
 *
 * <p>In JavaScript a handler is named after its message, so two messages of a trait need different names. The handler
 * of a question returns the answer, or a {@code Promise} of it.
 *
 * <h2>Actors written in Java</h2>
 *
 * <p>In a page, state, messages, traits, timers, alarms, idle expiry and questions work as on a server. These things
 * differ:
 *
 * <ul>
 * <li>{@code world.all} and {@code world.here} address the page's own actors, including those in JavaScript.
 * <li>If a handler throws, its state is rolled back and the message is skipped, but nothing is paused. The console
 *     shows the error. An alarm whose handler throws is skipped too.
 * <li>{@code world.now()} and alarms follow the browser's clock, in milliseconds, and are late in hidden tabs. Named
 *     timers belong to the page. Like its other timers, they ignore changes of the clock.
 * <li>A page may send request ids, and ask what the server answers later. Its own handlers take neither a
 *     {@link RequestId} nor an {@link io.kay.Answer}, and no answer handle travels between page and server: that does
 *     not compile.
 * <li>Calls by key throw an {@link UnsupportedOperationException}. In an actor type the compiler refuses them.
 *     {@code offload}, {@code collect} and {@code publish} throw that exception too.
 * <li>{@code UUID.randomUUID()} is not available. Use {@code world.newUuid()}.
 * <li>Constructors of actor types get what {@code PageStart.provide} adds.
 * <li>What the page sends must be declared in the module of the page, either in the package of its main class or as
 *     {@code public}. With several modules, write the main class yourself, after the one that the annotation processor
 *     generates.
 * <li>At most 65,535 instances of one type live at a time.
 * </ul>
 *
 * <p>Such actors run in JUnit without a browser: {@code new BrowserWorld(program, "", PageAddress.alone(), port)} is
 * the world of a page.
 *
 * <h2>Timeouts in a page</h2>
 *
 * <p>A wait that times out gives a {@code KayError} that names the URL.
 *
 * <ul>
 * <li>The option {@code timeout}, ten seconds by default, limits the wait for a ticket and for the server's hello.
 *     {@code Kay.connect} then fails, and {@code keepConnected} tries again after random pauses that double.
 * <li>If the argument of {@code loadActors} takes longer than {@code timeout}, the connection ends. If new scripts take
 *     that long to load, the page stays outdated.
 * <li>{@code loadActors} waits 60 seconds for its module.
 * <li>A question may still be handled after its {@code ask} has timed out.
 * <li>After a silence of twice {@code kay.browser.ping}, the page warns on the console and reconnects.
 * </ul>
 *
 * <h2>Limits of pages</h2>
 *
 * <table class="striped">
 * <caption>Limits of pages</caption>
 * <tr><th>what</th> <th>limit</th> <th>beyond it</th></tr>
 * <tr><td>pages on one server</td> <td>{@code kay.browser.pages}, at most 8,000</td> <td>a new page is closed with code
 *     4013</td></tr>
 * <tr><td>a message from a page</td> <td>64 KiB, or a lower {@code kay.max-message-size}</td> <td>sending throws, or
 *     the server refuses it</td></tr>
 * <tr><td>unanswered questions to a page</td> <td>256</td> <td>a {@code NoSuchInstanceException}</td></tr>
 * <tr><td>actor types and traits in a page</td> <td>1,024</td> <td>the page is closed with code 4003</td></tr>
 * <tr><td>instances of one Java type in a page</td> <td>65,535</td> <td>{@code spawn} throws</td></tr>
 * <tr><td>JavaScript actors in a page's life</td> <td>about 16.7 million</td> <td>a {@code RangeError}; connect
 *     again</td></tr>
 * <tr><td>later pages until a page's ids are reused</td> <td>about 500 million; in a cluster, 8 million for each
 *     machine</td> <td>an old id may address a new page</td></tr>
 * </table>
 */
@Documented
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface InBrowser {

    /**
     * {@return the authority that a page's user must have, such as {@code ROLE_ADMIN}; empty for none} Other pages have
     * no such instances and get no messages to all of them.
     */
    String authority() default "";
}
