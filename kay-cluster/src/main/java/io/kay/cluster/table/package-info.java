/** Internal: what the table records about the stored state of domains. */
@NullMarked
package io.kay.cluster.table;

import org.jspecify.annotations.NullMarked;
