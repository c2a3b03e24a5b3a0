/** What gives actors their dependencies without Spring, and the exceptions for missing or stale generated code. */
@NullMarked
package io.kay.dispatch;

import org.jspecify.annotations.NullMarked;
