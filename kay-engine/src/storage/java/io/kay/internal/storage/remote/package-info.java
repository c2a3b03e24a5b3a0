/** The pace of writes to a store, and the copies that a store keeps of a state. */
@NullMarked
package io.kay.internal.storage.remote;

import org.jspecify.annotations.NullMarked;
