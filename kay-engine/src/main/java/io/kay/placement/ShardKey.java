package io.kay.placement;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the component of a key that decides in which domain an instance lives. Instances of any types whose shard keys are
 * equal lie in one domain, so their messages to each other wait for no commit.
 *
 * <pre>{@code
 * record Code(@ShardKey int warehouse, int item) {}
 * }</pre>
 *
 * <p>A key that is no record is its own shard key, so the instance with the key {@code 7} lies with all stock of warehouse
 * 7. An {@code int} equals a {@code long}, and an enum constant the text of its name.
 *
 * <p>Once a cluster has stored a type, its shard key cannot be added, moved or removed. One process ignores it. No
 * instance moves when domains join, so later instances with the same shard key may lie in another domain.
 */
@Documented
@Target(ElementType.RECORD_COMPONENT)
@Retention(RetentionPolicy.RUNTIME)
public @interface ShardKey {}
