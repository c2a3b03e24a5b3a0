/** Spring Data's derived queries over the instances of an actor type. Needs {@code spring-data-commons}. */
@NullMarked
package io.kay.repository;

import org.jspecify.annotations.NullMarked;
