/** The text form of queries. */
@NullMarked
package io.kay.text;

import org.jspecify.annotations.NullMarked;
