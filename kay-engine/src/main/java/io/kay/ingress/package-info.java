/** What external threads ask, and what other domains send. */
@Internal
@NullMarked
package io.kay.ingress;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
