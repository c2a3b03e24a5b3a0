package io.kay.spring.boot.autoconfigure.diagnostics;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/** Explains a value for a group of properties, as in {@code kay.commits=true}. Spring Boot only misses a converter. */
final class ValueForGroupFailureAnalyzer extends AbstractFailureAnalyzer<BindException> implements Ordered {

    private final @Nullable Environment environment;

    ValueForGroupFailureAnalyzer(@Nullable Environment environment) {
        this.environment = environment;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, BindException cause) {
        Class<?> group = cause.getTarget().getType().toClass();
        ConfigurationProperty property = ConfiguredProperties.find(environment, cause.getName());
        if (property == null || !group.isRecord()
                || !group.getName().startsWith("io.kay.spring.")) {
            return null;
        }
        String name = cause.getName().toString();
        List<String> members = Stream.of(group.getRecordComponents())
                .map(RecordComponent::getName)
                .map(member -> name + "." + member.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT))
                .toList();
        // The first property of each group is the one that switches it on or chooses its kind.
        return new FailureAnalysis(
                "A group of properties of kay has a value:\n\n" + ConfiguredProperties.describe(name,
                        property.getValue(), property, "only the properties inside it take values"),
                "Write " + members.getFirst() + "=" + property.getValue() + (members.size() == 1 ? "."
                        : ", or use another one: " + String.join(", ", members.subList(1, members.size())) + "."),
                cause);
    }
}
