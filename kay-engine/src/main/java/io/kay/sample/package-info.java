/** What senders and partitions count and time while somebody looks. */
@NullMarked
package io.kay.sample;

import org.jspecify.annotations.NullMarked;
