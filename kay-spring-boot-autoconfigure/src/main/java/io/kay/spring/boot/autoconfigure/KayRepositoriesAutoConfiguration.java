package io.kay.spring.boot.autoconfigure;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Import;
import org.springframework.data.repository.query.parser.PartTree;

/** With Spring Data on the class path, makes a bean of each repository of an actor type. */
@AutoConfiguration(after = KayAutoConfiguration.class)
@ConditionalOnClass(PartTree.class)
@Import(RepositoriesRegistrar.class)
public final class KayRepositoriesAutoConfiguration {

    KayRepositoriesAutoConfiguration() {}
}
