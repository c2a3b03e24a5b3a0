/** What an asker learns when something goes wrong. */
@NullMarked
package io.kay.outcomes;

import org.jspecify.annotations.NullMarked;
