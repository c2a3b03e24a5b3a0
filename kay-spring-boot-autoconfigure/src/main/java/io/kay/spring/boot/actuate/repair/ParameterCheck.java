package io.kay.spring.boot.actuate.repair;

import java.lang.IllegalArgumentException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;

/**
 * Refuses unknown parameters of a web endpoint, in the address or in the body. Spring would ignore them, so that a repair with a
 * misspelt filter applied to everything. It would also let a parameter {@code path} replace the path that security has checked.
 */
public class ParameterCheck implements OperationInvokerAdvisor {

    /** Those of Spring Security, and the one that defeats caches. */
    private static final Set<String> OF_OTHERS = Set.of("_csrf", "access_token", "continue", "_");

    private final EndpointId id;
    private final Rule rule;

    /** Knows the parameters of an endpoint's routes. */
    public interface Rule {

        /** Throws an {@link IllegalArgumentException} if a route does not take all given parameters. */
        void check(boolean changes, List<String> path, Set<String> given);
    }

    public ParameterCheck(String id, Rule rule) {
        this.id = EndpointId.of(id);
        this.rule = rule;
    }

    /** The check of an endpoint whose reads take no parameters, and whose changes all take the same ones. */
    public static ParameterCheck ofChanges(String id, List<String> known) {
        return new ParameterCheck(id,
                (changes, _, given) -> firstUnknown(given, changes ? known : List.of()).ifPresent(name -> {
                    throw new IllegalArgumentException("There is no parameter " + Problem.quote(name) + "; "
                            + (changes ? "a POST takes " + String.join(" and ", known) : "a GET takes none"));
                }));
    }

    public static Optional<String> firstUnknown(Collection<String> given, List<String> known) {
        return given.stream().filter(name -> !known.contains(name) && !OF_OTHERS.contains(name)).findFirst();
    }

    /** Operations without a {@link SecurityContext} are those of JMX, which checks signatures itself. */
    @Override
    public OperationInvoker apply(EndpointId endpoint, OperationType type, OperationParameters parameters,
            OperationInvoker invoker) {
        if (!endpoint.equals(id) || parameters.stream().noneMatch(one -> one.getType() == SecurityContext.class)) {
            return invoker;
        }
        return context -> {
            Set<String> given = new TreeSet<>(context.getArguments().keySet());
            List<String> path = List.of();
            if (context.getArguments().get("path") instanceof String[] segments) {
                path = List.of(segments);
                given.remove("path");
            }
            try {
                rule.check(type != OperationType.READ, path, given);
            } catch (IllegalArgumentException e) {
                return Problem.badRequest(String.valueOf(e.getMessage())).response();
            }
            return invoker.invoke(context);
        };
    }
}
