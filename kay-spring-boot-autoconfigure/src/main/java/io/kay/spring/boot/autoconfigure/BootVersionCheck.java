package io.kay.spring.boot.autoconfigure;

import java.lang.module.ModuleDescriptor.Version;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.core.env.ConfigurableEnvironment;

/** Refuses an older Spring Boot, under which the texts of streams would lose their leading blanks without a word. */
final class BootVersionCheck implements EnvironmentPostProcessor {

    private static final String OLDEST = "4.2";

    @Override
    public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
        require(SpringBootVersion.getVersion());
    }

    static void require(String version) {
        if (Version.parse(version.split("-", -1)[0]).compareTo(Version.parse(OLDEST)) < 0) {
            throw new IllegalStateException("kay needs Spring Boot " + OLDEST + " or later, but this application has "
                    + version + ". Raise the version of Spring Boot in your build");
        }
    }
}
