/** Tests of alarms and idle expiry. */
@NullMarked
package io.kay.alarms;

import org.jspecify.annotations.NullMarked;
