/**
 * Actors that are plain classes. For each, the processor writes a class with accessors and records, whose handlers load fields into
 * an object of the user's class, call its method, and store the fields again. Three rules keep a call from seeing another instance:
 *
 * <ol>
 * <li>The class files decide which fields a handler gets. Any use of {@code this} that the scan cannot follow means all fields.
 * <li>No two handlers share an object, so a field that a handler does not get never holds a value of any instance.
 * <li>A handler that captures or hands out {@code this} gets a new object for each call, so what outlives the call shows only its own instance.
 * </ol>
 */
@NullMarked
package io.kay.internal.dispatch.plain;

import org.jspecify.annotations.NullMarked;
