/** Runs the methods with {@code @Transactional("kay")} as kay's transactions. */
@Internal
@NullMarked
package io.kay.spring.boot.transaction;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
