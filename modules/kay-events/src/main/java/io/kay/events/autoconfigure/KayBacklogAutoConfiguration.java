package io.kay.events.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.context.annotation.Bean;

import io.kay.events.lane.Lanes;
import io.kay.events.lane.WaitingEvents;
import io.kay.events.runtime.EventsRuntime;
import io.kay.spring.boot.autoconfigure.ActorSystemBuilderCustomizer;

/** Checks the events that wait in a dry run. */
@AutoConfiguration(after = KayListenerAutoConfiguration.class)
@ConditionalOnBean(Lanes.class)
public final class KayBacklogAutoConfiguration {

    KayBacklogAutoConfiguration() {}

    @Bean
    ActorSystemBuilderCustomizer kayBacklogGuards(Lanes lanes, EventsRuntime runtime) {
        return builder -> builder.launcher().dryRunCheck(new WaitingEvents(lanes.names(), runtime.json()));
    }
}
