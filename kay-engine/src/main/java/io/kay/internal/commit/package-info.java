/** The numbers of commits, and how the parts of a system write to a commit and read it back. */
@NullMarked
package io.kay.internal.commit;

import org.jspecify.annotations.NullMarked;
