/** Runs the methods with {@code @Transactional("kay")} as kay's transactions, and warns where Spring's only seem to be. */
@Internal
@NullMarked
package io.kay.spring.boot.transaction;

import org.jspecify.annotations.NullMarked;

import io.kay.api.Internal;
