package io.kay.web;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Binds a parameter of a controller to the header {@code Idempotency-Key}, for a message with a
 * {@link io.kay.annotation.RequestId}. The parameter is a {@code UUID}, a {@code String} or a {@code long}. The header
 * may be quoted or bare. A malformed one is answered with status 400, and so is a missing one, unless the parameter is
 * an {@code Optional} or nullable.
 *
 * <p>A message that is the JSON body of the request needs no annotation: the header fills its request id.
 */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface IdempotencyKey {}
