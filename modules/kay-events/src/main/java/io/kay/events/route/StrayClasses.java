package io.kay.events.route;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.Annotation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.context.TypeExcludeFilter;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.core.type.classreading.MetadataReader;
import org.springframework.stereotype.Component;
import org.springframework.util.ClassUtils;

import io.kay.events.KayListener;
import io.kay.events.KaySchedule;
import io.kay.events.KayTask;
import io.kay.events.runtime.BeanMethod;

/** Finds the application's classes that have listeners, tasks or schedules, and are no bean under any profile. */
final class StrayClasses {

    private static final List<Class<? extends Annotation>> ANNOTATIONS =
            List.of(KayListener.class, KayTask.class, KaySchedule.class);

    private final ConfigurableApplicationContext context;
    /** The classes of beans, and the superclasses of beans and components. */
    private final Set<String> used = new HashSet<>();
    private final List<MetadataReader> configurations = new ArrayList<>();

    StrayClasses(ConfigurableApplicationContext context) {
        this.context = context;
    }

    /** Their names. */
    List<String> find() {
        if (!AutoConfigurationPackages.has(context)) {
            return List.of();
        }
        var scanner = new ClassPathScanningCandidateComponentProvider(false, context.getEnvironment());
        scanner.setResourceLoader(context);
        TypeExcludeFilter ofTests = new TypeExcludeFilter();
        ofTests.setBeanFactory(context.getBeanFactory());
        scanner.addIncludeFilter((reader, readers) -> note(reader) && !ofTests.match(reader, readers));
        List<String> candidates = AutoConfigurationPackages.get(context)
                .stream()
                .flatMap(name -> scanner.findCandidateComponents(name).stream())
                .map(found -> String.valueOf(found.getBeanClassName()))
                .distinct()
                .sorted()
                .toList();
        ANNOTATIONS.stream()
                .flatMap(annotation -> BeanMethod.find(context.getBeanFactory(), annotation).stream())
                .flatMap(method -> Stream.<Class<?>>iterate(method.type(), Objects::nonNull, Class::getSuperclass))
                .forEach(type -> used.add(type.getName()));
        return candidates.stream()
                .filter(name -> !used.contains(name)
                        && configurations.stream().noneMatch(other -> names(other, name) && isConditional(other)))
                .toList();
    }

    /** Returns whether a class is a candidate. A component is none: if it is no bean, a condition says so. */
    private boolean note(MetadataReader reader) {
        AnnotationMetadata type = reader.getAnnotationMetadata();
        if (type.hasAnnotatedMethods(Bean.class.getName()) || type.isAnnotated(Import.class.getName())) {
            configurations.add(reader);
        }
        if (type.isAnnotated(Component.class.getName()) || type.isAnnotated("jakarta.inject.Named")) {
            used.add(String.valueOf(type.getSuperClassName()));
            return false;
        }
        return ANNOTATIONS.stream().map(Class::getName).anyMatch(type::hasAnnotatedMethods);
    }

    /** Whether some of its beans may be left out of this start on purpose. */
    private boolean isConditional(MetadataReader configuration) {
        AnnotationMetadata type = configuration.getAnnotationMetadata();
        return type.hasAnnotatedMethods(Conditional.class.getName()) || Stream.of(context.getBeanDefinitionNames())
                .map(bean -> context.getType(bean, false))
                .noneMatch(bean -> bean != null && ClassUtils.getUserClass(bean).getName().equals(type.getClassName()));
    }

    /** It searches the class file, as a {@code @Bean} method may declare only an interface of what it makes. */
    private static boolean names(MetadataReader configuration, String name) {
        try {
            return Pattern.compile(Pattern.quote(name.replace('.', '/')) + "(?![\\w$])")
                    .matcher(configuration.getResource().getContentAsString(StandardCharsets.ISO_8859_1))
                    .find();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
