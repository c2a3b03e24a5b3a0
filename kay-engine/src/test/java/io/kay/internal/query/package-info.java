/** Tests of what queries take of heap and time. */
@NullMarked
package io.kay.internal.query;

import org.jspecify.annotations.NullMarked;
