/** Tests of partitions and their turns. */
@NullMarked
package io.kay.internal.turn;

import org.jspecify.annotations.NullMarked;
