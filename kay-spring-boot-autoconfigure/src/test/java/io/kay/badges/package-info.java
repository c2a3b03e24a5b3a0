/** An application whose state has bounds, and which checks nothing itself. */
@NullMarked
package io.kay.badges;

import org.jspecify.annotations.NullMarked;
