/** What machines need to talk about their membership. Not for applications. */
@NullMarked
package io.kay.cluster.network;

import org.jspecify.annotations.NullMarked;
