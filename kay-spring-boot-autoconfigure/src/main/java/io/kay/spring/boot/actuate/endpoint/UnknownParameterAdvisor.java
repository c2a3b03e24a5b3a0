package io.kay.spring.boot.actuate.endpoint;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

import io.kay.api.Internal;

/**
 * Refuses unknown parameters of {@link KayEndpointWebExtension}, in the address or in the body. The operations
 * themselves get only those that they declare.
 */
@Internal
public final class UnknownParameterAdvisor implements OperationInvokerAdvisor {

    private static final EndpointId KAY = EndpointId.of("kay");
    private static final String SELECTOR = "path";

    /** Creates the advisor, which leaves other endpoints and JMX alone. */
    public UnknownParameterAdvisor() {}

    @Override
    public OperationInvoker apply(EndpointId endpoint, OperationType type, OperationParameters parameters,
            OperationInvoker invoker) {
        if (!endpoint.equals(KAY) || parameters.stream().noneMatch(one -> one.getType() == SecurityContext.class)) {
            return invoker;
        }
        return context -> {
            try {
                check(type, context.getArguments());
            } catch (IllegalArgumentException e) {
                return new WebEndpointResponse<>(ProblemDescriptor.of(e), WebEndpointResponse.STATUS_BAD_REQUEST);
            }
            return invoker.invoke(context);
        };
    }

    private static void check(OperationType type, Map<String, Object> arguments) {
        Set<String> given = new TreeSet<>(arguments.keySet());
        String[] path = {"system"};
        if (arguments.get(SELECTOR) instanceof String[] segments) { // else a parameter of that name has replaced it
            path = segments;
            given.remove(SELECTOR);
        }
        if (type == OperationType.READ || given.contains(SELECTOR)) {
            KnownParameters.requireForRead(List.of(path), given);
        } else {
            KnownParameters.requireForChange(Target.parse(path), given);
        }
    }
}
