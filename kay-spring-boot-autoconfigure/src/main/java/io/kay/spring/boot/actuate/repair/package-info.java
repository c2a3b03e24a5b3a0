/** What the endpoints of all modules share to list and repair failures, and to guard changes. */
@Internal
@NullMarked
package io.kay.spring.boot.actuate.repair;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
