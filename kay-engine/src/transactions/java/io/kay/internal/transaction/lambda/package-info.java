/** Runs lambdas and transactional methods as transactions, on the threads of their callers, with their sends and request ids. */
@NullMarked
package io.kay.internal.transaction.lambda;

import org.jspecify.annotations.NullMarked;
