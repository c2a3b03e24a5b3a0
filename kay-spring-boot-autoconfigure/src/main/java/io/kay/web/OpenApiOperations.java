package io.kay.web;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.BooleanSchema;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.media.UUIDSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springdoc.core.customizers.GlobalOperationCustomizer;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.core.MethodParameter;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.method.HandlerMethod;

import io.kay.Id;
import io.kay.KeyAddress;
import io.kay.annotation.RequestId;
import io.kay.api.Internal;

/** Tells springdoc what the controllers of actors take, and how they refuse. What an annotation has described stays. */
@Internal
@SuppressWarnings("doclint:missing")
public final class OpenApiOperations implements GlobalOperationCustomizer, GlobalOpenApiCustomizer {

    private static final String PROBLEM = "KayProblem";

    private final Supplier<List<Class<?>>> actorTypes;
    private final boolean answersProblems;

    /** The second argument says whether kay turns its exceptions into problem details. */
    public OpenApiOperations(Supplier<List<Class<?>>> actorTypes, boolean answersProblems) {
        this.actorTypes = actorTypes;
        this.answersProblems = answersProblems;
        SpringDocUtils.getConfig()
                .replaceWithClass(Id.class, String.class)
                .addSimpleTypesForParameterObject(Id.class, KeyAddress.class)
                .addAnnotationsToIgnore(ByKey.class, IdempotencyKey.class);
    }

    @Override
    public Operation customize(Operation operation, HandlerMethod method) {
        for (MethodParameter parameter : method.getMethodParameters()) {
            describe(parameter, operation);
        }
        RefusalSearch search = new RefusalSearch(method.getMethod(), actorTypes.get());
        search.found.forEach((status, titles) -> addProblem(operation, status.toString(), String.join("; ", titles)));
        if (search.reachesActor()) {
            addProblem(operation, "default", "Another problem, such as a missing instance (404) or a timeout (504)");
        }
        return operation;
    }

    private void describe(MethodParameter parameter, Operation operation) {
        ByKey key = parameter.getParameterAnnotation(ByKey.class);
        if (key != null) {
            parameter.initParameterNameDiscovery(new DefaultParameterNameDiscoverer());
            add(operation,
                    new Parameter().in("query")
                            .name(key.value().isEmpty() ? parameter.getParameterName() : key.value())
                            .required(true)
                            .schema(new StringSchema()));
            addProblem(operation, "404", "No instance has this key");
        } else if (parameter.hasParameterAnnotation(IdempotencyKey.class)) {
            add(operation,
                    header(parameter.nestedIfOptional().getNestedParameterType()).required(!parameter.isOptional()));
        } else if (parameter.hasParameterAnnotation(RequestBody.class) && parameter.getParameterType().isRecord()) {
            Stream.of(parameter.getParameterType().getRecordComponents())
                    .filter(component -> component.isAnnotationPresent(RequestId.class))
                    .forEach(component -> add(operation, header(component.getType()).required(false)));
        }
    }

    private static Parameter header(Class<?> type) {
        return new Parameter().in("header")
                .name(IdempotencyHeader.NAME)
                .description(IdempotencyHeader.ADVICE)
                .schema(type == String.class ? new StringSchema()
                        : type == UUID.class ? new UUIDSchema() : new IntegerSchema().format("int64"));
    }

    private static Stream<Parameter> parametersOf(Operation operation) {
        return Stream.ofNullable(operation.getParameters()).flatMap(List::stream);
    }

    private static void add(Operation operation, Parameter parameter) {
        if (parametersOf(operation).noneMatch(known -> Objects.equals(known.getName(), parameter.getName()))) {
            operation.addParametersItem(parameter);
        }
    }

    private void addProblem(Operation operation, String status, String description) {
        if (answersProblems && operation.getResponses() != null) {
            operation.getResponses()
                    .putIfAbsent(status, new ApiResponse().description(description)
                            .content(new Content().addMediaType("application/problem+json",
                                    new MediaType().schema(new Schema<>().$ref(PROBLEM)))));
        }
    }

    /** Only the whole path tells whether a key is one of its variables, or a parameter of the query. */
    @Override
    public void customise(OpenAPI api) {
        api.getPaths()
                .forEach((path, item) -> item.readOperations()
                        .forEach(operation -> parametersOf(operation)
                                .filter(one -> path.contains("{" + one.getName() + "}") && "query".equals(one.getIn()))
                                .filter(one -> parametersOf(operation).noneMatch(
                                        other -> "path".equals(other.getIn()) && one.getName().equals(other.getName())))
                                .forEach(one -> one.setIn("path"))));
        if (answersProblems) {
            ObjectSchema problem = new ObjectSchema();
            Stream.of("type", "title", "detail", "instance")
                    .forEach(name -> problem.addProperty(name, new StringSchema()));
            problem.addProperty("status", new IntegerSchema());
            problem.addProperty("mayTakeEffect", new BooleanSchema());
            problem.setAdditionalProperties(true);
            api.schema(PROBLEM, problem);
        }
    }
}
