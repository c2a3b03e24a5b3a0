package io.kay.web;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import graphql.GraphQLError;
import graphql.GraphqlErrorBuilder;
import graphql.schema.DataFetchingEnvironment;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.graphql.execution.DataFetcherExceptionResolverAdapter;
import org.springframework.graphql.execution.ErrorType;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.validation.BindException;

import io.kay.api.Internal;
import io.kay.internal.guard.Text;

/** Gives a client of GraphQL what a problem detail would give one of HTTP. The status and the components of a refusal are extensions. */
@Internal
@SuppressWarnings("doclint:missing")
public final class GraphQlErrors extends DataFetcherExceptionResolverAdapter {

    @Override
    protected @Nullable GraphQLError resolveToSingleError(Throwable thrown, DataFetchingEnvironment field) {
        ProblemDetail problem =
                thrown instanceof BindException unbound ? ofArguments(unbound, field.getArguments().keySet())
                        : Problems.of(thrown);
        if (problem == null) {
            return null;
        }
        Problems.log(LoggerFactory.getLogger(GraphQlErrors.class), problem, thrown);
        Map<String, Object> extensions =
                new LinkedHashMap<>(Objects.requireNonNullElse(problem.getProperties(), Map.of()));
        extensions.put("status", problem.getStatus());
        extensions.put("title", String.valueOf(problem.getTitle()));
        return GraphqlErrorBuilder.newError(field)
                .message("%s", String.valueOf(problem.getDetail()))
                .errorType(switch (problem.getStatus()) {
                    case 401 -> ErrorType.UNAUTHORIZED;
                    case 403 -> ErrorType.FORBIDDEN;
                    case 404 -> ErrorType.NOT_FOUND;
                    default -> problem.getStatus() < 500 ? ErrorType.BAD_REQUEST : ErrorType.INTERNAL_ERROR;
                })
                .extensions(extensions)
                .build();
    }

    /** Spring keeps no cause of an argument that it could not convert. */
    private static @Nullable ProblemDetail ofArguments(BindException unbound, Set<String> arguments) {
        return unbound.getFieldErrors()
                .stream()
                .filter(error -> TypeMismatchException.ERROR_CODE.equals(error.getCode()))
                .findFirst()
                .map(error -> ProblemDetail.forStatusAndDetail(HttpStatus.BAD_REQUEST,
                        "The value '" + Text.line(String.valueOf(error.getRejectedValue()), 40)
                                + "' does not fit its type; check the arguments " + arguments))
                .orElse(null);
    }
}
