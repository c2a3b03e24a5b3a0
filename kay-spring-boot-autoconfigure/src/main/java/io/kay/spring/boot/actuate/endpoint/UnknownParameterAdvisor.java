package io.kay.spring.boot.actuate.endpoint;

import java.util.List;

import io.kay.api.Internal;
import io.kay.spring.boot.actuate.repair.ParameterCheck;

/** Refuses unknown parameters of {@link KayEndpointWebExtension}. */
@Internal
public final class UnknownParameterAdvisor extends ParameterCheck {

    /** Creates the advisor, which leaves other endpoints and JMX alone. */
    public UnknownParameterAdvisor() {
        super("kay", (changes, below, given) -> {
            List<String> path = below.isEmpty() ? List.of("system") : below;
            if (!changes || given.contains("path")) {
                KnownParameters.requireForRead(path, given);
            } else {
                KnownParameters.requireForChange(Target.parse(path.toArray(String[]::new)), given);
            }
        });
    }
}
