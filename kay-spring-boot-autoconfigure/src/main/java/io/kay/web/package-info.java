/**
 * Web support: ids as text in requests, and exceptions of kay as problem details.
 *
 * <h2>Problem details</h2>
 *
 * <p>An exception of kay that the application does not handle is answered with a problem detail (RFC 9457), in MVC and
 * WebFlux, for controllers and functional endpoints. The exception may be thrown, come from a future or a {@code Mono},
 * or be wrapped in a {@code CompletionException} or an {@code ExecutionException}. The application's exception handlers
 * and resolvers come first, and an exception of the application keeps its status, whatever its cause.
 *
 * <p>The client sees no values of messages. It sees the text of an exception only for an {@code InvalidIdException}, an
 * {@code InvalidMessageException}, an {@code InvalidPositionException}, a {@code LimitExceededException} and a
 * {@code RefusedException}. Of an {@code InvalidQueryException} it sees the field, or for a query that was a text the
 * whole message, which may list all fields.
 *
 * <p>An application that sets {@code kay.problem-details.enabled=false} must handle {@code KayException} itself.
 * Otherwise Spring MVC takes a broken connection to the database for a client that has gone, and answers with an empty
 * 200.
 *
 * <p>Spring Boot answers Spring's own exceptions without a reason, unless {@code spring.mvc.problemdetails.enabled} or
 * {@code spring.webflux.problemdetails.enabled} is true.
 *
 * <h2>The size of a body</h2>
 *
 * <p>In MVC, a body whose type contains a message, an {@code Id} or a {@code KeyAddress} may take 1/32 of the maximum
 * heap, which is 8 MB with {@code -Xmx256m}. Other bodies may take a quarter, which many small values can still expand
 * beyond the heap. {@code kay.max-body-size} replaces both limits. It counts for each request, and not for an
 * {@code InputStream}, an {@code InputStreamResource} or a {@code MultipartFile}. A body is checked by its
 * {@code Content-Length}, or while it is read. WebFlux has {@code spring.http.codecs.max-in-memory-size} instead.
 *
 * <h2>Virtual threads</h2>
 *
 * <p>With {@code spring.threads.virtual.enabled=true}, MVC waits up to 100 ms for a future of kay that a controller
 * returns, or for one derived from it. That saves the second dispatch, so interceptors for asynchronous requests are
 * not called. A future that takes longer or fails goes Spring's asynchronous way, with its timeout and error handling.
 * Exclude {@code KayFutureJoinAutoConfiguration} to send all futures that way.
 *
 * <h2>Spring Security</h2>
 *
 * <p>MVC writes the result of a future or a {@code Mono}, and ends a stream, in a second dispatch, which Spring
 * Security authorizes again. A user whom a filter has signed in for one request is kept for that dispatch, in all
 * controllers. That needs a {@code RequestAttributeSecurityContextRepository}, which a filter chain has unless you
 * replace its repository. Exclude {@code KayAsyncUserAutoConfiguration} to turn it off.
 *
 * <h2>Exceptions and their statuses</h2>
 *
 * <table class="striped">
 * <caption>The status of each exception</caption>
 * <tr><th>exception</th> <th>status</th></tr>
 * <tr><td>{@code InvalidIdException}, {@code InvalidMessageException}, {@code InvalidPositionException},
 *     {@code InvalidQueryException}, {@code LimitExceededException}</td> <td>400</td></tr>
 * <tr><td>{@code NoSuchInstanceException}</td> <td>404</td></tr>
 * <tr><td>{@code KeyTakenException}</td> <td>409</td></tr>
 * <tr><td>{@code MessageTooLargeException}, or a body above {@code kay.max-body-size}</td> <td>413</td></tr>
 * <tr><td>{@code RefusedException}, {@code RequestConflictException}</td> <td>422, or that of its record</td></tr>
 * <tr><td>{@code InboxFullException}</td> <td>429 with {@code Retry-After}; 503 if a part was accepted, or a
 *     transaction cannot reach or lock an instance</td></tr>
 * <tr><td>the failure of a transaction that makes too many calls</td> <td>422</td></tr>
 * <tr><td>any other {@code HandlerFailedException}</td> <td>500</td></tr>
 * <tr><td>{@code AskTimeoutException}</td> <td>504</td></tr>
 * <tr><td>any other {@code KayException}, and the refusal of a read-only start</td> <td>503</td></tr>
 * </table>
 *
 * <p>A text, key or decimal beyond its limit gets 400, or 422 if a handler in another domain notices it. With a status
 * 4xx, {@code mayTakeEffect} is false, unless a call to many instances was done in part, or a browser was asked.
 */
@NullMarked
package io.kay.web;

import org.jspecify.annotations.NullMarked;
