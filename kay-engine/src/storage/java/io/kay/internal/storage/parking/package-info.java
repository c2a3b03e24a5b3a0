/**
 * Parks messages in a built-in actor type, retries them, and shows them to all domains.
 *
 * <p>The turn that has read a failed message spawns an instance of {@code KayParked}. As a retry sends the message and
 * ends that instance in one step, each cut finds the message in one place. Three bits of the envelope count the
 * attempts. The time of the first failure names the message; while a retry is under way, only the heap remembers it. Of
 * all instances with one stack trace, one stores it, and hands it on when it ends.
 *
 * <p>The type has the last type number and the last message tag, and none of its messages leaves its domain. So a
 * cluster need not agree on it.
 */
@NullMarked
package io.kay.internal.storage.parking;

import org.jspecify.annotations.NullMarked;
