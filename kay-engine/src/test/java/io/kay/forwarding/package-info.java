/** Messages from outside take effect once, although domains forward them by key, crash and replay. */
@NullMarked
package io.kay.forwarding;

import org.jspecify.annotations.NullMarked;
