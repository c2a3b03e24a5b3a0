package io.kay.spring.boot.autoconfigure;

import io.kay.api.Internal;

/**
 * A customizer of kay's modules that must see all actor types, and so is called after all others. An order cannot say
 * that, as Spring gives the last place to every bean that has none.
 */
@Internal
@FunctionalInterface
public interface LateCustomizer extends ActorSystemBuilderCustomizer {}
