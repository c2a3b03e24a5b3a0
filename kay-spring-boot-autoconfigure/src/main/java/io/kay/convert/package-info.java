/** Keys as text, for requests and JSON alike. */
@NullMarked
package io.kay.convert;

import org.jspecify.annotations.NullMarked;
