@NullMarked
package io.kay.internal.guard;

import org.jspecify.annotations.NullMarked;
