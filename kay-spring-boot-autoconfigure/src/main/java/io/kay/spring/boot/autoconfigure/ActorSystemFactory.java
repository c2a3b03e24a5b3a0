package io.kay.spring.boot.autoconfigure;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.core.env.Environment;

import io.kay.SnapshotException;
import io.kay.SnapshotSettings;
import io.kay.dispatch.Dependencies;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.internal.dispatch.ActorTypeDefinition;
import io.kay.internal.dispatch.ActorTypeDefinitions;
import io.kay.internal.route.GuestType;
import io.kay.spring.boot.transaction.BeanClasses;

/**
 * Prepares the systems of the application: one, or in a cluster one for each domain that this machine runs. All have the
 * same actor types, constructor arguments, properties and customizers. One thread at a time.
 */
final class ActorSystemFactory {

    private static final Log logger = LogFactory.getLog(ActorSystemFactory.class);

    private final KayProperties properties;
    private final ConfigurableListableBeanFactory beanFactory;
    private final ObjectProvider<ActorSystemBuilderCustomizer> customizers;
    private final boolean requestIds;
    private final Map<ActorTypeDefinition<?>, Dependencies> types = new LinkedHashMap<>();
    private final List<GuestType> inBrowser;
    private final boolean pages;

    /**
     * The factory of one application.
     *
     * @param pages whether pages of browsers can join
     */
    ActorSystemFactory(KayProperties properties, ActorTypeClasses types, boolean pages,
            ConfigurableListableBeanFactory beanFactory, ObjectProvider<ActorSystemBuilderCustomizer> customizers) {
        this.pages = pages;
        this.inBrowser = types.inBrowser().stream().map(GuestType::of).toList();
        this.properties = properties;
        this.beanFactory = beanFactory;
        this.customizers = customizers;
        Boolean wanted =
                beanFactory.getBean(Environment.class).getProperty("kay.transactions.request-ids", Boolean.class);
        this.requestIds = wanted != null ? wanted : BeanClasses.useRequestIds(beanFactory);
        for (Class<?> type : types.list()) {
            refuseBeanDefinition(type, beanFactory);
            this.types.put(ActorTypeDefinitions.of(type),
                    new ConstructorDependencies(type, beanFactory, KayAutoConfiguration.SYSTEM_BEAN_NAME));
        }
    }

    /**
     * Prepares a system.
     *
     * @param directory where it keeps its state, null if nowhere
     */
    ActorSystemBuilder builder(@Nullable Path directory) {
        ActorSystemBuilder builder = new ActorSystemBuilder();
        builder.launcher().callChecks(ApplicationChecks.of(beanFactory));
        if (StateReset.isOn(beanFactory.getBean(Environment.class))) {
            builder.launcher().disposableState();
        }
        apply(builder, directory);
        types.forEach(builder::actorType);
        if (requestIds) {
            builder.transactionRequestIds();
        }
        if (pages || !inBrowser.isEmpty()) { // handlers may send to pages even where none can join
            builder.guests(inBrowser);
        }
        customizers.orderedStream()
                .sorted(Comparator.comparing(LateCustomizer.class::isInstance))
                .forEach(customizer -> customizer.customize(builder));
        if (builder.actorTypes().isEmpty()) {
            logger.warn("No actor type was found in " + packages() + ". Annotate classes with"
                    + " io.kay.annotation.ActorType, or set kay.packages to their packages");
        }
        return builder;
    }

    /** The actor types and traits whose instances live in pages. */
    List<GuestType> inBrowser() {
        return inBrowser;
    }

    Engine build(ActorSystemBuilder builder) {
        try {
            return builder.launcher().buildUnclaimed();
        } catch (SnapshotException refusal) {
            Path directory = properties.snapshot().directory();
            if (directory == null
                    || builder.launcher().hasStore()
                    || !StateReset.setsAside(directory, refusal, beanFactory.getBean(Environment.class))) {
                throw refusal;
            }
            return builder(directory).launcher().buildUnclaimed();
        }
    }

    private List<String> packages() {
        return properties.packages().isEmpty() && AutoConfigurationPackages.has(beanFactory)
                ? AutoConfigurationPackages.get(beanFactory)
                : properties.packages();
    }

    private void apply(ActorSystemBuilder builder, @Nullable Path directory) {
        builder.name(properties.name())
                .domain(properties.domain())
                .turnMessages(properties.turnMessages())
                .blockBytes((int) properties.blockSize().toBytes())
                .maxMessageBytes((int) properties.maxMessageSize().toBytes())
                .inboxLimit(properties.inbox().limit().toBytes())
                .inboxWait(properties.inbox().maxWait())
                .askTimeout(properties.ask().timeout())
                .slowHandler(properties.slowHandler())
                .panicScope(properties.panic().scope());
        // Sources may spell one name differently. The source of highest precedence comes first, but the last call wins.
        List.copyOf(properties.panic().types().entrySet())
                .reversed()
                .forEach(type -> builder.panicScope(type.getKey(), type.getValue()));
        keep(properties.snapshot(), directory, builder);
        builder.commits(properties.commits().enabled());
        KayCommitProperties.apply(beanFactory.getBean(Environment.class), builder);
        KayUpgradeProperties.apply(beanFactory.getBean(Environment.class), builder);
        KayFailureProperties.apply(beanFactory.getBean(Environment.class), builder);
        KaySubscriptionProperties.apply(beanFactory.getBean(Environment.class), builder);
        if (properties.memoryLimit() != null) {
            builder.memoryLimit(properties.memoryLimit().toBytes());
        }
        if (properties.inbox().totalLimit() != null) {
            builder.inboxTotal(properties.inbox().totalLimit().toBytes());
        }
        if (properties.workers() != null) {
            builder.workers(properties.workers());
        }
        if (properties.partitions() != null) {
            builder.partitions(properties.partitions());
        }
    }

    private static void keep(KayProperties.Snapshot snapshot, @Nullable Path directory, ActorSystemBuilder builder) {
        if (directory != null) {
            builder.snapshots(new SnapshotSettings(directory, snapshot.interval(), snapshot.keep(),
                    snapshot.onShutdown(), snapshot.verify(), snapshot.patience(), snapshot.discardTypes(),
                    snapshot.discardMessages()));
        }
    }

    private static void refuseBeanDefinition(Class<?> type, ConfigurableListableBeanFactory beanFactory) {
        for (String name : beanFactory.getBeanNamesForType(type, true, false)) {
            BeanDefinition definition = beanFactory.containsBeanDefinition(name)
                    ? beanFactory.getMergedBeanDefinition(name)
                    : null;
            String where = definition == null || definition.getResourceDescription() == null ? ""
                    : ", defined in " + definition.getResourceDescription();
            throw new ActorTypeDeclaredAsBeanException(type, "the bean \"" + name + "\" has this class" + where,
                    "Remove the definition of the bean \"" + name + "\".");
        }
    }
}
