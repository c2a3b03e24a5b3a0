/** What a system runs on, and the transactions that it gives to kay's other modules. */
@NullMarked
package io.kay.internal.engine;

import org.jspecify.annotations.NullMarked;
