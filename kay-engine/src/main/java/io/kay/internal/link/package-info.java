/** What the runtime knows of other domains: their identities, calls to them, and the messages of their builds. */
@NullMarked
package io.kay.internal.link;

import org.jspecify.annotations.NullMarked;
