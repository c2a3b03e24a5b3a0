/** Tests of waiting, and of the phases of a system. */
@NullMarked
package io.kay.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
