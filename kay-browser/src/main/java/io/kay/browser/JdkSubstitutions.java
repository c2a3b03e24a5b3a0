package io.kay.browser;

import org.teavm.extension.spi.substitution.SimpleSubstitutionPolicy;
import org.teavm.extension.spi.substitution.SubstitutionSink;

/**
 * Tells TeaVM, which finds it as a service, to compile {@code java.lang.foreign} from the classes of
 * {@code io.kay.browser.emulation}. It runs in the JVM of Maven, so it is compiled for Java 17.
 */
public final class ForeignMemory extends SimpleSubstitutionPolicy {

    /** For TeaVM. */
    public ForeignMemory() {}

    @Override
    public void contribute(SubstitutionSink sink) {
        sink.selectClasses(inPackage("java.lang.foreign", true)).packagePrefix("io.kay.browser.emulation.");
    }
}
