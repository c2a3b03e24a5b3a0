/** The checks that run while code is generated. They see declarations, and bodies only by their names. */
@NullMarked
package io.kay.internal.processor.check.declaration;

import org.jspecify.annotations.NullMarked;
