@NullMarked
package io.kay.internal.row.redact;

import org.jspecify.annotations.NullMarked;
