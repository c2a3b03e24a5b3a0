/** Makes the commits of a running system. */
@Internal
@NullMarked
package io.kay.commit.run;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
