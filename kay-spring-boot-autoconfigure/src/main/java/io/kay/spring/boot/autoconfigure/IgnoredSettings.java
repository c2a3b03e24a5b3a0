package io.kay.spring.boot.autoconfigure;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;

import io.kay.PanicScope;
import io.kay.engine.ActorSystemBuilder;
import io.kay.engine.Engine;
import io.kay.engine.SetUp;
import io.kay.failure.FailurePolicy;
import io.kay.internal.storage.copy.StateCopy;
import io.kay.remote.DomainStore;
import io.kay.spring.boot.browser.BrowserGateway;

/**
 * Refuses a start that would ignore a setting on which the application relies, because the bean that carries it out is
 * excluded or replaced. A replacement that does what the setting says is accepted. It also runs the
 * {@link SettingsCheck}.
 */
final class IgnoredSettings implements SmartInitializingSingleton {

    private static final String STORE = "kay.store.type";
    private static final String CLUSTER = "kay.cluster.enabled";

    private final KayProperties properties;
    private final FixedSettings fixed;
    private final Environment environment;
    private final ListableBeanFactory beans;
    /** Null unless kay builds the system, and so applies the properties itself. */
    private @Nullable SettingsCheck check;

    IgnoredSettings(KayProperties properties, FixedSettings fixed, Environment environment, ListableBeanFactory beans) {
        this.properties = properties;
        this.fixed = fixed;
        this.environment = environment;
        this.beans = beans;
    }

    /** Call it before kay builds any system, so that a refusal has touched no state. */
    void checkBeforeBuilding() {
        GivenSettings settings = GivenSettings.of(environment);
        if (has(SimulatedSystem.class)) {
            check = SettingsCheck.ofNames(settings);
        } else {
            checkBeans();
            check = SettingsCheck.ofAll(settings, has(DomainStore.class), has(DataSource.class));
        }
        StorageDefaults.requireApplied(environment);
        check.requireNoMistake();
    }

    private void checkBeans() {
        fixed.requireUnchanged(environment);
        if (isOn("kay.browser.enabled") && !has(KayBrowserAutoConfiguration.class) && !has(BrowserGateway.class)) {
            throw excluded("kay.browser.enabled", KayBrowserAutoConfiguration.class);
        }
        if (isOn(KayTracingAutoConfiguration.ENABLED) && !has(KayTracingAutoConfiguration.class)) {
            throw excluded(KayTracingAutoConfiguration.ENABLED, KayTracingAutoConfiguration.class);
        }
        if (StartOnCopy.isWanted(environment) && !has(StateCopy.class)) {
            throw excluded(StartOnCopy.READ_ONLY, KayCopyAutoConfiguration.class);
        }
        if (has(DomainStore.class) && !has(StateCopy.class)
                && !beans.containsBean(KayStoreAutoConfiguration.CONNECTIONS)
                && !beans.containsBean(KayStoreAutoConfiguration.MISSING)) {
            KayProperties.Store store = properties.store();
            refuseIf(!store.isJdbc() && !environment.getProperty(STORE, "").isBlank(), STORE, "DomainStore");
            refuseIf(store.importFrom() != null, "kay.store.import-from", "DomainStore");
            refuseIf(store.exportTo() != null, "kay.store.export-to", "DomainStore");
        }
    }

    /** Checks a system outside a cluster that kay is about to build. A customizer may have given it a store. */
    void checkSingle(ActorSystemBuilder builder) {
        if (isOn(CLUSTER)) {
            throw has(KayClusterAutoConfiguration.class) ? KayClusterAutoConfiguration.missingModule()
                    : excluded(CLUSTER, KayClusterAutoConfiguration.class);
        }
        if (!builder.launcher().hasStore()) {
            checkStore();
        }
    }

    void checkStore() {
        if (properties.store().isJdbc() && !has(DomainStore.class)) {
            // Binding forgives a stray space, but the condition of the auto-configuration compares the text.
            throw "jdbc".equalsIgnoreCase(environment.getProperty(STORE))
                    ? excluded(STORE, KayStoreAutoConfiguration.class)
                    : refusal(STORE, "only the exact text chooses the database", "Write " + STORE + "=jdbc");
        }
    }

    /** Checks the built system. Spring Boot never makes a bean with this method lazy. */
    @Override
    public void afterSingletonsInstantiated() {
        Engine engine = beans.getBeanProvider(Engine.class).getIfUnique();
        if (engine == null || has(SimulatedSystem.class)) {
            return;
        }
        if (check == null) {
            checkOwnSystem(engine.setUp());
        } else if (!engine.setUp().snapshots()) {
            check.requireMemoryIsMeant();
        } else if (engine.setUp().policy() == FailurePolicy.PANIC) {
            requirePanicIsMeant();
        }
    }

    /** A scope implies the policy panic. That is too grave for a service, where the scope may be for rare panics only. */
    private void requirePanicIsMeant() {
        KayProperties.Panic panic = properties.panic();
        String policy = KayFailureProperties.PREFIX + ".policy";
        if ((panic.scope() != PanicScope.SYSTEM || !panic.types().isEmpty()) && StorageDefaults.stores(environment)
                && !Binder.get(environment).bind(policy, FailurePolicy.class).isBound()) {
            throw new InvalidConfigurationPropertyValueException(policy, null,
                    "kay.storage is set together with kay.panic.scope or kay.panic.types, so it is unclear whether a"
                            + " handler that throws is to pause anything. Set " + policy + " to undo or to panic.");
        }
    }

    private void checkOwnSystem(SetUp real) {
        checkBeans();
        SettingsCheck.ofNames(GivenSettings.of(environment)).requireNoMistake();
        String bean = "ActorSystem";
        String policy = KayFailureProperties.PREFIX + ".policy";
        refuseIf(isOn(CLUSTER) && !real.cluster(), CLUSTER, bean);
        refuseIf(properties.store().isJdbc() && !real.store(), STORE, bean);
        refuseIf(properties.commits().enabled() && !real.commits(), "kay.commits.enabled", bean);
        refuseIf(properties.snapshot().dryRun(), "kay.snapshot.dry-run", bean);
        refuseIf(StartOnCopy.isWanted(environment), StartOnCopy.READ_ONLY, bean);
        refuseIf(properties.snapshot().directory() != null && !real.snapshots(), "kay.snapshot.directory", bean);
        refuseIf(Binder.get(environment).bind(policy, FailurePolicy.class).orElse(real.policy()) != real.policy(),
                policy, bean);
    }

    private boolean isOn(String name) {
        return Switches.isOn(environment, name);
    }

    private boolean has(Class<?> bean) {
        return beans.getBeanNamesForType(bean, true, false).length > 0;
    }

    private void refuseIf(boolean ignored, String name, String bean) {
        if (ignored) {
            throw refusal(name, "the application's own " + bean + " bean was not built by it",
                    "Let kay make that bean, and adjust the system by an ActorSystemBuilderCustomizer");
        }
    }

    private RuntimeException excluded(String name, Class<?> configuration) {
        return refusal(name, configuration.getSimpleName() + " is not applied",
                "Take " + configuration.getName() + " out of the excluded auto-configurations");
    }

    private RuntimeException refusal(String name, String cause, String wayOut) {
        return new FailureAnalyzedException(
                name + " is [" + environment.getProperty(name) + "], but cannot take effect: " + cause + ".",
                wayOut + ". Or remove " + name + ".");
    }
}
