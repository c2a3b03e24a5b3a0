/**
 * The side of subscriptions at the instances: who subscribes to whom, and the emitted values until they are committed and
 * fetched. Nothing of it is stored.
 */
@NullMarked
package io.kay.internal.emit;

import org.jspecify.annotations.NullMarked;
