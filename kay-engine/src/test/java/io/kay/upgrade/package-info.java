/** Messages that one version of a program has stored, and another one reads. */
@NullMarked
package io.kay.upgrade;

import org.jspecify.annotations.NullMarked;
