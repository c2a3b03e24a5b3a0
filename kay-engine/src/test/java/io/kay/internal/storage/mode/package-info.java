/** Tests of the modes of durability. */
@NullMarked
package io.kay.internal.storage.mode;

import org.jspecify.annotations.NullMarked;
