/** The checks of initializers and method bodies, which run once javac has given those their types. */
@NullMarked
package io.kay.internal.processor.check.code;

import org.jspecify.annotations.NullMarked;
