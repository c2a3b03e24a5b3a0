/** Tests of addresses. */
@NullMarked
package io.kay.internal.route;

import org.jspecify.annotations.NullMarked;
