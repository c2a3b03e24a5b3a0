package io.kay.web;

import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import graphql.execution.DataFetcherResult;
import graphql.execution.instrumentation.Instrumentation;
import graphql.execution.instrumentation.InstrumentationState;
import graphql.execution.instrumentation.parameters.InstrumentationFieldFetchParameters;
import graphql.schema.DataFetcher;
import graphql.schema.DataFetcherFactories;
import graphql.schema.DataFetchingEnvironmentImpl;
import graphql.schema.GraphQLTypeUtil;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.convert.ApplicationConversionService;
import org.springframework.core.convert.TypeDescriptor;
import org.springframework.core.convert.converter.GenericConverter;
import org.springframework.core.convert.support.ConfigurableConversionService;
import org.springframework.graphql.data.method.annotation.support.AnnotatedControllerConfigurer;
import reactor.core.publisher.Flux;

import io.kay.KeyAddress;
import io.kay.api.Internal;

/** Lets GraphQL take ids and keys as arguments, and give a key as its text where the schema has a scalar. */
@Internal
@SuppressWarnings("doclint:missing")
public final class GraphQlKeys implements BeanPostProcessor, Instrumentation {

    private final ObjectProvider<IdConverter> ids;
    private final ObjectProvider<KeyAddressConverter> keys;

    /** The converters are looked up late, as a post-processor is made before all other beans. */
    public GraphQlKeys(ObjectProvider<IdConverter> ids, ObjectProvider<KeyAddressConverter> keys) {
        this.ids = ids;
        this.keys = keys;
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (bean instanceof AnnotatedControllerConfigurer controllers) {
            controllers.configureBinder(options -> {
                // The shared service takes no converters.
                ConfigurableConversionService service =
                        options.conversionService() instanceof ConfigurableConversionService own
                                && !own.equals(ApplicationConversionService.getSharedInstance()) ? own
                                        : new ApplicationConversionService();
                ids.forEach(service::addConverter);
                keys.forEach(text -> service.addConverter(new FromScalar(text)));
                controllers.setBinderOptions(options.conversionService(service));
            });
        }
        return bean;
    }

    @Override
    public DataFetcher<?> instrumentDataFetcher(DataFetcher<?> fetcher, InstrumentationFieldFetchParameters field,
            @Nullable InstrumentationState state) {
        if (field.isTrivialDataFetcher() && field.getEnvironment().getSource() instanceof KeyAddress<?> address
                && hasPart(address, field.getField().getName())) {
            return environment -> fetcher.get(
                    DataFetchingEnvironmentImpl.newDataFetchingEnvironment(environment).source(address.key()).build());
        }
        return GraphQLTypeUtil.isLeaf(field.getField().getType())
                ? DataFetcherFactories.wrapDataFetcher(fetcher, (_, value) -> withTexts(value))
                : fetcher;
    }

    /** Where the schema has an object type, an address shows the parts of its key, as it does in JSON. */
    private static boolean hasPart(KeyAddress<?> address, String name) {
        return address.key() instanceof Record key
                && Stream.of(key.getClass().getRecordComponents()).anyMatch(part -> part.getName().equals(name));
    }

    private static boolean hasAddress(@Nullable Object value) {
        return switch (value) {
            case Optional<?> optional -> hasAddress(optional.orElse(null));
            case Collection<?> all -> all.stream().anyMatch(GraphQlKeys::hasAddress);
            case Object[] all -> hasAddress(Arrays.asList(all));
            case null, default -> value instanceof KeyAddress;
        };
    }

    private @Nullable Object withTexts(@Nullable Object value) {
        return switch (value) {
            case KeyAddress<?> address ->
                Objects.requireNonNullElse(keys.getObject().keys().text(address), address.key());
            case Optional<?> optional -> optional.map(this::withTexts);
            case Collection<?> all when hasAddress(all) -> all.stream().map(this::withTexts).toList();
            case Object[] all when hasAddress(all) -> withTexts(Arrays.asList(all));
            case Stream<?> all -> all.map(this::withTexts);
            case Flux<?> subscription -> subscription.mapNotNull(this::withTexts);
            case DataFetcherResult<?> result -> result.map(this::withTexts);
            case null, default -> value;
        };
    }

    private record FromScalar(KeyAddressConverter text) implements GenericConverter {

        @Override
        public Set<ConvertiblePair> getConvertibleTypes() {
            return Set.of(new ConvertiblePair(String.class, KeyAddress.class),
                    new ConvertiblePair(Number.class, KeyAddress.class));
        }

        @Override
        public @Nullable Object convert(@Nullable Object source, TypeDescriptor from, TypeDescriptor to) {
            return source == null ? null : text.convert(source.toString(), from, to);
        }
    }
}
