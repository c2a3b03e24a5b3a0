/** Writes what pages in browsers need: their scripts, their main class, and the codecs of their messages. */
@NullMarked
package io.kay.internal.processor.write.page;

import org.jspecify.annotations.NullMarked;
