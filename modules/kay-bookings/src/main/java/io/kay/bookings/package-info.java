/**
 * Bookings, which change several instances: all or none.
 *
 * <h2>Adding and removing the module</h2>
 *
 * <p>Bookings are instances of the built-in actor type {@code KayBooking}. Without Spring, call
 * {@code Bookings.addTo(builder)} and then {@code Bookings.of(system)}. {@code @KayTest} has the bean.
 *
 * <p>Roll out the first {@code Holdable} to all pods before you use it. After you remove the last one, start once with
 * {@code kay.snapshot.discard-types=KayBooking}.
 */
@NullMarked
package io.kay.bookings;

import org.jspecify.annotations.NullMarked;
