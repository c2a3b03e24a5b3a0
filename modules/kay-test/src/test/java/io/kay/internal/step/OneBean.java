package io.kay.internal.step;

import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.internal.dispatch.ActorTypeDefinitions;

/** Gives actor types the only argument of their constructors. */
record OneBean(Object bean) implements Dependencies {

    @Override
    public <T> T get(int index, Class<T> parameter) {
        return parameter.cast(bean);
    }

    ActorSystemBuilder addTo(ActorSystemBuilder builder, Class<?>... types) {
        for (Class<?> type : types) {
            builder.actorType(ActorTypeDefinitions.of(type), this);
        }
        return builder;
    }
}
