/** What a system runs on, and the transactions and parts that it gives to kay's other modules. */
@NullMarked
package io.kay.internal.engine;

import org.jspecify.annotations.NullMarked;
