package io.kay.spring.boot.autoconfigure;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.util.ClassUtils;

import io.kay.internal.route.OtherDomains;

/**
 * Finds properties that are set, but have no effect without another one, or because of another one. Such a property is
 * refused if its author would rely on a protection that is not there. If it is merely idle, it gets a warning.
 */
record IneffectiveProperties(GivenSettings settings, SettingsCheck check) {

    private static final String DIRECTORY = "kay.snapshot.directory";
    private static final String CHOOSE = "Write kay.storage=jdbc, kay.storage=file:data, or kay.storage=memory if the"
            + " state may end with the process";

    void findInAccess() {
        if (!isSet("kay.browser.enabled")) {
            advise("kay.browser", withoutSwitch("kay.browser"));
        } else if (settings.isOn("kay.browser.enabled") && (!isSet("kay.browser.require-authentication")
                || settings.isOn("kay.browser.require-authentication"))) {
            advise("kay.browser.pages-per-address", "while all users sign in. Set kay.browser.pages-per-principal");
        }
        String shown = settings.text("management.endpoint.kay.show-values");
        boolean forCorrections = shown.isEmpty() && settings.isOn("management.endpoint.kay.corrections.enabled");
        if (!shown.matches("(?i)when.?authorized|never") && !forCorrections) {
            refuse("management.endpoint.kay.roles", "without management.endpoint.kay.show-values=when-authorized."
                    + " Write that, or remove the roles. Changes are guarded by management.endpoint.kay.write-roles");
        }
    }

    /** The parameters are those of {@link SettingsCheck#ofAll}. */
    void findInSetUp(boolean store, boolean dataSource) {
        if (settings.isJdbc()) {
            advise("kay.snapshot.keep", "with kay.store.type=jdbc, which keeps one. Back the database up instead");
        } else if (!store && isSet(DIRECTORY)) {
            checkDirectory();
        } else if (!store && !settings.choosesMemory() && !StartInTest.isSpringBootTest(settings.environment())) {
            // Such a test may empty the directory, and leave the other settings of production as they are.
            checkMemory(dataSource);
        }
        checkCommits();
        if (settings.isOn("kay.commits.enabled")
                && settings.text("kay.snapshot.verify").equalsIgnoreCase("background")) {
            advise("kay.snapshot.verify", "with commits, which verify the snapshot at the start. Remove it");
        }
        if (settings.isOn("kay.cluster.enabled")) {
            checkCluster();
        } else if (!isSet("kay.cluster.enabled")) {
            refuse("kay.cluster", withoutSwitch("kay.cluster"));
        }
    }

    /** A profile for development may choose a directory, and leave the settings of production as they are. */
    private void checkDirectory() {
        if (!isSet(StorageDefaults.NAME) && !isSet("kay.store.type")) {
            refuse("kay.store.jdbc", "while the state is in " + DIRECTORY + ". Write kay.storage=jdbc, or"
                    + " kay.store.type=directory if that is meant");
        }
        advise("kay.reads", "without PostgreSQL, as only reads from there use a lease");
    }

    private void checkMemory(boolean dataSource) {
        String cause = "while nothing is stored. " + CHOOSE;
        // kay-events also names its rows in the application's tables by kay.store.application.
        List<String> ofStore =
                settings.setIn("kay.store").stream().filter(name -> !name.equals("kay.store.application")).toList();
        List<String> ofSnapshots = settings.setIn("kay.snapshot");
        report(ofStore, cause, check::refuseUnlessStored);
        report(ofSnapshots, cause, check::refuseUnlessStored);
        if (settings.isEmpty(DIRECTORY)) {
            check.refuseUnlessStored(settings.placed(DIRECTORY) + " is empty, so nothing is stored. " + CHOOSE);
        } else if (ofStore.isEmpty() && ofSnapshots.isEmpty() && !isSet(StorageDefaults.NAME) && !settings.inTest()
                && (dataSource || isSet("spring.datasource.url"))
                && ClassUtils.isPresent("io.kay.jdbc.JdbcStore", getClass().getClassLoader())) {
            check.refuseUnlessStored("kay.storage is not set, so nothing is stored, although the application has"
                    + " kay-jdbc and a database. " + CHOOSE);
        }
    }

    private void checkCommits() {
        if (settings.isOn("kay.commits.enabled")) {
            if (!settings.text("kay.commits.sync").equalsIgnoreCase("interval")) {
                advise("kay.commits.interval", "without kay.commits.sync=interval. Write that, or remove the interval");
            }
        } else if (!isSet("kay.commits.enabled") && !settings.choosesMemory()) {
            refuse("kay.commits", withoutSwitch("kay.commits"));
        }
    }

    private void checkCluster() {
        if (Binder.get(settings.environment()).bind("kay.domain", Integer.class).orElse(0) < OtherDomains.FIRST_GUEST) {
            advise("kay.domain", "in a cluster, which numbers its domains itself. Remove it");
        } else {
            refuse("kay.domain",
                    "in a cluster. A cluster has only the numbers up to 8191. To go on with the stored ids,"
                            + " set kay.cluster.enabled to false. To join a cluster, remove kay.domain and begin with an empty"
                            + " directory");
        }
        if (isSet("kay.cluster.domains")) {
            for (String name : List.of("failover", "directory", "accept-loss")) {
                advise("kay.cluster." + name,
                        "with kay.cluster.domains, which always resume from the database. Remove it");
            }
        } else if (settings.isOn("kay.cluster.failover") && !isSet(DIRECTORY) && !settings.choosesMemory()) {
            refuse("kay.cluster.failover", "without state to resume. Set " + DIRECTORY + " to a directory that all"
                    + " machines share, or write kay.storage=memory if that is meant");
        }
        if (settings.isOn("kay.cluster.insecure") && isSet("kay.cluster.ssl-bundle")) {
            advise("kay.cluster.insecure", "beside kay.cluster.ssl-bundle: all connections use TLS. Remove it");
        }
    }

    /** Whoever writes false knows that the feature is off, as in a profile for tests. */
    private static String withoutSwitch(String group) {
        return "without " + group + ".enabled. Write " + group + ".enabled=true, or false if that is meant";
    }

    private boolean isSet(String name) {
        return !settings.text(name).isEmpty();
    }

    private void refuse(String nameOrGroup, String cause) {
        report(settings.setIn(nameOrGroup), cause, check::refuse);
    }

    private void advise(String nameOrGroup, String cause) {
        report(settings.setIn(nameOrGroup), cause, check::advise);
    }

    private void report(List<String> names, String cause, Consumer<String> finding) {
        if (!names.isEmpty()) {
            finding.accept(names.stream().map(settings::placed).collect(Collectors.joining(", "))
                    + (names.size() == 1 ? " has" : " have") + " no effect " + cause);
        }
    }
}
