/** What becomes of a call whose handler throws or refuses, and what its asker learns. */
@NullMarked
package io.kay.failure;

import org.jspecify.annotations.NullMarked;
