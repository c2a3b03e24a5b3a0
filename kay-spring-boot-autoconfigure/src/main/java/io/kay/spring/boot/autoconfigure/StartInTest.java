package io.kay.spring.boot.autoconfigure;

import java.util.List;

import org.springframework.core.env.Environment;

import io.kay.api.Internal;

/** Recognizes the start of a test. The class path cannot tell, as a library may bring JUnit into production. */
@Internal
public final class StartInTest {

    private static final List<String> RUNNERS =
            List.of("org.junit.", "org.testng.", "org.springframework.test.", "org.springframework.boot.test.");

    private StartInTest() {}

    /**
     * {@return whether a test makes the start that runs on this thread}
     *
     * @param environment that of the start
     */
    public static boolean isOne(Environment environment) {
        // A lazy bean of a @SpringBootTest may be made on any thread.
        return isSpringBootTest(environment)
                || StackWalker.getInstance()
                        .walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                                .anyMatch(name -> RUNNERS.stream().anyMatch(name::startsWith)));
    }

    /** Spring Boot gives such a test a property with the name of its bootstrapper. */
    static boolean isSpringBootTest(Environment environment) {
        return environment.containsProperty("org.springframework.boot.test.context.SpringBootTestContextBootstrapper");
    }
}
