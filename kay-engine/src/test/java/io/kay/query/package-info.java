/** Tests of what queries see. Random ones in all three forms are among the tests of the repositories. */
@NullMarked
package io.kay.query;

import org.jspecify.annotations.NullMarked;
