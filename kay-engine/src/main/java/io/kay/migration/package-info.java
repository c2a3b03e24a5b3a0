/** Code that brings stored instances up to date; see {@link io.kay.migration.Migration}. */
@NullMarked
package io.kay.migration;

import org.jspecify.annotations.NullMarked;
