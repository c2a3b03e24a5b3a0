/** Runs online migrations: one transaction for each stored instance, once all domains have the method. */
@NullMarked
package io.kay.internal.transaction.migration;

import org.jspecify.annotations.NullMarked;
