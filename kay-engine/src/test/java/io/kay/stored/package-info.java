/** Tests of directories that released commits wrote, and of those that later ones will write. */
@NullMarked
package io.kay.stored;

import org.jspecify.annotations.NullMarked;
