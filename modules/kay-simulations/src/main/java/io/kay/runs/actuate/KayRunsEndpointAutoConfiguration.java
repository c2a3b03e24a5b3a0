package io.kay.runs.actuate;

import java.util.List;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.Sanitizer;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;

import io.kay.ActorSystem;
import io.kay.runs.Runs;
import io.kay.spring.boot.actuate.repair.ParameterCheck;
import io.kay.spring.boot.actuate.repair.WriteRoles;
import io.kay.spring.boot.autoconfigure.actuate.endpoint.KayEndpointProperties;

/** Provides the endpoint {@code kayruns} if it is exposed. The inspector knows this module by the name of this class. */
@AutoConfiguration
@ConditionalOnClass(ConditionalOnAvailableEndpoint.class)
@EnableConfigurationProperties({KayEndpointProperties.class, WriteRoles.class})
public final class KayRunsEndpointAutoConfiguration {

    KayRunsEndpointAutoConfiguration() {}

    @Bean
    @ConditionalOnAvailableEndpoint
    KayRunsEndpoint kayRunsEndpoint(ObjectProvider<ActorSystem> system, KayEndpointProperties properties,
            ObjectProvider<SanitizingFunction> functions, ApplicationEventPublisher audit,
            ObjectProvider<EndpointAccessResolver> access, WriteRoles writeRoles) {
        boolean unrestricted = access.stream()
                .anyMatch(resolver -> resolver.accessFor(EndpointId.of(KayRunsEndpoint.ID),
                        Access.READ_ONLY) == Access.UNRESTRICTED);
        return new KayRunsEndpoint(() -> Runs.of(system.getObject()), properties,
                new Sanitizer(functions.orderedStream().toList()), new RunActions(audit, properties.timeout()),
                user -> unrestricted && writeRoles.allow(user));
    }

    @Bean
    @ConditionalOnAvailableEndpoint(KayRunsEndpoint.class)
    static ParameterCheck kayRunsParameterCheck() {
        return ParameterCheck.ofChanges(KayRunsEndpoint.ID, List.of("action", "run"));
    }
}
