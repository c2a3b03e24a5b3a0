/** The numbers of commits, and how the parts of a system write to a commit and read it back. */
@Internal
@NullMarked
package io.kay.commit;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
