/**
 * Brings a plan to its domains, also on machines that run another version of the actor type.
 *
 * <p>A domain that lacks heap for the plan of another answers "busy" instead of waiting, so two machines never wait for
 * each other.
 */
@NullMarked
package io.kay.internal.query.remote;

import org.jspecify.annotations.NullMarked;
