/**
 * Lets pages of browsers take part as guests: each is a domain of its own, which stays where it is connected and keeps no
 * state on the server. Knows no sockets and no users.
 *
 * <p>The numbers of guests lie above those of servers, and are used again. Each use has an incarnation, which lies in
 * the upper bits of slot and version of the page's ids. So an old id reaches no new page, not even after a restart. An
 * answer names a page by its number, and by its incarnation instead of a lane.
 *
 * <p>What a page sends always goes through the same outbox for external threads, and its envelope says that a guest has
 * sent it. If the handler throws, its state is rolled back, and nothing is paused. Only what {@code @InBrowser} marks
 * leaves the system.
 *
 * <p>In a cluster, a message to a page goes to the domain that the page is connected to, and a broadcast to pages goes
 * to all domains. The numbers of live domains differ modulo 64, so no two give out the same incarnation.
 */
@NullMarked
package io.kay.internal.link.guest;

import org.jspecify.annotations.NullMarked;
