/** Puts the parts of transactions together, and connects them with the turns of each partition. */
@NullMarked
package io.kay.internal.transaction.run;

import org.jspecify.annotations.NullMarked;
