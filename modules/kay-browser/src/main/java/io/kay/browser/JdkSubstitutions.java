package io.kay.browser;

import org.teavm.extension.spi.substitution.SimpleSubstitutionPolicy;
import org.teavm.extension.spi.substitution.SubstitutionSink;

import io.kay.api.Internal;

/**
 * Tells TeaVM, which finds it as a service, to compile {@code java.lang.foreign}, {@code UUID} and the engine's assertions
 * from the classes of {@code io.kay.browser.emulation}. It runs in the JVM of Maven, so it is compiled for Java 17.
 */
@Internal
public final class JdkSubstitutions extends SimpleSubstitutionPolicy {

    /** For TeaVM. */
    public JdkSubstitutions() {}

    @Override
    public void contribute(SubstitutionSink sink) {
        sink.selectClasses(inPackage("java.lang.foreign", true)).packagePrefix("io.kay.browser.emulation.");
        sink.selectClasses(named("java.util.UUID")).packagePrefix("io.kay.browser.emulation.");
        sink.selectClasses(named("io.kay.internal.row.StateInvariants")).packagePrefix("io.kay.browser.emulation.");
    }
}
