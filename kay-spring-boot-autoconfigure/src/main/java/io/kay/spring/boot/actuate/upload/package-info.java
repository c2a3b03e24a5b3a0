/** How kay-import plugs into the endpoint, which does not depend on it. */
@Internal
@NullMarked
package io.kay.spring.boot.actuate.upload;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
