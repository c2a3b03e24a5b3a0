/** Tests of what queries take of heap and time. */
@NullMarked
package io.kay.scan;

import org.jspecify.annotations.NullMarked;
