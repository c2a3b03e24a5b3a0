package io.kay.spring.boot.autoconfigure;

import java.util.ArrayList;
import java.util.List;

import org.springframework.boot.context.properties.bind.Binder;

import io.kay.JournalSync;
import io.kay.SnapshotSettings.Verification;

/** Finds properties that are set, but have no effect without another one, or because of another one. */
final class IneffectiveProperties {

    private final Binder binder;
    private final List<DeclaredProperty> declared;
    private final List<String> warnings = new ArrayList<>();

    private IneffectiveProperties(Binder binder, List<DeclaredProperty> declared) {
        this.binder = binder;
        this.declared = declared;
    }

    /** A warning for each cause. */
    static List<String> find(Binder binder, List<DeclaredProperty> declared, KayProperties properties) {
        IneffectiveProperties found = new IneffectiveProperties(binder, declared);
        found.checkSwitches(properties);
        found.checkPersistence(properties);
        found.checkCluster(properties);
        found.checkAccess();
        return found.warnings;
    }

    private void checkSwitches(KayProperties properties) {
        for (String feature : List.of("kay.commits", "kay.journal", "kay.cluster", "kay.browser")) {
            String enabled = feature + ".enabled";
            // Who writes false knows it, as in a profile for tests.
            if (text(enabled).isEmpty()) {
                report(feature, feature.equals("kay.journal") && properties.commits().enabled()
                        ? "with commits, which have kay.commits.sync. Remove the settings of the journal"
                        : "without " + enabled + ". Write " + enabled + "=true, or false if that is meant");
            }
        }
        // Conditions compare the text, so what Spring otherwise reads as true leaves these off.
        for (String name : List.of("kay.cluster.enabled", "kay.browser.enabled", "kay.tracing.enabled",
                "kay.problem-details.enabled")) {
            binder.bind(name, String.class).ifBound(value -> {
                if (!value.matches("(?i)true|(false|off|no|0)\\s*")) {
                    warnings.add(name + " is [" + value + "], which leaves it off. Write " + name + "=true, or false");
                }
            });
        }
    }

    private void checkPersistence(KayProperties properties) {
        if (text("kay.store.type").isEmpty()) {
            report("kay.store", "without kay.store.type. Write kay.store.type=jdbc, or directory if that is meant");
            report("kay.reads", "without PostgreSQL, as only reads from there use a lease. Remove it");
        }
        if (properties.store().isJdbc()) {
            report("kay.snapshot.keep", "with kay.store.type=jdbc, which keeps one. Back the database up instead");
        } else if (properties.snapshot().directory() == null) {
            String cause = "no snapshot is taken. Set kay.snapshot.directory, or no state survives the process";
            if (properties.snapshot().interval().isPositive()) {
                warnings.add("kay.snapshot.interval is " + properties.snapshot().interval() + ", but " + cause);
            } else {
                report("kay.snapshot", "as " + cause);
            }
        }
        if (properties.journal().enabled() && properties.journal().sync() != JournalSync.INTERVAL) {
            report("kay.journal.interval", "without kay.journal.sync=interval. Write that, or remove the interval");
        }
        if (properties.commits().enabled() && !text("kay.commits.sync").equalsIgnoreCase("interval")) {
            report("kay.commits.interval", "without kay.commits.sync=interval. Write that, or remove the interval");
        }
        if (properties.commits().enabled() && properties.snapshot().verify() == Verification.BACKGROUND) {
            report("kay.snapshot.verify", "with commits, which verify the snapshot at the start. Remove it");
        }
    }

    private void checkCluster(KayProperties properties) {
        if (!isOn("kay.cluster.enabled", false)) {
            return;
        }
        for (String number : List.of("kay.domain", "kay.machine")) {
            report(number, "in a cluster, which numbers its domains itself. Remove it");
        }
        if (!text("kay.cluster.domains").isEmpty()) {
            for (String name : List.of("failover", "directory", "accept-loss")) {
                report("kay.cluster." + name,
                        "with kay.cluster.domains, which always resume from the database. Remove it");
            }
        } else if (isOn("kay.cluster.failover", false) && properties.snapshot().directory() == null) {
            report("kay.cluster.failover", "without state to resume. Set kay.snapshot.directory to a directory that"
                    + " all machines share");
        }
        if (isOn("kay.cluster.insecure", false) && !text("kay.cluster.ssl-bundle").isEmpty()) {
            report("kay.cluster.insecure", "beside kay.cluster.ssl-bundle: all connections use TLS. Remove it");
        }
    }

    private void checkAccess() {
        if (isOn("kay.browser.enabled", false) && isOn("kay.browser.require-authentication", true)) {
            report("kay.browser.pages-per-address", "while all users sign in. Set kay.browser.pages-per-principal");
        }
        if (!text("management.endpoint.kay.show-values").matches("(?i)when.?authorized")) {
            report("management.endpoint.kay.roles",
                    "without management.endpoint.kay.show-values=when-authorized. Write that, or remove the roles");
        }
    }

    /** Warns if the property is set, or any of the group with this name. */
    private void report(String name, String cause) {
        List<String> set = declared.stream()
                .filter(property -> property.name().equals(name) || property.name().startsWith(name + "."))
                .filter(property -> property.values(binder).stream().anyMatch(value -> !value.isBlank()))
                .map(DeclaredProperty::name)
                .toList();
        if (!set.isEmpty()) {
            warnings.add(String.join(", ", set) + (set.size() == 1 ? " has" : " have") + " no effect " + cause);
        }
    }

    private String text(String name) {
        return binder.bind(name, String.class).orElseGet(() -> "").strip();
    }

    /** As Spring converts text, but without failing on a property that nothing else may bind. */
    private boolean isOn(String name, boolean byDefault) {
        return text(name).isEmpty() ? byDefault : text(name).matches("(?i)true|on|yes|1");
    }
}
