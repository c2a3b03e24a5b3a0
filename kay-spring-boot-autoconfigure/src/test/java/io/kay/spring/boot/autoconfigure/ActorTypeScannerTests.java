package io.kay.spring.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.DefaultResourceLoader;

import io.kay.city.Car;
import io.kay.city.Road;

class ActorTypeScannerTests {

    private static List<Class<?>> scan(String... packages) {
        return new ActorTypeScanner(new StandardEnvironment(), new DefaultResourceLoader())
                .scan(List.of(packages), ActorTypeScannerTests.class.getClassLoader());
    }

    @Test
    void findsTheActorTypesOfAPackageByName() {
        assertThat(scan("io.kay.city")).containsExactly(Car.class, Road.class);
    }

    @Test
    void findsATypeOnceAlthoughPackagesOverlap() {
        assertThat(scan("io.kay.city", "io.kay.city")).containsExactly(Car.class, Road.class);
    }

    @Test
    void findsTheTypesOfSubpackages() {
        assertThat(scan("io.kay.samename")).extracting(Class::getName)
                .containsExactly("io.kay.samename.east.Tram", "io.kay.samename.west.Tram");
    }

    @Test
    void findsNothingInAPackageWithoutActorTypes() {
        assertThat(scan("io.kay.observation")).isEmpty();
    }

    @Test
    void leavesOutTheActorTypesOfTheEngine() {
        assertThat(scan("io.kay.internal.transaction")).isEmpty();
    }

    @Test
    void refusesATypeWithABeanScope() {
        assertThatExceptionOfType(ActorTypeDeclaredAsBeanException.class).isThrownBy(() -> scan("io.kay.scoped"))
                .withMessageContaining("the bean scope \"prototype\"");
    }
}
