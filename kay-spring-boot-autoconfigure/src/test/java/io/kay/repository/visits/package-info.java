/** An application whose queries are easily misread. */
@NullMarked
package io.kay.repository.visits;

import org.jspecify.annotations.NullMarked;
