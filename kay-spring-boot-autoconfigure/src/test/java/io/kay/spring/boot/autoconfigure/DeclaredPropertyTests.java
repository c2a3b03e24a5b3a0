package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.boot.json.BasicJsonParser;
import org.springframework.boot.json.JacksonJsonParser;

class DeclaredPropertyTests {

    @Test
    void anApplicationWithoutAJsonLibraryKnowsAllProperties() {
        ClassLoader loader = getClass().getClassLoader();

        assertThat(DeclaredProperty.all(loader, new BasicJsonParser()))
                .contains(new DeclaredProperty("kay.snapshot.interval", "java.time.Duration"))
                .isEqualTo(DeclaredProperty.all(loader, new JacksonJsonParser()));
    }
}
