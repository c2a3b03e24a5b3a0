package io.kay.imports.correction;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets an operator call this handler from the inspector or the endpoint, if {@code management.endpoint.kay.corrections.enabled} is true.
 *
 * <p>It is a public method of a plain class, or the handler of a question. It needs a {@code String} with
 * {@link io.kay.annotation.RequestId}, which gets the name of the correction. A correction creates no instance.
 *
 * <h2>The answer of the endpoint</h2>
 *
 * <ul>
 * <li>The {@code preview} leaves out the {@code known} instances, which have already had a correction of this name. It
 *     masks only hidden values, and sums no lists.
 * <li>Its {@code seen} stands for the recipients. A run that passes it on calls nobody, and gets status 409, if it
 *     finds others. Ids, as of a search, also count as others after the application has restarted or a domain has
 *     crashed, because they may then name other instances.
 * <li>{@code done} is {@code applied} plus {@code repeated}, plus the calls on pods that cannot tell these two apart,
 *     because they lack the endpoint. Two simultaneous runs of one name may both count a call as applied.
 * <li>{@code failed} is {@code refused} plus those that have thrown or died.
 * <li>Each run is an instance of {@code KayCorrection} for a year, and stays {@code UNFINISHED} if its process ends. If
 *     it cannot be stored, the correction goes on, and says {@code unlisted}.
 * </ul>
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
public @interface Correction {}
