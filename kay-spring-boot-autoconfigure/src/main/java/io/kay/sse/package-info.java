/**
 * Sends what actors emit to clients as server-sent events, on Spring MVC and WebFlux.
 *
 * <p>{@link io.kay.sse.EventStreams} says what is done for kay's own streams. These three rules hold for each
 * {@code Flux} that a controller streams, as nothing shows beforehand whether kay feeds it:
 *
 * <ul>
 *   <li>Spring MVC writes it on virtual threads, with the application's {@code TaskDecorator} beans, instead of on its
 *       executor for asynchronous requests. So a client that does not read holds up nobody else.
 *   <li>On Spring MVC, a {@code HEAD} request does not subscribe to it. WebFlux does the same for events and
 *       JSON Lines.
 *   <li>Server-sent events get the header {@code X-Accel-Buffering: no}, unless the application has set that header.
 * </ul>
 *
 * <p>Excluding {@code KayStreamsAutoConfiguration} turns these off, and also the status 204 after a death.
 */
@NullMarked
package io.kay.sse;

import org.jspecify.annotations.NullMarked;
