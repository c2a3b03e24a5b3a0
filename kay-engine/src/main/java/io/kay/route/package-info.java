/** How the context of a trace follows messages, and the exception for two actor types of one name. */
@NullMarked
package io.kay.route;

import org.jspecify.annotations.NullMarked;
