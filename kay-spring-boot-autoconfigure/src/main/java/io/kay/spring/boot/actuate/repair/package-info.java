/** What the endpoints {@code kay}, {@code kayevents} and {@code kaybookings} share to list and repair failures. */
@Internal
@NullMarked
package io.kay.spring.boot.actuate.repair;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
