/** The one-way messages that could not be handled, and wait for a retry. */
@NullMarked
package io.kay.parking;

import org.jspecify.annotations.NullMarked;
