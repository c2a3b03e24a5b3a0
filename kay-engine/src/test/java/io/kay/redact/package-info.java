@NullMarked
package io.kay.redact;

import org.jspecify.annotations.NullMarked;
