/** Turns a query into passes that together see one state, alone or within a transaction. */
@NullMarked
package io.kay.internal.query;

import org.jspecify.annotations.NullMarked;
