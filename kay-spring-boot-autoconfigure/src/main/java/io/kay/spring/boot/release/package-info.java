/** Which build of kay is running, for the log and the endpoint. */
@Internal
@NullMarked
package io.kay.spring.boot.release;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
