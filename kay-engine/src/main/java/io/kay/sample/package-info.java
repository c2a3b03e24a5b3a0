/** What senders and partitions count and time while somebody looks. */
@Internal
@NullMarked
package io.kay.sample;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
