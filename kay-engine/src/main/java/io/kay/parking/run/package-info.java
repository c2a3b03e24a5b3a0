/** Parks messages in a built-in actor type, retries them, and shows them to all domains. */
@Internal
@NullMarked
package io.kay.parking.run;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
