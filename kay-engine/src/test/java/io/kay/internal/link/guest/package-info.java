/** Tests of guests without sockets. */
@NullMarked
package io.kay.internal.link.guest;

import org.jspecify.annotations.NullMarked;
