/** The identity of a domain in a cluster, and the view of a link to another one. */
@NullMarked
package io.kay.link;

import org.jspecify.annotations.NullMarked;
