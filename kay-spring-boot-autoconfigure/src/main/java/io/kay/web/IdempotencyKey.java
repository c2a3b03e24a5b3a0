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
 *
 * <p>The JSON may then leave that component out, also in the body of a functional endpoint. Messages within a list or
 * another record bring their own ids.
 *
 * <p>A key has 1 to 255 printable ASCII characters. The status is 400 if the request id is missing, empty or blank, or
 * if the header is given twice or differs from the id in the body. It is 422 if the instance knows the key from a
 * request with other content, which only a question can report.
 */
@Documented
@Target(ElementType.PARAMETER)
@Retention(RetentionPolicy.RUNTIME)
public @interface IdempotencyKey {}
