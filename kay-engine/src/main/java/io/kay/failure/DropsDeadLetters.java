package io.kay.failure;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lets kay drop the messages to this actor type that find no instance, and the sent births whose key is taken. It suits a
 * type whose instances come and go, and whose messages may be lost, such as a session that gets notifications.
 *
 * <p>Such a {@link io.kay.DeadLetter} is still counted and shown to the listeners. But it is neither parked nor logged as a
 * warning, and it fails no step.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface DropsDeadLetters {}
