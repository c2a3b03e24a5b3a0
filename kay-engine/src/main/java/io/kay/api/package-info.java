/** Says which of kay's public names are not for applications. */
@NullMarked
package io.kay.api;

import org.jspecify.annotations.NullMarked;
