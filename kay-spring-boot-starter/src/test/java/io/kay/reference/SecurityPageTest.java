package io.kay.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;

import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

import io.kay.fixtures.Promise;

@Promise(page = "SECURITY.md", value = "The page on security names each endpoint and its default access")
class SecurityPageTest {

    @Test
    void itNamesEachEndpointWithItsDefaultAccess() throws IOException {
        String page = Files.readString(GeneratedPage.ROOT.resolve("SECURITY.md")).replaceAll("`]\\(.*?\\) \\|", "");

        assertThat(Sources.with("(?m)^ *@\\w*Endpoint\\(id")).isNotEmpty()
                .map(SecurityPageTest::idAndAccess)
                .containsExactlyInAnyOrderElementsOf(Sources.find(List.of(page), "(?m)^\\| \\[`(\\w+ \\S+)"));
    }

    private static String idAndAccess(String source) {
        String name = source.replaceFirst("(?s)package (.*?);.*?Endpoint\\(id.*?class (\\w+).*", "$1.$2");
        Endpoint endpoint =
                AnnotatedElementUtils.findMergedAnnotation(ClassUtils.resolveClassName(name, null), Endpoint.class);
        return endpoint.id() + " " + endpoint.defaultAccess().name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
