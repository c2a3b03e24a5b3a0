/** Answer handles and request ids, as users see them. */
@NullMarked
package io.kay.requests;

import org.jspecify.annotations.NullMarked;
