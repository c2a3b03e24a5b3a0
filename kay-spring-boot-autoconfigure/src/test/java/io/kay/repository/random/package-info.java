/** Random queries in all three forms, against a plain model. */
@NullMarked
package io.kay.repository.random;

import org.jspecify.annotations.NullMarked;
