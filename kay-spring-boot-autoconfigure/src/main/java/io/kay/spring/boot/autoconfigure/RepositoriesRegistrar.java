package io.kay.spring.boot.autoconfigure;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.slf4j.LoggerFactory;
import org.springframework.beans.BeanInstantiationException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.core.type.filter.AssignableTypeFilter;
import org.springframework.data.repository.NoRepositoryBean;
import org.springframework.data.repository.Repository;
import org.springframework.util.ClassUtils;

import io.kay.ActorSystem;
import io.kay.annotation.ActorType;
import io.kay.repository.KayRepositories;
import io.kay.repository.KayRepository;
import io.kay.repository.ReactiveKayRepository;

/**
 * Finds the repositories in the application's packages and in {@code kay.packages}. kay does not register as a module
 * of Spring Data: a second one switches the first to its strict mode, which drops repositories that work without kay.
 */
final class RepositoriesRegistrar implements ImportBeanDefinitionRegistrar {

    private final Environment environment;
    private final BeanFactory beanFactory;
    private final ResourceLoader resourceLoader;

    RepositoriesRegistrar(Environment environment, BeanFactory beanFactory, ResourceLoader resourceLoader) {
        this.environment = environment;
        this.beanFactory = beanFactory;
        this.resourceLoader = resourceLoader;
    }

    @Override
    public void registerBeanDefinitions(AnnotationMetadata metadata, BeanDefinitionRegistry registry) {
        var scanner = new ClassPathScanningCandidateComponentProvider(false, environment) {
            @Override
            protected boolean isCandidateComponent(AnnotatedBeanDefinition candidate) {
                return candidate.getMetadata().isInterface();
            }
        };
        scanner.setResourceLoader(resourceLoader);
        scanner.addIncludeFilter(new AssignableTypeFilter(KayRepository.class));
        scanner.addIncludeFilter(new AssignableTypeFilter(ReactiveKayRepository.class));
        scanner.addIncludeFilter(new AssignableTypeFilter(Repository.class));
        scanner.addExcludeFilter((type, _) -> !type.getClassMetadata().isInterface()); // spares reading supertypes
        scanner.addExcludeFilter(new AnnotationTypeFilter(NoRepositoryBean.class));
        packages().flatMap(name -> scanner.findCandidateComponents(name).stream())
                .map(found -> Objects.requireNonNull(found.getBeanClassName()))
                .distinct()
                .map(name -> ClassUtils.resolveClassName(name, resourceLoader.getClassLoader()))
                .forEach(found -> {
                    if (KayRepository.class.isAssignableFrom(found)
                            || ReactiveKayRepository.class.isAssignableFrom(found)) {
                        register(found, registry);
                    } else {
                        explainIfOfActors(found, registry);
                    }
                });
    }

    private Stream<String> packages() {
        return Stream.concat(
                Binder.get(environment)
                        .bind("kay.packages", Bindable.listOf(String.class))
                        .orElseGet(List::of)
                        .stream(),
                AutoConfigurationPackages.has(beanFactory) ? AutoConfigurationPackages.get(beanFactory).stream()
                        : Stream.empty());
    }

    private static void register(Class<?> repository, BeanDefinitionRegistry registry) {
        RootBeanDefinition definition = new RootBeanDefinition(RepositoriesRegistrar.class);
        definition.setFactoryMethodName("repository");
        definition.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
        definition.getConstructorArgumentValues().addIndexedArgumentValue(1, repository);
        definition.setTargetType(repository);
        String name = ClassUtils.getShortNameAsProperty(repository);
        registry.registerBeanDefinition(registry.isBeanNameInUse(name) ? repository.getName() : name, definition);
    }

    /**
     * One of Spring Data's repositories cannot read actors. The application may implement it by itself, so the start
     * fails only if it is needed and there is no other bean.
     */
    private static void explainIfOfActors(Class<?> repository, BeanDefinitionRegistry registry) {
        ResolvableType declared = ResolvableType.forClass(repository).as(Repository.class);
        Class<?> type = declared.resolveGeneric(0);
        if (type == null || !type.isAnnotationPresent(ActorType.class)) {
            return;
        }
        String advice = "%s is a repository of Spring Data, which cannot read the actor type %s. Let it extend"
                .formatted(repository.getName(), type.getSimpleName())
                + " io.kay.repository.KayRepository<%s, %s> or ReactiveKayRepository instead, and change instances by"
                        .formatted(type.getSimpleName(), declared.getGeneric(1).toClass().getSimpleName())
                + " messages";
        LoggerFactory.getLogger(RepositoriesRegistrar.class).warn(advice);
        RootBeanDefinition definition = new RootBeanDefinition(RepositoriesRegistrar.class);
        definition.setFactoryMethodName("refuse");
        definition.getConstructorArgumentValues().addIndexedArgumentValue(0, repository);
        definition.getConstructorArgumentValues().addIndexedArgumentValue(1, advice);
        definition.setTargetType(repository);
        definition.setLazyInit(true);
        definition.setFallback(true);
        registry.registerBeanDefinition(repository.getName() + "#refused", definition);
    }

    /** Factory method of the beans that cannot exist. */
    @SuppressWarnings("DoNotCallSuggester") // only Spring calls it
    static <R> R refuse(Class<R> repository, String advice) {
        throw new BeanInstantiationException(repository, advice);
    }

    /** Factory method of the beans. */
    static <R> R repository(ActorSystem system, Class<R> repository) {
        return KayRepositories.create(system, repository);
    }
}
