package io.kay.spring.boot.actuate.repair;

import java.util.Objects;
import java.util.Set;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Decides who may change state through kay's endpoints. As an advisor it guards all their write and delete operations.
 * Uploads are no operations of actuator, so their routes call {@link #allow} themselves.
 *
 * @param writeRoles Roles of which a user needs one for any change through kay's endpoints. JMX then only reads.
 */
@ConfigurationProperties("management.endpoint.kay")
public record WriteRoles(@DefaultValue Set<String> writeRoles) implements OperationInvokerAdvisor {

    public static final String PROPERTY = "management.endpoint.kay.write-roles";

    /** A prefix would also match endpoints of the application. */
    private static final Set<String> ENDPOINTS =
            Set.of("kay", "kaybookings", "kaybrowsers", "kayevents", "kayruns", "kayui");

    /** Returns whether the user has one of the roles, or none is required. */
    public boolean allow(SecurityContext user) {
        return writeRoles.isEmpty() || Show.WHEN_AUTHORIZED.isShown(user, writeRoles);
    }

    /** Returns the explanation for a user who is not allowed. */
    public String refusal() {
        return "A change needs one of the roles " + writeRoles + " of " + PROPERTY + "; sign in as a user who has one";
    }

    @Override
    public OperationInvoker apply(EndpointId endpoint, OperationType type, OperationParameters parameters,
            OperationInvoker invoker) {
        if (type == OperationType.READ || !ENDPOINTS.contains(endpoint.toLowerCaseString())) {
            return invoker;
        }
        return context -> {
            if (allow(Objects.requireNonNull(context.resolveArgument(SecurityContext.class)))) {
                return invoker.invoke(context);
            }
            if (context.canResolve(WebServerNamespace.class)) {
                return Problem.forbidden(refusal()).response();
            }
            throw new SecurityException(refusal() + ". JMX has no roles, so use HTTP");
        };
    }
}
