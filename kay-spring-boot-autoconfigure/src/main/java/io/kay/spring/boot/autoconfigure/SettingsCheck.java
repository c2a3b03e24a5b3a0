package io.kay.spring.boot.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.core.env.Environment;

import io.kay.api.Internal;

/** Collects the settings that do not do what they seem to, so that one refused start names them all. One thread. */
@Internal
public final class SettingsCheck {

    private static final Log logger = LogFactory.getLog(SettingsCheck.class);

    private final List<String> mistakes = new ArrayList<>();
    /** These are no mistakes if a customizer gives the system a store, which only the built system shows. */
    private final List<String> unlessStored = new ArrayList<>();
    private final List<String> advice = new ArrayList<>();

    private SettingsCheck() {}

    /** Leaves out storage and the cluster, for a system that is simulated, or built by the application. */
    static SettingsCheck ofNames(GivenSettings settings) {
        SettingsCheck check = new SettingsCheck();
        if (settings.declared().isEmpty()) {
            check.advise("kay cannot check its settings, as the application's jar lacks kay's "
                    + DeclaredProperty.METADATA + ". Package it by Spring Boot's plugin, which keeps that file");
        } else {
            new UnknownProperties(settings, check).find();
        }
        JournalProperties.find(settings, check);
        StorageDefaults.mistake(settings).ifPresent(check::refuse);
        new DoubtfulValues(settings, check).findInAll();
        new IneffectiveProperties(settings, check).findInAccess();
        return check;
    }

    /**
     * Checks all settings.
     *
     * @param store whether the application has a store as a bean
     * @param dataSource whether it has a {@code DataSource}
     */
    static SettingsCheck ofAll(GivenSettings settings, boolean store, boolean dataSource) {
        SettingsCheck check = ofNames(settings);
        new DoubtfulValues(settings, check).findInPlaces();
        new IneffectiveProperties(settings, check).findInSetUp(store, dataSource);
        return check;
    }

    /**
     * {@return the mistakes as a list for users, or an empty text}
     *
     * @param environment of a start that a value out of range has ended before this check
     */
    public static String describe(Environment environment) {
        return listed(ofAll(GivenSettings.of(environment), false, false).mistakes);
    }

    void refuse(String mistake) {
        mistakes.add(mistake);
    }

    void refuseUnlessStored(String mistake) {
        unlessStored.add(mistake);
    }

    /** Only for a setting that gives no wrong result if nobody reads the warning. */
    void advise(String warning) {
        advice.add(warning);
    }

    /** Call it before a system is built. */
    void requireNoMistake() {
        advice.forEach(logger::warn);
        if (!mistakes.isEmpty()) {
            throw refusal(Stream.concat(mistakes.stream(), unlessStored.stream()).toList());
        }
    }

    /** Call it once the system has turned out to store nothing. */
    void requireMemoryIsMeant() {
        if (!unlessStored.isEmpty()) {
            throw refusal(unlessStored);
        }
    }

    private static RuntimeException refusal(List<String> mistakes) {
        return new FailureAnalyzedException("kay would not do what these settings seem to say:\n\n" + listed(mistakes),
                "Correct each of them. Give properties and variables of your own another prefix than kay.");
    }

    private static String listed(List<String> mistakes) {
        return mistakes.stream().map(mistake -> "    - " + mistake + ".").collect(Collectors.joining("\n"));
    }
}
