package io.kay.events.changes;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;

import io.kay.Actors;
import io.kay.events.runtime.EventsRuntime;
import io.kay.events.runtime.SetupException;
import io.kay.spring.boot.autoconfigure.KayAutoConfiguration;
import io.kay.spring.boot.autoconfigure.KayProperties;

/** Keeps the history, if an actor type asks for one. */
@AutoConfiguration(after = KayAutoConfiguration.class)
@ConditionalOnClass(JdbcTemplate.class)
@Conditional(KayHistoryAutoConfiguration.OnRecordedType.class)
public final class KayHistoryAutoConfiguration {

    KayHistoryAutoConfiguration() {}

    @Bean
    HistoryTable kayHistoryTable(ObjectProvider<DataSource> sources,
            ObjectProvider<PlatformTransactionManager> managers, EventsRuntime runtime,
            KayProperties kay) {
        DataSource source = sources.getIfUnique();
        PlatformTransactionManager manager = managers.getIfUnique();
        if (source == null || manager == null) {
            throw new SetupException("@KeepHistory needs one DataSource and its transaction manager.",
                    "Set spring.datasource.url. Of several such beans, make one @Primary.");
        }
        return new HistoryTable(source, manager, runtime.nameOfRows(kay.name()));
    }

    @Bean
    HistoryWriter kayHistoryWriter(HistoryTable table) {
        return new HistoryWriter(table);
    }

    @Bean
    StoredHistory kayHistory(HistoryTable table, EventsRuntime runtime) {
        return new StoredHistory(table, new Eraser(table, runtime));
    }

    @Bean
    HistoryExpiry kayHistoryExpiry(HistoryTable table, ConfigurableListableBeanFactory beans, Environment environment,
            EventsRuntime runtime) {
        return new HistoryExpiry(table, OnRecordedType.types(beans), environment, !runtime.isReadOnly());
    }

    /** Each actor type of the application has the definition of an {@code Actors} bean. */
    static final class OnRecordedType implements ConfigurationCondition {

        static List<Class<?>> types(ConfigurableListableBeanFactory beans) {
            return Stream.of(beans.getBeanDefinitionNames())
                    .<Class<?>>map(name -> beans.getBeanDefinition(name)
                            .getResolvableType()
                            .as(Actors.class)
                            .getGeneric()
                            .toClass())
                    .filter(RecordedType::isRecorded)
                    .toList();
        }

        @Override
        public ConfigurationPhase getConfigurationPhase() {
            return ConfigurationPhase.REGISTER_BEAN;
        }

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !types(Objects.requireNonNull(context.getBeanFactory())).isEmpty();
        }
    }
}
