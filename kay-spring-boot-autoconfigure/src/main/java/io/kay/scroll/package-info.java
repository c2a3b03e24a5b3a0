/** Takes the windows of repositories to a client, and their positions back. Needs {@code spring-data-commons}. */
@NullMarked
package io.kay.scroll;

import org.jspecify.annotations.NullMarked;
