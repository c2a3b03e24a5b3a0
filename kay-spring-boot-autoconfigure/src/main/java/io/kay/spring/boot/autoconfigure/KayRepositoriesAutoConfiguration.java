package io.kay.spring.boot.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Import;
import org.springframework.data.repository.query.parser.PartTree;

import io.kay.api.Internal;

/** With Spring Data on the class path, makes a bean of each repository of an actor type. */
@AutoConfiguration(after = KayAutoConfiguration.class,
        afterName = "org.springframework.boot.data.autoconfigure.web.DataWebAutoConfiguration")
@ConditionalOnClass(PartTree.class)
@Import({RepositoriesRegistrar.class, PageableConfiguration.class})
@Internal
public final class KayRepositoriesAutoConfiguration {

    KayRepositoriesAutoConfiguration() {}
}
