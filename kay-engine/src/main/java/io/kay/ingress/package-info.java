/** What external threads ask, and what other domains send. */
@NullMarked
package io.kay.ingress;

import org.jspecify.annotations.NullMarked;
