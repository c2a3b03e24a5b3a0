package io.kay.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the {@code UUID}, {@code String} or {@code long} component by which an instance recognises a repeated message or
 * question. The handler runs once. A repeated question gets the first answer or refusal, and waits for it if that comes
 * later; a repeated message is dropped. A handler that panics leaves no record.
 *
 * <p>Each instance has one set of ids for all its messages. A known id with other content or in another class fails a
 * question with a {@code RequestConflictException}, and makes a message a dead letter. Content is compared by value, so 10.50 is 10.5.
 * An empty {@code String} is no id: such a message is handled each time. In JSON and over HTTP it is refused.
 */
@Documented
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface RequestId {

    /**
     * {@return how long the instance remembers a request after it first handled it, such as {@code "30m"}} Downtime
     * counts. The request outlasts the death of the instance, for its id and for its key.
     */
    String keep() default "24h";
}
